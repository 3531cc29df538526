import { writeStderr } from '../../cli/stderr.js';
import { PromptCancelled } from '../../cli/terminal/prompt-cancelled.js';
import { UsageError } from '../../common/model/errors.js';
import { couldIsolate, describeDataRisks } from '../api/data-guard.js';
import type { DataRisk } from '../launch/data-risks.js';
import { safetyWordings } from '../messages/safety-wordings.js';
import type { ReportView } from '../report/view.js';

/**
 * Asks the user to confirm the risks, and throws unless the answer is yes.
 * @throws UsageError, PromptCancelled
 */
export async function confirmDataRisks(risks: readonly DataRisk[], view: ReportView): Promise<void> {
  const words = safetyWordings[view.lang].dataRisks;
  const lines = [...describeDataRisks(risks, view), ...(couldIsolate(view) ? view.prose(words.orIsolate, 0) : [])];
  writeStderr(`${lines.join('\n')}\n`);
  if (!process.stdin.isTTY || !process.stdout.isTTY) throw new UsageError(words.needsYes);
  const { createPrompter } = await import('../../cli/terminal/prompter.js');
  const answer = await createPrompter(false)
    .input(words.question)
    .catch((error: unknown) => {
      // Treat end of input as "no". Exiting with 0 would look like a pass.
      if (error instanceof PromptCancelled && error.exitCode === 0) return '';
      throw error;
    });
  const isYes = /^(?:y|yes|д|да)$/i.test(answer.trim());
  if (!isYes) throw new UsageError(words.declined);
}
