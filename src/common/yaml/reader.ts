import { isMap, isScalar, isSeq, LineCounter, type Node, type Pair, Scalar, visit } from 'yaml';
import { limits } from '../base/limits.ts';
import {
  type Diagnostic,
  type DiagnosticArgs,
  type DiagnosticCode,
  type Help,
  isWarning,
  type Span,
} from '../model/diagnostic.ts';
import type { Expected, FoundValue, NameKind } from '../model/expected.ts';
import type { FileLine } from '../model/file-line.ts';
import { withoutInstanceNumber } from '../model/instance-name.ts';
import { whyNotAStep } from '../model/not-a-step.ts';
import { explainWord, findOurWord, type WordContext } from '../model/vocabulary.ts';
import { findClearlyIntended } from './intended-word.ts';
import { findLookAlike } from './look-alike.ts';
import { findSimilarNames } from './nearest.ts';

export interface IncludedFile {
  readonly name: Located<string>;
  readonly text: string;
  /** Where the file starts in the reader's text. */
  readonly offset: number;
  readonly linesBefore: number;
  readonly lines: LineCounter;
}

/**
 * Collects diagnostics while a document is read and linked, and maps offsets to lines. The reporting methods return
 * undefined, so that a rule can fail with `return reader.report(...)`.
 */
export class Reader {
  /** The scenario, followed by the files that it includes. Spans refer to this text. */
  text: string;
  readonly scenarioLineAt: (offset: number) => number;
  readonly diagnostics: Diagnostic[] = [];
  readonly #counts = { errors: 0, warnings: 0 };
  /** Columns that hold transaction ids: the system columns, plus those of the schemas linked so far. */
  readonly idColumns = new Set(['xmin', 'xmax']);
  /** The statements of the steps, the invariants and the inline code linked so far. */
  readonly sqlTexts: Located<string>[] = [];
  /** Names whose definition has an error. References to them cause no further errors. */
  readonly #brokenNames = new Set<string>();

  /** The offset of the step that is being linked; null outside steps. */
  stepOffset: number | null = null;
  readonly files: IncludedFile[] = [];

  constructor(text: string, scenarioLineAt: (offset: number) => number) {
    this.text = text;
    this.scenarioLineAt = scenarioLineAt;
  }

  /** Adds the text of an included file. */
  append(name: Located<string>, text: string): IncludedFile {
    const last = this.files.at(-1);
    const linesBefore = last ? last.linesBefore + last.lines.lineStarts.length : this.scenarioLineAt(this.text.length);
    this.text += `\n${text}`;
    const file = { name, text, offset: this.text.length - text.length, linesBefore, lines: new LineCounter() };
    file.lines.addNewLine(0);
    for (const { index } of text.matchAll(/\n/g)) file.lines.addNewLine(index + 1);
    this.files.push(file);
    return file;
  }

  /** Returns the included file that contains `offset`, or undefined for the scenario itself. */
  fileAt(offset: number): IncludedFile | undefined {
    return this.files.findLast((file) => file.offset <= offset);
  }

  includedLineAt(offset: number): FileLine | undefined {
    const file = this.fileAt(offset);
    return file && { file: file.name.value, line: file.lines.linePos(offset - file.offset).line };
  }

  /**
   * Maps an offset to a line in the scenario file. Included text maps to the step that uses it, or else to `include`.
   */
  lineAt(offset: number): number {
    const file = this.fileAt(offset);
    return this.scenarioLineAt(file ? (this.stepOffset ?? file.name.span.start) : offset);
  }

  report<C extends DiagnosticCode>(code: C, span: Span, args: DiagnosticArgs[C], help?: Help): undefined {
    const kind = isWarning(code) ? 'warnings' : 'errors';
    this.#counts[kind]++;
    // TypeScript cannot correlate `code` and `args` through `C`.
    if (this.#counts[kind] <= limits.diagnostics) this.diagnostics.push({ code, args, span, ...help } as Diagnostic);
    return undefined;
  }

  /**
   * Adds help to the first error inside `span`, and to its copies from other branches. Skips the diagnostics before the
   * index `from`.
   */
  addHelp(span: Span, help: Help, from = 0): void {
    if (Object.values(help).every((part) => part === undefined)) return;
    let first: Diagnostic | undefined;
    for (const [index, diagnostic] of this.diagnostics.entries()) {
      if (index < from || !isErrorIn(diagnostic, span)) continue;
      first ??= diagnostic;
      if (diagnostic.span.start === first.span.start) this.diagnostics[index] = { ...diagnostic, ...help };
    }
  }

  /** The number of errors so far, including those beyond the limit. */
  get errorCount(): number {
    return this.#counts.errors;
  }

  /** Whether a diagnostic with this code would exceed the limit. Callers then skip costly suggestions and spans. */
  isAtLimit(code: DiagnosticCode): boolean {
    return this.#counts[isWarning(code) ? 'warnings' : 'errors'] >= limits.diagnostics;
  }

  hasReportedIn({ start, end }: Span): boolean {
    return this.diagnostics.some(({ span }) => span.start >= start && span.end <= end);
  }

  hasErrorIn(span: Span): boolean {
    return this.diagnostics.some((diagnostic) => isErrorIn(diagnostic, span));
  }

  markBroken(name: string): undefined {
    this.#brokenNames.add(name);
    return undefined;
  }

  /** Marks every name that an invalid part of the file may define. */
  markNamesBroken(node: Node): void {
    visit(node, { Scalar: (_, scalar) => this.markBroken(sourceOf(scalar)) });
  }

  get hasBrokenNames(): boolean {
    return this.#brokenNames.size > 0;
  }

  isBroken(name: string): boolean {
    return this.#brokenNames.has(name);
  }

  /** Reports that an actor lacks something that a step needs, unless its definition is broken. */
  actorLacks(span: Span, args: DiagnosticArgs['actor-lacks']): undefined {
    return this.#brokenNames.has(args.actor) ? undefined : this.report('actor-lacks', span, args);
  }

  /** Reports an unknown name, with suggestions. */
  unknownName(what: NameKind, name: Located<string>, known: readonly string[]): undefined {
    const isQualified = what === 'session' || what === 'table';
    if (this.#brokenNames.has(isQualified ? ownerOf(name.value) : name.value)) return undefined;
    const mayBeInstance = what === 'process' || what === 'process-or-actor' || what === 'session';
    if (mayBeInstance && this.#brokenNames.has(withoutInstanceNumber(name.value))) return undefined;
    if (this.#reportLookAlike(name, name.value, known)) return undefined;
    const why = what === 'operation' || what === 'broker-change' ? whyNotAStep(name.value) : undefined;
    if (why) return this.report('not-a-step', name.span, { word: name.value, why });
    const { names, help } = this.#suggest(name, known, contextsOfNames[what]);
    return this.report('unknown-name', name.span, { what, name: name.value, ...names }, help);
  }

  /** Reports an unknown key. In the context `step`, it may also be an actor name. `isFree` prevents an edit that would duplicate a key. */
  unknownKey(
    key: Located<string>,
    known: readonly string[],
    context?: WordContext,
    isFree = (_: string) => true,
  ): undefined {
    const isInStep = context === 'step';
    if (isInStep && this.#brokenNames.has(ownerOf(key.value))) return undefined;
    if (this.#reportLookAlike(key, isInStep ? ownerOf(key.value) : key.value, known)) return undefined;
    // Outside a step, a word such as `release` could mean anything.
    const isUnambiguousWord = /^(?:share|elect|reassign)/.test(key.value);
    const why = isInStep || isUnambiguousWord ? whyNotAStep(key.value) : undefined;
    if (why) return this.report('not-a-step', key.span, { word: key.value, why });
    const { names, help } = this.#suggest(key, known, context);
    return this.report(
      'unknown-key',
      key.span,
      { key: key.value, step: isInStep, ...names },
      help.edit && !isFree(help.edit.text) ? {} : help,
    );
  }

  /** Marks the edit of the unknown key that was just reported. A longer value may hide errors of its own. */
  markGuess(key: Span, value: Node): void {
    const error = this.diagnostics.at(-1);
    const isOneLine = !this.text.slice(key.start, spanOf(value).end).trimEnd().includes('\n');
    if (error?.span === key && error.edit && isOneLine)
      this.diagnostics[this.diagnostics.length - 1] = { ...error, edit: { ...error.edit, isGuess: true } };
  }

  /** Reports a missing key. If an unknown key has no other explanation, its error names the missing one instead. */
  missingKey(name: string, span: Span, unknownKey: Span | undefined): void {
    const index = unknownKey ? this.diagnostics.findLastIndex((error) => error.span === unknownKey) : -1;
    const error = this.diagnostics[index];
    if (error?.code !== 'unknown-key' || error.advice || error.args.nearest.length > 0)
      this.report('missing-key', span, { keys: [name] });
    else this.diagnostics[index] = { ...error, args: { ...error.args, missing: name } };
  }

  /** Looks for the meaning of a word in the vocabulary, and only then for a similar spelling. */
  #suggest(word: Located<string>, known: readonly string[], context: WordContext | undefined) {
    const listing = (nearest: readonly string[], help: Help) => ({
      names: { nearest, known: truncateNames(known) },
      help,
    });
    if (this.isAtLimit('unknown-name')) return listing([], {});
    const advice = context && explainWord(word.value, context);
    if (advice) return listing([], { advice });
    const meant = (context && findOurWord(word.value, context, known)) ?? findClearlyIntended(word.value, known);
    return meant ? listing([meant], this.#replaceWord(word, meant)) : listing(findSimilarNames(word.value, known), {});
  }

  /** The span of a name may also cover its quotes, or a longer name that it is a part of. */
  #replaceWord({ value, span }: Located<string>, text: string): Help {
    const index = this.text.slice(span.start, span.end).indexOf(value);
    const start = span.start + index;
    return index < 0 ? {} : { edit: { span: { start, end: start + value.length }, text } };
  }

  /**
   * Reports a name that mixes up Cyrillic and Latin letters. Such a typo is invisible, so it has a separate message.
   */
  #reportLookAlike({ span }: Located<string>, name: string, known: readonly string[]): boolean {
    const lookAlike = findLookAlike(name, known);
    if (!lookAlike) return false;
    const help = this.#replaceWord({ value: name, span }, lookAlike.meant);
    this.report('look-alike-letter', span, { name, ...lookAlike }, help);
    return true;
  }

  wrongType(node: Node, expected: Expected, help?: Help): undefined {
    return this.report('wrong-type', spanOf(node), { expected, found: describeNode(node) }, help);
  }

  /** Reports an invalid value. Pass `value` to quote it in the message. */
  wrongValue(span: Span, expected: Expected, value: string | null = null, help?: Help): undefined {
    return this.report('wrong-value', span, { expected, found: value === null ? null : { text: value } }, help);
  }

  /**
   * Maps a span in a scalar's value to a span in the file. Quotes, escapes and indentation shift offsets, so this
   * searches the source for the same occurrence of the same text. Returns the whole scalar if the search fails or the
   * error limit is reached.
   */
  spanWithin({ value, span }: Located<string>, piece: Span): Span {
    if (this.isAtLimit('wrong-expression')) return span;
    const wanted = value.slice(piece.start, piece.end);
    const source = this.text.slice(span.start, span.end);
    const earlierOccurrences = countOccurrences(value.slice(0, piece.start), wanted);
    let offset = source.indexOf(wanted);
    for (let skipped = 0; skipped < earlierOccurrences && offset >= 0; skipped++)
      offset = source.indexOf(wanted, offset + wanted.length);
    return wanted === '' || offset < 0
      ? span
      : { start: span.start + offset, end: span.start + offset + wanted.length };
  }

  lineOf({ span }: { readonly span: Span }): number {
    return this.lineAt(span.start);
  }
}

/** The kinds of names that the language defines. The others are chosen by the author, and have no synonyms. */
const contextsOfNames: Partial<Record<NameKind, WordContext>> = {
  operation: 'operation',
  'end-of-run': 'stop-point',
  'broker-change': 'broker-change',
  'postgres-state': 'broker-change',
  program: 'program',
  invariant: 'invariant',
  'listed-invariant': 'invariant',
  'knob-value': 'value',
};

function isErrorIn({ code, span }: Diagnostic, { start, end }: Span): boolean {
  return !isWarning(code) && span.start >= start && span.end <= end;
}

/** Keeps as many names as a message lists, plus one to show that there are more. */
export function truncateNames(names: readonly string[]): readonly string[] {
  return names.slice(0, limits.shownNames + 1);
}

/** The actor of `actor.session`, or the database of `database.table`. */
function ownerOf(name: string): string {
  return name.split('.', 1)[0] ?? '';
}

function countOccurrences(text: string, piece: string): number {
  return piece === '' ? 0 : text.split(piece).length - 1;
}

/** A value and its position in the source. */
export interface Located<T> {
  readonly value: T;
  readonly span: Span;
}

/** Returns the span from the start of the first span to the end of `last`. */
export function spanFrom({ start, end }: Span, last: Span | undefined): Span {
  return { start, end: Math.max(end, last?.end ?? end) };
}

export function spanOf(node: Node): Span {
  const [start, end] = node.range ?? [0, 0];
  return { start, end };
}

/** Describes a node for the "found ..." part of a message. */
export function describeNode(node: Node): NonNullable<FoundValue> {
  if (isMap(node)) return 'mapping';
  if (isSeq(node)) return 'list';
  if (isScalar(node)) return sourceOf(node) === '' ? 'nothing' : { text: sourceOf(node) };
  return 'other';
}

/** A scalar as its author wrote it, without the quotes: `0900` stays `0900`. */
export function sourceOf(scalar: Scalar): string {
  return scalar.type === 'PLAIN' || typeof scalar.value !== 'string' ? (scalar.source ?? '') : scalar.value;
}

export type NodePair = Pair<Node, Node | null>;

/** Returns a mapping's pairs, or an empty list for any other node. */
export function pairsOf(node: Node): readonly NodePair[] {
  return isMap(node) ? (node.items as NodePair[]) : [];
}

/** Detects a key without a colon inside braces. It is usually the rest of an unquoted text that contains a comma. */
export function isRestOfText(pair: NodePair, mapping: Node): boolean {
  return pair.value === null && isMap(mapping) && mapping.flow === true && mapping.items[0] !== pair;
}

/** The value of a pair. If there is none, as in `? key`, an empty scalar just after the key. */
export function valueNode(pair: NodePair): Node {
  if (pair.value) return pair.value;
  const { end } = spanOf(pair.key);
  const empty = new Scalar(null);
  empty.source = '';
  empty.range = [end, end, end];
  return empty;
}
