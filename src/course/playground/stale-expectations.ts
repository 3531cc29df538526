import { type Diagnostic, isWarning } from '../../common/model/diagnostic.js';
import { normalizeSource } from '../../common/yaml/normalize-source.js';
import { parseFile } from '../../simulator/load/load.js';
import type { ScenarioFile } from '../../simulator/load/scenario-files.js';
import { blankExpectations } from '../../simulator/scenario/blank-expectations.js';

/**
 * Removes expectations that refer to something that an edit deleted, so that the playground can still run the scenario.
 * Returns null if there are other errors.
 */
export function withoutStaleExpectations(file: ScenarioFile, diagnostics: readonly Diagnostic[]): ScenarioFile | null {
  const errors = diagnostics.filter(({ code }) => !isWarning(code)).map(({ span }) => span);
  const source = normalizeSource(file.text);
  const repairedFile = { ...file, text: blankExpectations(source, errors) };
  return repairedFile.text !== source && parseFile(repairedFile).kind === 'scenario' ? repairedFile : null;
}
