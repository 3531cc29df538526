import type { Node } from 'yaml';
import { platform } from '#platform';
import { type Diagnostic, isWarning } from '../model/diagnostic.js';
import { locateInFile, readDefinitions } from './expand/definitions.js';
import { readExpanded } from './expand/scenario.js';
import type { ReadFile } from './link/databases.js';
import { Linker } from './link/scenario.js';
import type { Scenario } from './scenario.js';
import { addWarnings } from './warnings/scenario-warnings.js';
import { normalizeSource } from './yaml/normalize-source.js';
import { findOddCharacters } from './yaml/odd-characters.js';
import { Reader } from './yaml/reader.js';
import { parseYaml } from './yaml/syntax.js';

export type LoadResult =
  | { readonly kind: 'scenario'; readonly scenario: Scenario; readonly warnings: readonly Diagnostic[] }
  | {
      readonly kind: 'diagnostics';
      readonly diagnostics: readonly Diagnostic[];
    };

const noFiles: ReadFile = () => ({ problem: 'not-available' });

/**
 * Parses, reads and links a scenario. Does not throw on a bad one, but returns all its diagnostics in source order.
 * `readFile` supplies the SQL and YAML files that the scenario names.
 */
export function loadScenario(source: string, readFile: ReadFile = noFiles): LoadResult {
  const opened = openDocument(source);
  if (opened.kind === 'diagnostics') return opened;
  const { root, reader, lost } = opened;
  const { text } = reader;
  const definitions = readDefinitions(root, reader, readFile);
  const { sharedSetup } = definitions;
  const expanded = readExpanded(sharedSetup?.root ?? root, definitions, reader);
  const hashOf = (files: readonly string[]) => platform.sha256([reader.text, ...files].join('\0'));
  const scenario = expanded && new Linker(expanded, reader, readFile).link(hashOf);
  const isValid = scenario && reader.diagnostics.every(({ code }) => isWarning(code));
  if (isValid) addWarnings(scenario, expanded, reader);
  for (const each of lost) if (!isAlreadyReported(each, reader)) reader.diagnostics.push(each);
  if (!isValid) reportOddCharacters(text, reader);
  const sorted = sortAndDeduplicate(reader.diagnostics).map((each) => locateInFile(each, reader));
  const includes = reader.files.length > 0 ? { includes: reader.files.map(({ name }) => name.value) } : {};
  return isValid
    ? {
        kind: 'scenario',
        scenario: { ...scenario, ...includes, ...(sharedSetup && { sharedSetup }) },
        warnings: sorted,
      }
    : { kind: 'diagnostics', diagnostics: sorted };
}

export type OpenedDocument =
  | { readonly kind: 'document'; readonly root: Node; readonly reader: Reader; readonly lost: readonly Diagnostic[] }
  | { readonly kind: 'diagnostics'; readonly diagnostics: readonly Diagnostic[] };

/** Parses a scenario or a service file as far as YAML goes. `lost` warns of words that YAML has dropped. */
export function openDocument(source: string): OpenedDocument {
  const text = normalizeSource(source);
  const { document, lines, diagnostics, lost } = parseYaml(text);
  if (diagnostics.length > 0) {
    // Odd characters are the likely cause of the parser's errors, so report them instead.
    const odd = diagnostics.some(({ code }) => code === 'too-deep') ? [] : findOddCharacters(text);
    return { kind: 'diagnostics', diagnostics: sortAndDeduplicate([...(odd.length > 0 ? odd : diagnostics), ...lost]) };
  }
  if (!document?.contents || (document.contents as Node).range?.[0] === (document.contents as Node).range?.[1]) {
    return { kind: 'diagnostics', diagnostics: [{ code: 'empty', args: {}, span: { start: 0, end: 0 } }] };
  }
  const reader = new Reader(text, (offset) => lines.linePos(offset).line);
  return { kind: 'document', root: document.contents, reader, lost };
}

/** A `#` that cuts a quoted SQL string already has an error and needs no warning. */
function isAlreadyReported({ span }: Diagnostic, { diagnostics }: Reader): boolean {
  return diagnostics.some((each) => each.code === 'comment-cuts-text' && each.span.start === span.start);
}

/** An odd character replaces all other diagnostics on its line. */
export function reportOddCharacters(text: string, reader: Reader): void {
  const odd = findOddCharacters(text);
  const lines = new Set(odd.map(({ span }) => reader.lineOf({ span })));
  const others = reader.diagnostics.filter(({ span }) => !lines.has(reader.lineOf({ span })));
  reader.diagnostics.splice(0, Infinity, ...others, ...odd);
}

/** Duplicates arise because shared steps are linked once per branch. */
export function sortAndDeduplicate(diagnostics: readonly Diagnostic[]): Diagnostic[] {
  const unique = new Map(diagnostics.map((diagnostic) => [JSON.stringify(diagnostic), diagnostic]));
  return [...unique.values()].sort((first, second) => first.span.start - second.span.start);
}
