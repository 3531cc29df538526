import {
  Composer,
  type Document,
  isMap,
  isScalar,
  Lexer,
  LineCounter,
  type Node,
  Parser,
  visit,
  YAMLParseError,
  type YAMLWarning,
} from 'yaml';
import { assertDefined } from '../base/assert.ts';
import { limits } from '../base/limits.ts';
import type { Diagnostic, Help, Span, YamlProblem } from '../model/diagnostic.ts';
import { isWellFormedText } from '../model/record.ts';
import { expandAliases } from './anchors.ts';
import { findUnderIndentedLine } from './block-indentation.ts';
import { findLostWords, isLexerMarker } from './lost-words.ts';
import { type NodePair, pairsOf, sourceOf, spanOf } from './reader.ts';

/** Lets most files skip the expansion. */
const aliasOrMergePattern = /(?<!\()\*\S|<</;

/** Keys whose value is a sentence. After any other key, a second colon may be a nested key that lacks its braces. */
const proseKeys = ['title', 'intro', 'teaches', 'say', 'ask', 'question', 'because', 'message', 'en', 'ru'];

export interface ParsedYaml {
  readonly document: Document.Parsed | null;
  readonly lines: LineCounter;
  readonly diagnostics: readonly Diagnostic[];
  /** Warnings about words that YAML dropped as comments or anchors. */
  readonly lost: readonly Diagnostic[];
}

/** Parses one YAML document, keeps positions and expands aliases. `document` is null if there are errors. */
export function parseYaml(text: string): ParsedYaml {
  const parsed = parseUnexpanded(text);
  if (!parsed.document || !aliasOrMergePattern.test(text)) return parsed;
  const diagnostics = expandAliases(parsed.document);
  return diagnostics.length === 0 ? parsed : { ...parsed, document: null, diagnostics };
}

/** Like `parseYaml`, but keeps aliases and merge keys, so that each node lies inside its parent's source range. */
export function parseUnexpanded(text: string): ParsedYaml {
  const lines = new LineCounter();
  const lexemes: string[] = [];
  const tooDeepAt = lexWithDepthLimit(text, lexemes);
  if (tooDeepAt !== null) {
    for (let position = text.indexOf('\n'); position >= 0; position = text.indexOf('\n', position + 1))
      lines.addNewLine(position + 1);
    const args = { limit: limits.scenarioDepthLevels };
    return {
      document: null,
      lines,
      diagnostics: [{ code: 'too-deep', args, span: { start: tooDeepAt, end: tooDeepAt + 1 } }],
      lost: [],
    };
  }
  const document = composeDocument(text, lexemes, lines);
  // Report only the first error: the later ones usually follow from it.
  const [firstError] = [...document.errors, ...document.warnings]
    .filter(({ code }) => code !== 'TAG_RESOLVE_FAILED')
    .toSorted((one, other) => one.pos[0] - other.pos[0]);
  const diagnostics = firstError ? [toDiagnostic(firstError, text, lexemes)] : findUnsupported(document);
  const lost = findLostWords(text, lexemes);
  if (diagnostics.length === 0) return { document, lines, diagnostics, lost };
  const conflicts = findMergeConflicts(text);
  if (conflicts.length > 0) return { document: null, lines, diagnostics: conflicts, lost: [] };
  // A tab in the indentation causes misleading errors, so report the tabs instead.
  const tabs = [...text.matchAll(/^ *\t+/gm)].slice(0, limits.diagnostics).map((match): Diagnostic => {
    const [indentation] = match;
    const start = match.index + indentation.indexOf('\t');
    return syntaxError('tab', { start, end: match.index + indentation.length });
  });
  return { document: null, lines, diagnostics: tabs.length > 0 ? tabs : diagnostics, lost };
}

/** One error for each conflict that Git has marked. */
function findMergeConflicts(text: string): Diagnostic[] {
  const markers = [...text.matchAll(/^(?:<{7}|={7}|>{7})(?: .*)?$/gm)];
  const starts = markers.filter(([marker], index) => index === 0 || marker.startsWith('<'));
  return starts
    .slice(0, limits.diagnostics)
    .map(({ 0: marker, index }) => syntaxError('merge-conflict', { start: index, end: index + marker.length }));
}

/**
 * Parses one step that the user entered at a prompt. Words that YAML drops as a comment or an anchor are errors here,
 * not warnings.
 */
export function parseStep(text: string): ParsedYaml {
  const parsed = parseYaml(text);
  const diagnostics: Diagnostic[] = [...parsed.diagnostics, ...parsed.lost];
  return diagnostics.length === 0 ? parsed : { ...parsed, document: null, diagnostics };
}

/** Converts a parser error, and moves its span to the place that the author must fix. */
function toDiagnostic(
  { code, message, pos: [start, end] }: YAMLParseError | YAMLWarning,
  text: string,
  lexemes: string[],
) {
  const underIndented = findUnderIndentedLine(text, start);
  if (underIndented) return syntaxError('block-indentation', underIndented);
  const problem = classifyParserError(code, message);
  const span = clampSpan(text, { start, end: Math.max(end, start) });
  if (problem === 'unclosed-quote') {
    const quoteOffset = findOpeningQuote(lexemes, start);
    return syntaxError(problem, { start: quoteOffset, end: quoteOffset + 1 });
  }
  const line = text.slice(span.start).split('\n', 1)[0] ?? '';
  const colon = problem === 'key-does-not-fit' ? line.search(/: /) : -1;
  if (colon > 0) {
    const colonSpan = { start: span.start + colon, end: span.start + colon + 1 };
    return { ...syntaxError('colon-in-text', colonSpan), ...quoteRestOfLine(text, span.start) };
  }
  const keyWithoutColon = /^[\p{L}\p{N}_-]+( [^:]*)?$/u;
  if (problem === 'key-over-lines' && keyWithoutColon.test(line)) {
    return syntaxError('no-colon', { start: span.start, end: span.start + line.search(/ |$/) });
  }
  const isAboutIndentation = problem === 'indentation' || problem === 'item-without-dash';
  const indentLength = isAboutIndentation ? line.search(/[^ ]/) : 0;
  if (indentLength <= 0) return syntaxError(problem, span, message);
  const textStart = span.start + indentLength;
  return syntaxError(problem, { start: textStart, end: Math.max(span.end, textStart) }, message);
}

/** Proposes quotes for a text that starts at `start`, unless it continues on the next line. */
function quoteRestOfLine(text: string, start: number): Help {
  const lineStart = text.lastIndexOf('\n', start) + 1;
  const [line = '', nextLine = ''] = text.slice(lineStart).split('\n', 2);
  const [, indentation = '', key = ''] = /^([ -]*)([\w.-]+): +$/.exec(text.slice(lineStart, start)) ?? [];
  if (!proseKeys.includes(key) || nextLine.search(/\S/) > indentation.length) return {};
  const end = lineStart + line.trimEnd().length;
  return { edit: { span: { start, end }, text: JSON.stringify(text.slice(start, end)) } };
}

/** The offset of the quote that opens the string containing, or ending at, `offset`. */
function findOpeningQuote(lexemes: readonly string[], offset: number): number {
  let position = 0;
  let quoteOffset = offset;
  for (const lexeme of lexemes) {
    if (position >= offset) break;
    if (isLexerMarker(lexeme)) continue;
    if (/^["']/.test(lexeme)) quoteOffset = position;
    position += lexeme.length;
  }
  return quoteOffset;
}

function syntaxError(problem: YamlProblem, span: Span, message = ''): Diagnostic {
  return { code: 'yaml-syntax', args: { problem, message }, span };
}

/** Clamps a span to the text, because the parser may point past its end. */
function clampSpan(text: string, { start, end }: Span): Span {
  return { start: Math.min(start, text.length), end: Math.min(end, text.length) };
}

/** Finds what the parser accepts but scenarios do not: duplicate keys, tags, NUL and lone surrogates. */
function findUnsupported(document: Document.Parsed): Diagnostic[] {
  const diagnostics: Diagnostic[] = [];
  const report = (problem: YamlProblem, node: Node) => {
    if (diagnostics.length < limits.diagnostics) diagnostics.push(syntaxError(problem, spanOf(node)));
  };
  visit(document, {
    Node: (_, node) => {
      if (isMap(node)) for (const [problem, key] of findUnsupportedKeys(pairsOf(node))) report(problem, key);
      if ('tag' in node && node.tag !== undefined) report('tag', node);
      const text = isScalar(node) ? sourceOf(node) : '';
      if (text.includes('\0')) report('nul', node);
      if (!isWellFormedText(text)) report('surrogate', node);
    },
  });
  return diagnostics;
}

function findUnsupportedKeys(pairs: readonly NodePair[]): [problem: YamlProblem, key: Node][] {
  const seen = new Set<unknown>();
  return pairs.flatMap(({ key }): [YamlProblem, Node][] => {
    if (!isScalar(key)) return [];
    if (seen.has(key.value)) return [['same-key-twice', key]];
    seen.add(key.value);
    return [];
  });
}

/** The parser uses one code for several problems, so the message is matched too. The first match wins. */
const problems: readonly (readonly [code: string, pattern: RegExp, problem: YamlProblem])[] = [
  ['BAD_INDENT', /^Flow/, 'unclosed-bracket'],
  ['BAD_INDENT', /./, 'indentation'],
  ['MISSING_CHAR', /quote/, 'unclosed-quote'],
  ['MISSING_CHAR', /without - indicator/, 'item-without-dash'],
  ['MISSING_CHAR', /^Implicit/, 'key-without-value'],
  ['MISSING_CHAR', /./, 'unclosed-bracket'],
  ['BLOCK_AS_IMPLICIT_KEY', /./, 'key-does-not-fit'],
  ['BLOCK_IN_FLOW', /./, 'unclosed-bracket'],
  ['MULTILINE_IMPLICIT_KEY', /./, 'key-over-lines'],
  ['MULTIPLE_DOCS', /./, 'several-documents'],
  ['TAB_AS_INDENT', /./, 'tab'],
  ['NON_STRING_KEY', /./, 'key-of-parts'],
  ['BAD_ALIAS', /./, 'alias'],
  ['BAD_SCALAR_START', /./, 'text-start'],
  ['UNEXPECTED_TOKEN', /./, 'out-of-place'],
];

function classifyParserError(code: string, message: string): YamlProblem {
  for (const [knownCode, pattern, problem] of problems) if (knownCode === code && pattern.test(message)) return problem;
  return 'other';
}

/** Like the library's `parseDocument`, but reuses the lexemes instead of lexing again. */
function composeDocument(text: string, lexemes: readonly string[], lines: LineCounter): Document.Parsed {
  const parser = new Parser(lines.addNewLine);
  // The parser's check for duplicate keys is quadratic, so `findUnsupportedKeys` does it instead.
  // An explicit schema keeps YAML 1.2 rules even after a %YAML directive.
  const schema = { schema: 'core', merge: false, uniqueKeys: false, stringKeys: true };
  const composer = new Composer({ ...schema, prettyErrors: false });
  function* tokens() {
    for (const lexeme of lexemes) yield* parser.next(lexeme);
    yield* parser.end();
  }
  lines.addNewLine(0);
  let firstDocument: Document.Parsed | null = null;
  const forceDocument = true;
  for (const document of composer.compose(tokens(), forceDocument, text.length)) {
    if (firstDocument) {
      const [start, end] = document.range;
      firstDocument.errors.push(new YAMLParseError([start, end], 'MULTIPLE_DOCS', 'there are several documents'));
      break;
    }
    firstDocument = document as Document.Parsed;
  }
  return assertDefined(firstDocument, 'document');
}

/**
 * Appends the lexemes of `text` to `lexemes`. If nesting exceeds the limit, stops and returns that offset. Depth is
 * counted before any tree is built: by columns in block style, by open brackets in flow style.
 */
function lexWithDepthLimit(text: string, lexemes: string[]): number | null {
  const columns: number[] = [];
  let flowDepth = 0;
  let offset = 0;
  let lineStart = 0;
  for (const token of new Lexer().lex(text)) {
    lexemes.push(token);
    if (!isLexerMarker(token)) {
      if (token === '[' || token === '{') flowDepth++;
      else if (token === ']' || token === '}') flowDepth = Math.max(0, flowDepth - 1);
      else if (flowDepth === 0 && token.trim() !== '' && token !== ':' && token !== '#') {
        const column = offset - lineStart;
        while (columns.length > 0 && (columns.at(-1) as number) >= column) columns.pop();
        columns.push(column);
      }
      if (columns.length + flowDepth > limits.scenarioDepthLevels) return offset;
      const lastBreak = token.lastIndexOf('\n');
      if (lastBreak >= 0) lineStart = offset + lastBreak + 1;
      offset += token.length;
    }
  }
  return null;
}
