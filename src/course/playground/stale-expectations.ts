import { type Diagnostic, isWarning } from '../../common/model/diagnostic.ts';
import { normalizeSource } from '../../common/yaml/normalize-source.ts';
import { parseFile } from '../../simulator/load/load.ts';
import type { ScenarioFile } from '../../simulator/load/scenario-files.ts';
import { blankExpectations } from '../../simulator/scenario/blank-expectations.ts';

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
