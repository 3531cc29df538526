import { relative } from 'node:path';
import { CannotIsolate, type IsolationProblem } from '../../common/launch/isolation/programs.ts';
import { Launcher } from '../../common/launch/launcher.ts';
import { formatPaths } from '../../common/launch/shown-paths.ts';
import { isolationMessages } from '../../common/messages/isolation-messages.ts';
import { UsageError } from '../../common/model/errors.ts';
import type { Language } from '../../common/model/text.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { type DataRisk, findDataRisks } from '../launch/data-risks.ts';
import { listFilesToProtect } from '../launch/isolation.ts';
import { createRunFolder } from '../launch/service-launcher.ts';
import { safetyWordings } from '../messages/safety-wordings.ts';
import type { ReportView } from '../report/view.ts';
import { schedulesSharePort } from '../service-file/fixed-ports.ts';
import type { Service } from '../service-file/service.ts';

const serverNames = { postgres: 'PostgreSQL', kafka: 'Kafka' };

const maxShownRisks = 8;

export interface IsolationDecision {
  readonly service: Service;
  readonly whyNotIsolated?: string;
}

/**
 * Isolates the service, unless the user has turned that off or the system does not allow it.
 * @throws UsageError if the service requires isolation, and cannot get it.
 */
export async function decideIsolation(service: Service, lang: Language): Promise<IsolationDecision> {
  if (service.isolate === false) return { service };
  try {
    return { service: { ...service, isolate: true, unprotectedFolders: await tryIsolation(service) } };
  } catch (error) {
    if (!(error instanceof CannotIsolate)) throw error;
    const whyNotIsolated = explainProblem(error.problem, lang);
    if (service.isolate) throw new UsageError(safetyWordings[lang].isolation.required(whyNotIsolated));
    return { service: { ...service, isolate: false }, whyNotIsolated };
  }
}

/**
 * Returns the folders that cannot be protected.
 * @throws CannotIsolate
 */
async function tryIsolation(service: Service): Promise<readonly string[]> {
  const run = createRunFolder();
  try {
    const options = { run, name: 'probe', userEnv: process.env, isolation: listFilesToProtect(service) };
    const launcher = await Launcher.openTested(options, service.folder);
    await launcher.close();
    return launcher.files?.unprotected ?? [];
  } finally {
    await run.reaper.close();
  }
}

function explainProblem(problem: IsolationProblem, lang: Language): string {
  const words = safetyWordings[lang].isolation;
  if (problem.reason === 'not-linux') return words.notLinux;
  if (problem.reason === 'no-program') return words.noProgram(problem.program);
  return words.refused(escapeControlChars(problem.detail.replaceAll('\n', ' ')));
}

/**
 * Protects the user's real data. Returns only if the service is isolated or trusted, the user has turned isolation off
 * and no risk was found, or `confirm` accepts the risks by returning. The result is a note for the user; empty if there
 * is none.
 */
export async function guardRealData(
  view: ReportView,
  isTrusted: boolean,
  confirm: (risks: readonly DataRisk[], view: ReportView) => Promise<void>,
): Promise<string> {
  const { service, subject } = view;
  const { unprotectedFolders = [] } = service;
  if (unprotectedFolders.length > 0)
    return `${isolationMessages[view.lang].unprotected(formatPaths(unprotectedFolders))}\n`;
  if (service.isolate) return '';
  const isUnavailable = subject.whyNotIsolated !== undefined;
  const risks = isTrusted ? [] : await findDataRisks(service);
  if (risks.length > 0 || (isUnavailable && !isTrusted)) await confirm(risks, view);
  if (!couldIsolate(view) || !schedulesSharePort(service)) return '';
  return `${view.prose(safetyWordings[view.lang].isolation.fixedPort, 0).join('\n')}\n`;
}

/** Whether it is worth suggesting isolation for a service that runs without it. */
export function couldIsolate({ subject }: ReportView): boolean {
  return process.platform === 'linux' && subject.whyNotIsolated === undefined;
}

export function describeDataRisks(risks: readonly DataRisk[], view: ReportView): string[] {
  const words = safetyWordings[view.lang].dataRisks;
  const texts = risks.map((risk) => {
    if (risk.kind === 'listener') return words.listener(risk.port, serverNames[risk.server]);
    const path = relative('.', risk.path) || '.';
    return risk.kind === 'env-file' ? words.envFile(path) : words.tooLarge(path);
  });
  const { whyNotIsolated } = view.subject;
  return [
    ...(whyNotIsolated === undefined ? [] : [...view.prose(words.unavailable(whyNotIsolated), 0), '']),
    ...view.prose(words.heading, 0),
    ...(whyNotIsolated === undefined ? [] : [words.anyServer, words.anyFile].flatMap((text) => view.item(text))),
    ...view.truncateList(texts, maxShownRisks).flatMap((text) => view.item(text)),
    ...view.prose(words.explanation, 0),
  ];
}
