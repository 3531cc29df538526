import { platform } from '#platform';
import { type Diagnostic, isWarning } from '../../common/model/diagnostic.ts';
import { correctErrors } from '../../common/yaml/corrections.ts';
import { locateInFile, openDocument, reportOddCharacters, sortAndDeduplicate } from '../../common/yaml/document.ts';
import { mergeFollowUps } from '../../common/yaml/follow-ups.ts';
import { normalizeSource } from '../../common/yaml/normalize-source.ts';
import type { Reader } from '../../common/yaml/reader.ts';
import { readDefinitions } from './expand/definitions.ts';
import { readExpanded } from './expand/scenario.ts';
import type { ReadFile } from './link/databases.ts';
import { Linker } from './link/scenario.ts';
import type { Scenario } from './scenario.ts';
import { suggestForms } from './suggest/forms.ts';
import { addWarnings } from './warnings/scenario-warnings.ts';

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
  const { scenario, diagnostics, reader } = readScenario(source, readFile, isOnUsersServer);
  const located = locateAll(diagnostics, reader);
  return scenario ? { kind: 'scenario', scenario, warnings: located } : { kind: 'diagnostics', diagnostics: located };
}

/**
 * The diagnostics of an invalid scenario for its author: with corrected lines, and without follow-up errors. It loads
 * the scenario several times. `refine` may improve the diagnostics of each version of the scenario's text.
 */
export function explainErrors(
  source: string,
  readFile: ReadFile,
  refine: (source: string, diagnostics: readonly Diagnostic[]) => readonly Diagnostic[],
): readonly Diagnostic[] {
  const load = (text: string, readVersion: ReadFile) => {
    const { diagnostics, reader } = readScenario(text, readVersion, false);
    return { text: reader?.text ?? text, diagnostics: refine(text, diagnostics), reader };
  };
  const first = load(normalizeSource(source), readFile);
  const files = first.reader?.files ?? [];
  const corrected = correctErrors(first, (text) => {
    const lines = text.split('\n');
    const readVersion: ReadFile = (name) => {
      const file = files.find((candidate) => candidate.name.value === name);
      if (!file || file.text === '') return readFile(name);
      return { text: lines.slice(file.linesBefore, file.linesBefore + file.lines.lineStarts.length).join('\n') };
    };
    return load(lines.slice(0, files[0]?.linesBefore).join('\n'), Object.assign(readVersion, readFile));
  });
  const { reader } = first;
  const lineAt = (offset: number) => (!reader || reader.fileAt(offset) ? null : reader.lineAt(offset));
  return locateAll(mergeFollowUps(sortAndDeduplicate(corrected), lineAt), reader);
}

interface ReadScenario {
  /** Missing if there are errors. */
  readonly scenario?: Scenario;
  /** Their spans refer to the reader's text, which continues with the included files. */
  readonly diagnostics: readonly Diagnostic[];
  readonly reader?: Reader;
}

function readScenario(source: string, readFile: ReadFile, isOnUsersServer: boolean): ReadScenario {
  const opened = openDocument(source);
  if (opened.kind === 'diagnostics') return opened;
  const { root, reader, lost: lostTextWarnings } = opened;
  const { text } = reader;
  const definitions = readDefinitions(root, reader, readFile);
  const { sharedSetup } = definitions;
  const expanded = readExpanded(sharedSetup?.root ?? root, definitions, reader);
  const computeHash = (files: readonly string[]) => platform.sha256([reader.text, ...files].join('\0'));
  const linker = expanded && new Linker(expanded, reader, readFile);
  const scenario = linker?.link(computeHash);
  const isValid = expanded && scenario && reader.diagnostics.every(({ code }) => isWarning(code));
  if (isValid) addWarnings(scenario, expanded, reader, isOnUsersServer);
  else if (linker) suggestForms(sharedSetup?.root ?? root, linker.symbols);
  for (const diagnostic of lostTextWarnings)
    if (!isAlreadyReported(diagnostic, reader)) reader.diagnostics.push(diagnostic);
  if (!isValid) reportOddCharacters(text, reader);
  const diagnostics = sortAndDeduplicate(reader.diagnostics);
  if (!isValid) return { diagnostics, reader };
  const includes = reader.files.length > 0 ? { includes: reader.files.map(({ name }) => name.value) } : {};
  return { scenario: { ...scenario, ...includes, ...(sharedSetup && { sharedSetup }) }, diagnostics, reader };
}

function locateAll(diagnostics: readonly Diagnostic[], reader: Reader | undefined): readonly Diagnostic[] {
  return reader ? diagnostics.map((diagnostic) => locateInFile(diagnostic, reader)) : diagnostics;
}

/** A `#` that cuts a quoted SQL string already has an error and needs no warning. */
function isAlreadyReported({ span }: Diagnostic, { diagnostics }: Reader): boolean {
  return diagnostics.some(
    (diagnostic) => diagnostic.code === 'comment-cuts-text' && diagnostic.span.start === span.start,
  );
}
