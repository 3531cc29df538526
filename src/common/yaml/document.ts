import { isScalar, type Node, visit } from 'yaml';
import { type Diagnostic, isWarning, type Span } from '../model/diagnostic.ts';
import { normalizeSource } from './normalize-source.ts';
import { findOddCharacterInValue, findOddCharacters } from './odd-characters.ts';
import { pairsOf, Reader, spanOf } from './reader.ts';
import { parseUnexpanded, parseYaml } from './syntax.ts';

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
    const hasKnownCause = diagnostics.some((error) => error.code === 'too-deep' || isMergeConflict(error));
    const oddCharacters = hasKnownCause ? [] : [...findOddCharacters(text), ...findInValues(text, diagnostics)];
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

function isMergeConflict({ code, args }: Diagnostic): boolean {
  return code === 'yaml-syntax' && args.problem === 'merge-conflict';
}

/** Reports stray pasted characters. Each replaces all other diagnostics on its line. */
export function reportOddCharacters(text: string, reader: Reader): void {
  const errorLines = new Set(reader.diagnostics.map((diagnostic) => reader.lineOf(diagnostic)));
  const candidates = findOddCharacters(text);
  const strings = candidates.length > 0 ? listBlocksAndQuotes(text) : [];
  // Inside a string, a dash may start a line of prose.
  const oddCharacters = candidates.filter(
    ({ span }) =>
      errorLines.has(reader.lineOf({ span })) ||
      !strings.some(({ start, end }) => start < span.start && span.start < end),
  );
  oddCharacters.push(...findInValues(text, reader.diagnostics));
  const lines = new Set(oddCharacters.map(({ span }) => reader.lineOf({ span })));
  const others = reader.diagnostics.filter(({ span }) => !lines.has(reader.lineOf({ span })));
  reader.diagnostics.splice(0, Infinity, ...others, ...oddCharacters);
}

function findInValues(text: string, diagnostics: readonly Diagnostic[]): Diagnostic<'odd-character'>[] {
  return diagnostics.flatMap(({ code, span }) => (!isWarning(code) && findOddCharacterInValue(text, span)) || []);
}

/** The unquoted values of nested mappings. */
export function listPlainTexts(node: Node): Span[] {
  if (isScalar(node)) return node.type === 'PLAIN' ? [spanOf(node)] : [];
  return pairsOf(node).flatMap(({ value }) => (value ? listPlainTexts(value) : []));
}

function listBlocksAndQuotes(text: string): Span[] {
  const spans: Span[] = [];
  visit(parseUnexpanded(text).document, {
    Scalar: (_, node) => void (node.type !== 'PLAIN' && spans.push(spanOf(node))),
  });
  return spans;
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
  const { correction } = diagnostic;
  if (!correction) return { ...diagnostic, span: file.name.span, included };
  const { line, lastLine } = correction;
  const shifted = { ...correction, line: line - file.linesBefore, lastLine: lastLine - file.linesBefore };
  return { ...diagnostic, span: file.name.span, included, correction: shifted };
}
