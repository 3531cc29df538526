import type { Node } from 'yaml';
import type { Diagnostic } from '../model/diagnostic.js';
import { normalizeSource } from './normalize-source.js';
import { findOddCharacters } from './odd-characters.js';
import { Reader } from './reader.js';
import { parseYaml } from './syntax.js';

export type OpenedDocument =
  | { readonly kind: 'document'; readonly root: Node; readonly reader: Reader; readonly lost: readonly Diagnostic[] }
  | { readonly kind: 'diagnostics'; readonly diagnostics: readonly Diagnostic[] };

/**
 * Parses the YAML of a scenario, course or service file, without validating its contents. `lost` holds warnings about
 * words that YAML dropped.
 */
export function openDocument(source: string): OpenedDocument {
  const text = normalizeSource(source);
  const { document, lines, diagnostics, lost } = parseYaml(text);
  if (diagnostics.length > 0) {
    // Stray pasted characters are the likely cause of the parser's errors, so report them instead.
    const oddCharacters = diagnostics.some(({ code }) => code === 'too-deep') ? [] : findOddCharacters(text);
    return {
      kind: 'diagnostics',
      diagnostics: sortAndDeduplicate([...(oddCharacters.length > 0 ? oddCharacters : diagnostics), ...lost]),
    };
  }
  const [start, end] = document?.contents?.range ?? [];
  if (!document?.contents || start === end) {
    return { kind: 'diagnostics', diagnostics: [{ code: 'empty', args: {}, span: { start: 0, end: 0 } }] };
  }
  const reader = new Reader(text, (offset) => lines.linePos(offset).line);
  return { kind: 'document', root: document.contents, reader, lost };
}

/** Reports stray pasted characters. Each replaces all other diagnostics on its line. */
export function reportOddCharacters(text: string, reader: Reader): void {
  const oddCharacters = findOddCharacters(text);
  const lines = new Set(oddCharacters.map(({ span }) => reader.lineOf({ span })));
  const others = reader.diagnostics.filter(({ span }) => !lines.has(reader.lineOf({ span })));
  reader.diagnostics.splice(0, Infinity, ...others, ...oddCharacters);
}

/**
 * Sorts diagnostics by position and removes duplicates, which arise because shared steps are linked once per branch.
 */
export function sortAndDeduplicate(diagnostics: readonly Diagnostic[]): Diagnostic[] {
  const unique = new Map(diagnostics.map((diagnostic) => [JSON.stringify(diagnostic), diagnostic]));
  return [...unique.values()].sort((first, second) => first.span.start - second.span.start);
}

/** Converts a position in the reader's text to a position in the included file, if it lies in one. */
export function locateInFile(diagnostic: Diagnostic, reader: Reader): Diagnostic {
  const file = reader.fileAt(diagnostic.span.start);
  if (!file) return diagnostic;
  const span = { start: diagnostic.span.start - file.offset, end: diagnostic.span.end - file.offset };
  const included = { file: file.name.value, text: file.text, span };
  return { ...diagnostic, span: file.name.span, included };
}
