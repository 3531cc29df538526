import { PromptCancelled } from '../../terminal/interactive/prompt-cancelled.ts';
import { type Output, standardOutput } from '../../terminal/output.ts';
import { explainError } from '../run/error-texts.ts';
import { openNamedOutput } from './files/named-output.ts';
import type { ScenarioCommand, ScenarioFlags } from './scenario-command.ts';

/**
 * Calls `write` with stdout or the `--out` file, and returns the exit code. Turns errors of the run into messages for
 * the user. Even if `write` fails, it removes unfinished output.
 */
export async function withReportOutput(
  { file, flags, lang }: ScenarioCommand<ScenarioFlags>,
  inputs: readonly string[],
  write: (output: Output) => Promise<number>,
  { createsFolders = false } = {},
): Promise<number> {
  const output =
    flags.out === undefined
      ? standardOutput(process.stdout)
      : openNamedOutput('--out', flags.out, { ...flags, inputs, createsFolders });
  try {
    return await write(output);
  } catch (error) {
    if (error instanceof PromptCancelled) return error.exitCode;
    throw explainError(error, file.name, lang);
  } finally {
    output.abandon();
  }
}
