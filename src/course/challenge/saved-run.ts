import { withoutEntry } from '../../common/yaml/rewrite.ts';
import { type LoadedScenario, parseFile } from '../../simulator/load/load.ts';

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
  const otherBranches = scenario.branches.flatMap(({ name }) => (name === null || name === branch ? [] : name));
  const text = otherBranches.reduce((yaml, name) => withoutEntry(yaml, ['branches'], name), unpadded);
  const parsed = parseFile({ ...challenge, text });
  const unusedEvents = (parsed.kind === 'scenario' ? parsed.warnings : []).flatMap((warning) =>
    warning.code === 'never-produced' ? warning.args.event : [],
  );
  const withoutUnusedEvents = unusedEvents.reduce((yaml, event) => withoutEntry(yaml, ['events'], event), text);
  // An expectation may name an event that no step sends.
  return parseFile({ ...challenge, text: withoutUnusedEvents }).kind === 'scenario' ? withoutUnusedEvents : text;
}
