import { type Diagnostic, isWarning } from '../../common/model/diagnostic.js';
import { normalizeSource } from '../../common/yaml/normalize-source.js';
import { blankExpectations } from '../../simulator/scenario/blank-expectations.js';
import { parseFile } from '../load.js';
import type { ScenarioFile } from '../scenario-files.js';

/**
 * An edit often leaves behind an expectation about something that is gone, and the laboratory plays the text without it.
 * Null if there is an error anywhere else.
 */
export function withoutUnfitExpectations(file: ScenarioFile, diagnostics: readonly Diagnostic[]): ScenarioFile | null {
  const errors = diagnostics.filter(({ code }) => !isWarning(code)).map(({ span }) => span);
  const source = normalizeSource(file.text);
  const rest = { ...file, text: blankExpectations(source, errors) };
  return rest.text !== source && parseFile(rest).kind === 'scenario' ? rest : null;
}
