import { withoutEntry } from '../../common/yaml/rewrite.js';
import { parseFile } from '../load.js';
import type { ScenarioFile } from '../scenario-files.js';

/**
 * Prepares a failing run's YAML for saving. Removes the empty lines that pad a solution file's texts, and the events
 * of other branches, which would cause warnings.
 */
export function tidySavedRun(source: string, challenge: ScenarioFile): string {
  const text = source.replace(/^( +(?:code|schema): \|\d?\n)(?: *\n)+/gm, '$1');
  const parsed = parseFile({ ...challenge, text });
  const unused = (parsed.kind === 'scenario' ? parsed.warnings : []).flatMap((warning) =>
    warning.code === 'never-produced' ? warning.args.event : [],
  );
  const shorter = unused.reduce((rest, event) => withoutEntry(rest, ['events'], event), text);
  // An expectation may name an event that no step sends.
  return parseFile({ ...challenge, text: shorter }).kind === 'scenario' ? shorter : text;
}
