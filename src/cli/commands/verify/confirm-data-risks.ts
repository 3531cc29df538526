import { relative } from 'node:path';
import { UsageError } from '../../../app/errors.js';
import { escapeControlChars } from '../../../common/text/visible.js';
import type { ReportView } from '../../../output/report/verify/view.js';
import { safetyWordings } from '../../../output/wording/safety-wordings.js';
import { type DataRisk, findDataRisks } from '../../../verify/launch/data-risks.js';
import { tryIsolation } from '../../../verify/launch/isolation/namespace.js';
import { CannotIsolate } from '../../../verify/launch/isolation/programs.js';
import { schedulesSharePort } from '../../../verify/service-file/fixed-ports.js';
import { writeStderr } from '../../stderr.js';
import { PromptCancelled } from '../../terminal/prompt-cancelled.js';

const serverNames = { postgres: 'PostgreSQL', kafka: 'Kafka' };

const maxShownRisks = 8;

/**
 * Protects the user's real data. Returns only if the service is isolated, no risk was found, or the user accepts the
 * risks.
 * @throws UsageError, PromptCancelled
 */
export async function guardRealData(view: ReportView, isTrusted: boolean): Promise<void> {
  const { service } = view;
  if (service.isolate) return requireIsolation(view);
  if (!isTrusted) await confirmDataRisks(await findDataRisks(service), view);
  if (process.platform === 'linux' && schedulesSharePort(service))
    writeStderr(`${view.prose(safetyWordings[view.lang].isolation.fixedPort, 0).join('\n')}\n`);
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

/**
 * Asks the user to confirm the risks, if there are any, and throws unless the answer is yes.
 * @throws UsageError, PromptCancelled
 */
export async function confirmDataRisks(risks: readonly DataRisk[], view: ReportView): Promise<void> {
  if (risks.length === 0) return;
  const words = safetyWordings[view.lang].dangers;
  const texts = risks.map((risk) => {
    if (risk.kind === 'listener') return words.listener(risk.port, serverNames[risk.server]);
    const path = relative('.', risk.path) || '.';
    return risk.kind === 'env-file' ? words.envFile(path) : words.tooLarge(path);
  });
  const lines = [
    ...view.prose(words.heading, 0),
    ...view.truncateList(texts, maxShownRisks).flatMap((text) => view.item(text)),
    ...view.prose(words.why, 0),
    ...(process.platform === 'linux' ? view.prose(words.orIsolate, 0) : []),
  ];
  writeStderr(`${lines.join('\n')}\n`);
  if (!process.stdin.isTTY || !process.stdout.isTTY) throw new UsageError(words.needsYes);
  const { createPrompter } = await import('../../terminal/prompter.js');
  const answer = await createPrompter(false)
    .input(words.question)
    .catch((error: unknown) => {
      // Treat end of input as "no". Exiting with 0 would look like a pass.
      if (error instanceof PromptCancelled && error.exitCode === 0) return '';
      throw error;
    });
  if (!/^(?:y|yes|д|да)$/i.test(answer.trim())) throw new UsageError(words.declined);
}
