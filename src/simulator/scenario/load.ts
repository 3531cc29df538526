import { platform } from '#platform';
import { type Diagnostic, isWarning } from '../../common/model/diagnostic.js';
import { locateInFile, openDocument, reportOddCharacters, sortAndDeduplicate } from '../../common/yaml/document.js';
import type { Reader } from '../../common/yaml/reader.js';
import { readDefinitions } from './expand/definitions.js';
import { readExpanded } from './expand/scenario.js';
import type { ReadFile } from './link/databases.js';
import { Linker } from './link/scenario.js';
import type { Scenario } from './scenario.js';
import { addWarnings } from './warnings/scenario-warnings.js';

export type LoadResult =
  | { readonly kind: 'scenario'; readonly scenario: Scenario; readonly warnings: readonly Diagnostic[] }
  | {
      readonly kind: 'diagnostics';
      readonly diagnostics: readonly Diagnostic[];
    };

const noFiles: ReadFile = () => ({ problem: 'not-available' });

/**
 * Parses, reads and links a scenario. Does not throw on a bad one, but returns all its diagnostics in source order.
 * `readFile` supplies the SQL and YAML files that the scenario names. `isOnUsersServer` adds the warnings for
 * `--postgres URL`.
 */
export function loadScenario(source: string, readFile: ReadFile = noFiles, isOnUsersServer = false): LoadResult {
  const opened = openDocument(source);
  if (opened.kind === 'diagnostics') return opened;
  const { root, reader, lost: lostTextWarnings } = opened;
  const { text } = reader;
  const definitions = readDefinitions(root, reader, readFile);
  const { sharedSetup } = definitions;
  const expanded = readExpanded(sharedSetup?.root ?? root, definitions, reader);
  const computeHash = (files: readonly string[]) => platform.sha256([reader.text, ...files].join('\0'));
  const scenario = expanded && new Linker(expanded, reader, readFile).link(computeHash);
  const isValid = scenario && reader.diagnostics.every(({ code }) => isWarning(code));
  if (isValid) addWarnings(scenario, expanded, reader, isOnUsersServer);
  for (const diagnostic of lostTextWarnings)
    if (!isAlreadyReported(diagnostic, reader)) reader.diagnostics.push(diagnostic);
  if (!isValid) reportOddCharacters(text, reader);
  const sorted = sortAndDeduplicate(reader.diagnostics).map((diagnostic) => locateInFile(diagnostic, reader));
  const includes = reader.files.length > 0 ? { includes: reader.files.map(({ name }) => name.value) } : {};
  return isValid
    ? {
        kind: 'scenario',
        scenario: { ...scenario, ...includes, ...(sharedSetup && { sharedSetup }) },
        warnings: sorted,
      }
    : { kind: 'diagnostics', diagnostics: sorted };
}

/** A `#` that cuts a quoted SQL string already has an error and needs no warning. */
function isAlreadyReported({ span }: Diagnostic, { diagnostics }: Reader): boolean {
  return diagnostics.some(
    (diagnostic) => diagnostic.code === 'comment-cuts-text' && diagnostic.span.start === span.start,
  );
}
