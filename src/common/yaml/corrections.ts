// Tries the edits that errors propose on a copy of the file. That confirms each corrected line, removes the errors that
// only followed from a corrected one, and finds those that it hid.

import { LineCounter } from 'yaml';
import { type Diagnostic, type Edit, isWarning, type Span } from '../model/diagnostic.ts';

/** The result of loading a text. The spans of the diagnostics refer to `text`. */
export interface Attempt {
  readonly text: string;
  readonly diagnostics: readonly Diagnostic[];
}

const maxRounds = 8;
/** Each round loads the whole file, so a large one gets fewer. */
const largeFile = { characters: 100_000, maxRounds: 2 };
const maxLineLength = 1000;

/** The errors that led to the edits of a line, at their original positions. */
interface EditedLine {
  readonly errors: readonly Diagnostic[];
  readonly lastLine: number;
  readonly isExample: boolean;
}

/** Returns the diagnostics of the first text, with corrections. `load` gets texts that have the same number of lines. */
export function correctErrors(first: Attempt, load: (text: string) => Attempt): readonly Diagnostic[] {
  const corrected = tryEdits(first, load);
  if (!corrected.some(({ edit }) => edit?.isGuess)) return corrected;
  // A guessed key may invalidate lines that are correct as the author wrote them.
  const lines = new Lines(first.text);
  const lineOf = ({ span }: Diagnostic) => lines.indexAt(span.start);
  const invalidLines = new Set(tryEdits(withoutGuesses(first), (text) => withoutGuesses(load(text))).map(lineOf));
  return corrected.filter((diagnostic) => isWarning(diagnostic.code) || invalidLines.has(lineOf(diagnostic)));
}

function withoutGuesses({ text, diagnostics }: Attempt): Attempt {
  return {
    text,
    diagnostics: diagnostics.map((error) => (error.edit?.isGuess ? { ...error, edit: undefined } : error)),
  };
}

function tryEdits(first: Attempt, load: (text: string) => Attempt): readonly Diagnostic[] {
  const draft = new Draft(first.text);
  const rounds = first.text.length > largeFile.characters ? largeFile.maxRounds : maxRounds;
  let current = first;
  for (let round = 0; round < rounds && draft.revise(current); round++) current = load(draft.text);
  // An edit may break the YAML of another line, such as with a duplicate key.
  if (current === first || (hasSyntaxError(current) && !hasSyntaxError(first))) return first.diagnostics;
  return draft.listDiagnostics(current);
}

function hasSyntaxError({ diagnostics }: Attempt): boolean {
  return diagnostics.some(({ code }) => code === 'yaml-syntax');
}

/** The copy of the file. Lines are counted from 0. */
class Draft {
  readonly #original: Lines;
  readonly #lines: string[];
  readonly #edited = new Map<number, EditedLine>();
  readonly #restored = new Set<number>();

  constructor(text: string) {
    this.#original = new Lines(text);
    this.#lines = [...this.#original.texts];
  }

  get text(): string {
    return this.#lines.join('\n');
  }

  /** Applies the new edits, and undoes those that did not help. Returns whether the text changed. */
  revise({ text, diagnostics }: Attempt): boolean {
    const lines = new Lines(text);
    const touched = new Set<number>();
    const errors = diagnostics.filter(({ code }) => !isWarning(code));
    for (const error of errors) {
      const line = lines.indexAt(error.span.start);
      const edited = this.#edited.get(line);
      if (!edited || error.edit || this.#isSeparateMistake(error, lines)) continue;
      for (let index = line; index <= edited.lastLine; index++) this.#lines[index] = this.#original.texts[index] ?? '';
      this.#edited.delete(line);
      this.#restored.add(line);
      touched.add(line);
    }
    // Going backwards keeps the positions of the remaining edits valid, and prefers an edit to those inside it.
    let limit = text.length;
    for (const error of errors.toSorted(
      (one, other) => (other.edit?.span.end ?? 0) - (one.edit?.span.end ?? 0) || one.span.start - other.span.start,
    )) {
      const edit = error.edit && joinWithKey(error.edit, lines);
      if (!edit || edit.span.end > limit) continue;
      const line = lines.indexAt(edit.span.start);
      if (this.#restored.has(line) || line >= this.#lines.length) continue;
      const isFirstRound = !this.#edited.has(line) || (touched.has(line) && this.#isAsWritten(line, lines));
      this.#apply(edit, isFirstRound ? [this.#relocate(error, lines)] : [], lines);
      limit = edit.span.start;
      touched.add(line);
    }
    return touched.size > 0;
  }

  /** An unknown name that the author wrote is a second mistake. Any other error shows that the edit was a wrong guess. */
  #isSeparateMistake({ code, span }: Diagnostic, lines: Lines): boolean {
    const source = this.#sourceOf(lines.indexAt(span.start));
    return (
      (code === 'unknown-key' || code === 'unknown-name') && source.includes(lines.text.slice(span.start, span.end))
    );
  }

  /** The original lines that a line of the copy replaces. */
  #sourceOf(line: number): string {
    return this.#original.texts.slice(line, (this.#edited.get(line)?.lastLine ?? line) + 1).join('\n');
  }

  #isAsWritten(line: number, lines: Lines): boolean {
    return lines.texts[line] === this.#original.texts[line];
  }

  /** An edit of several lines becomes one line, and leaves the others empty. */
  #apply({ span, text, isExample = false }: Edit, errors: readonly Diagnostic[], lines: Lines): void {
    const line = lines.indexAt(span.start);
    const lastLine = lines.indexAt(span.end);
    const before = this.#lines[line]?.slice(0, span.start - lines.startOf(line));
    const after = this.#lines[lastLine]?.slice(span.end - lines.startOf(lastLine));
    this.#lines.fill('', line, lastLine + 1);
    this.#lines[line] = `${before}${text}${after}`;
    const earlier = this.#edited.get(line);
    this.#edited.set(line, {
      errors: [...errors, ...(earlier?.errors ?? [])],
      lastLine: Math.max(lastLine, earlier?.lastLine ?? line),
      isExample: isExample || earlier?.isExample === true,
    });
  }

  /** Moves a diagnostic of the copy to the original. On an edited line, it searches for the underlined text. */
  #relocate(diagnostic: Diagnostic, lines: Lines): Diagnostic {
    const original = this.#original;
    const { start, end } = diagnostic.span;
    const line = lines.indexAt(start);
    const lineStart = original.startOf(line);
    if (this.#isAsWritten(line, lines)) {
      const shift = lineStart - lines.startOf(line);
      return { ...diagnostic, span: { start: start + shift, end: Math.min(end + shift, original.text.length) } };
    }
    const source = this.#sourceOf(line);
    const index = source.indexOf(lines.text.slice(start, end));
    const found: Span = { start: lineStart + index, end: lineStart + index + end - start };
    const wholeLine: Span = { start: lineStart + source.search(/\S/), end: lineStart + source.trimEnd().length };
    return { ...diagnostic, span: index < 0 ? wholeLine : found };
  }

  listDiagnostics({ text, diagnostics }: Attempt): Diagnostic[] {
    const lines = new Lines(text);
    const invalidLines = new Set<number>();
    const remaining = diagnostics.filter((diagnostic) => {
      const line = lines.indexAt(diagnostic.span.start);
      if (!isWarning(diagnostic.code)) invalidLines.add(line);
      // A file that only the copy includes has no place in the original.
      return line < this.#lines.length && (!this.#edited.has(line) || this.#isSeparateMistake(diagnostic, lines));
    });
    const corrected = [...this.#edited].flatMap(([line, { errors, lastLine, isExample }]) => {
      const text = this.#lines[line] ?? '';
      if (invalidLines.has(line) || text.length > maxLineLength) return errors;
      const correction = { line: line + 1, lastLine: lastLine + 1, text, isExample };
      return errors.map((error) => ({ ...error, correction }));
    });
    return [...corrected, ...remaining.map((diagnostic) => this.#relocate(diagnostic, lines))];
  }
}

/** Trims a block's trailing line break, and moves a new value in brackets up to the line of its key. */
function joinWithKey(edit: Edit, { text }: Lines): Edit {
  const end = edit.span.start + text.slice(edit.span.start, edit.span.end).trimEnd().length;
  let start = edit.span.start;
  while (/\s/.test(text.charAt(start - 1))) start--;
  const isValue = text[start - 1] === ':' && /^[[{]/.test(edit.text);
  return isValue ? { ...edit, span: { start, end }, text: ` ${edit.text}` } : { ...edit, span: { ...edit.span, end } };
}

class Lines {
  readonly text: string;
  readonly texts: readonly string[];
  readonly #counter = new LineCounter();

  constructor(text: string) {
    this.text = text;
    this.texts = text.split('\n');
    let start = 0;
    for (const line of this.texts) {
      this.#counter.addNewLine(start);
      start += line.length + 1;
    }
  }

  indexAt(offset: number): number {
    return this.#counter.linePos(offset).line - 1;
  }

  startOf(index: number): number {
    return this.#counter.lineStarts[index] ?? this.text.length;
  }
}
