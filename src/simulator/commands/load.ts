import type { Diagnostic } from '../../common/model/diagnostic.ts';
import type { Language } from '../../common/model/text.ts';
import { withoutSignalHandlers } from '../../terminal/interrupt.ts';
import { writeStderr } from '../../terminal/stderr.ts';
import { detectDiagnosticLayout } from '../../terminal/terminal.ts';
import { type LoadedScenario, loadFile, type WarningOptions } from '../load/load.ts';
import type { ScenarioFile } from '../load/scenario-files.ts';
import type { ProgramFlags } from './external-handler/program-options.ts';

/** Loads a scenario without printing its warnings. @throws UsageError if it has errors. */
export function loadQuietly(file: ScenarioFile, lang: Language, options: WarningOptions): Promise<LoadedScenario> {
  return withoutSignalHandlers(() =>
    loadFile(file, lang, detectDiagnosticLayout(process.stderr, process.env), options),
  );
}

/** Loads a scenario and prints its warnings to stderr. @throws UsageError if it has errors. */
export async function loadAndWarn(
  file: ScenarioFile,
  lang: Language,
  { program, postgres }: ProgramFlags & Pick<WarningOptions, 'postgres'> = {},
  // This warning is based on the operations of the built-in programs, so it does not apply to an external handler.
  ignoredWarnings: readonly Diagnostic['code'][] = program ? ['fault-never-fires'] : [],
): Promise<LoadedScenario> {
  const loaded = await loadQuietly(file, lang, { ignoredWarnings, postgres });
  writeStderr(loaded.warnings);
  return loaded;
}
