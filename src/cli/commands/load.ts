import { type LoadedScenario, loadFile } from '../../app/load.js';
import type { ScenarioFile } from '../../app/scenario-files.js';
import type { Language } from '../../model/text.js';
import { withoutSignalHandlers } from '../interrupt.js';
import { writeStderr } from '../stderr.js';
import { diagnosticLayoutOf } from '../terminal/terminal.js';

/** Loads a scenario and prints its warnings to stderr. @throws UsageError if it has errors. */
export function loadAndWarn(file: ScenarioFile, lang: Language): Promise<LoadedScenario> {
  return withoutSignalHandlers(() => {
    const loaded = loadFile(file, lang, diagnosticLayoutOf(process.stderr, process.env));
    writeStderr(loaded.warnings);
    return loaded;
  });
}
