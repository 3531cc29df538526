import { relative } from 'node:path';
import { UsageError } from '../../app/errors.js';
import { escapeControlChars } from '../../common/text/visible.js';
import type { ReportView } from '../../output/report/verify/view.js';
import { safetyWordings } from '../../output/wording/safety-wordings.js';
import { type DataRisk, findDataRisks } from '../../verify/launch/data-risks.js';
import { tryIsolation } from '../../verify/launch/isolation/namespace.js';
import { CannotIsolate } from '../../verify/launch/isolation/programs.js';
import { schedulesSharePort } from '../../verify/service-file/fixed-ports.js';

const serverNames = { postgres: 'PostgreSQL', kafka: 'Kafka' };

const maxShownRisks = 8;

/**
 * Protects the user's real data. Returns only if the service is isolated or trusted, no risk was found, or `confirm`
 * accepts the risks by returning. The result is a note for the user; empty if there is none.
 * @throws UsageError if the service cannot be isolated.
 */
export async function guardRealData(
  view: ReportView,
  isTrusted: boolean,
  confirm: (risks: readonly DataRisk[], view: ReportView) => Promise<void>,
): Promise<string> {
  const { service } = view;
  if (service.isolate) {
    await requireIsolation(view);
    return '';
  }
  const risks = isTrusted ? [] : await findDataRisks(service);
  if (risks.length > 0) await confirm(risks, view);
  if (process.platform !== 'linux' || !schedulesSharePort(service)) return '';
  return `${view.prose(safetyWordings[view.lang].isolation.fixedPort, 0).join('\n')}\n`;
}

async function requireIsolation({ lang }: ReportView): Promise<void> {
  const words = safetyWordings[lang].isolation;
  await tryIsolation().catch((error: unknown) => {
    if (!(error instanceof CannotIsolate)) throw error;
    const { problem } = error;
    if (problem.reason === 'not-linux') throw new UsageError(words.notLinux);
    if (problem.reason === 'no-program') throw new UsageError(words.noProgram(problem.program));
    throw new UsageError(words.refused(escapeControlChars(problem.detail.replaceAll('\n', ' '))));
  });
}

export function describeDataRisks(risks: readonly DataRisk[], view: ReportView): string[] {
  const words = safetyWordings[view.lang].dataRisks;
  const texts = risks.map((risk) => {
    if (risk.kind === 'listener') return words.listener(risk.port, serverNames[risk.server]);
    const path = relative('.', risk.path) || '.';
    return risk.kind === 'env-file' ? words.envFile(path) : words.tooLarge(path);
  });
  return [
    ...view.prose(words.heading, 0),
    ...view.truncateList(texts, maxShownRisks).flatMap((text) => view.item(text)),
    ...view.prose(words.explanation, 0),
  ];
}
