import { UsageError } from '../../common/model/errors.ts';
import { PromptCancelled } from '../../terminal/interactive/prompt-cancelled.ts';
import { writeStderr } from '../../terminal/stderr.ts';
import { couldIsolate, describeDataRisks } from '../api/data-guard.ts';
import type { DataRisk } from '../launch/data-risks.ts';
import { safetyWordings } from '../messages/safety-wordings.ts';
import type { ReportView } from '../report/view.ts';

/**
 * Asks the user to confirm the risks, and throws unless the answer is yes.
 * @throws UsageError, PromptCancelled
 */
export async function confirmDataRisks(risks: readonly DataRisk[], view: ReportView): Promise<void> {
  const words = safetyWordings[view.lang].dataRisks;
  const lines = [...describeDataRisks(risks, view), ...(couldIsolate(view) ? view.prose(words.orIsolate, 0) : [])];
  writeStderr(`${lines.join('\n')}\n`);
  if (!process.stdin.isTTY || !process.stdout.isTTY) throw new UsageError(words.needsYes);
  const { createPrompter } = await import('../../terminal/interactive/prompter.ts');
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
