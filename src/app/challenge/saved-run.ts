import { withoutEntry } from '../../common/yaml/rewrite.js';
import { type LoadedScenario, parseFile } from '../load.js';

const blockHeaderWithPadding = /^( +(?:code|schema): \|\d?\n)(?: *\n)+/gm;

/**
 * Prepares a failing run's YAML for saving. Removes the empty lines that pad a solution file's texts, the other
 * branches, and their events, which would cause warnings.
 */
export function formatSavedRun(
  source: string,
  branch: string | null,
  { file: challenge, scenario }: LoadedScenario,
): string {
  const unpadded = source.replace(blockHeaderWithPadding, '$1');
  const others = scenario.branches.flatMap(({ name }) => (name === null || name === branch ? [] : name));
  const text = others.reduce((rest, name) => withoutEntry(rest, ['branches'], name), unpadded);
  const parsed = parseFile({ ...challenge, text });
  const unused = (parsed.kind === 'scenario' ? parsed.warnings : []).flatMap((warning) =>
    warning.code === 'never-produced' ? warning.args.event : [],
  );
  const shorter = unused.reduce((rest, event) => withoutEntry(rest, ['events'], event), text);
  // An expectation may name an event that no step sends.
  return parseFile({ ...challenge, text: shorter }).kind === 'scenario' ? shorter : text;
}
