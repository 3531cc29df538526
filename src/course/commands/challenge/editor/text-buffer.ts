import { limits } from '../../../../common/base/limits.ts';
import { splitGraphemes } from '../../../../common/text/layout.ts';

/** A text and its cursor. `row` and `column` are 0-based, and `column` counts UTF-16 code units. */
export interface TextState {
  readonly lines: readonly string[];
  readonly row: number;
  readonly column: number;
}

type Direction = -1 | 1;

const indentationOf = (line: string) => line.slice(0, line.length - line.trimStart().length);

/** The text of the full-screen editor, and its editing commands. */
export class TextBuffer {
  /** Changes only the indentation. */
  private readonly reindent: (lines: readonly string[]) => readonly string[];
  state: TextState;
  readonly #history: TextState[] = [];
  #cutLines: string[] = [];
  /** The state after the last cut. Consecutive cuts collect their lines. */
  #afterCut: TextState | null = null;
  /** The state after the last vertical move, and the column at which consecutive ones began. */
  #afterRowMove: { readonly state: TextState; readonly column: number } | null = null;
  #afterRejectedEdit: TextState | null = null;

  constructor(lines: readonly string[], row: number, reindent: (lines: readonly string[]) => readonly string[]) {
    this.reindent = reindent;
    // The empty last line lets the student type or paste below the text.
    this.state = { lines: [...lines, ''], row: 0, column: 0 };
    this.moveTo(row, indentationOf(lines[row] ?? '').length);
  }

  get text(): string {
    return this.reindent(this.state.lines).join('\n').trimEnd();
  }

  /** Whether the last command inserted nothing, because the text would be too long. */
  get isRefused(): boolean {
    return this.state === this.#afterRejectedEdit;
  }

  get #line(): string {
    return this.state.lines[this.state.row] ?? '';
  }

  /** Keeps the cursor inside the text, and between graphemes. */
  moveTo(wantedRow: number, wantedColumn: number): void {
    const { lines } = this.state;
    const row = Math.max(0, Math.min(wantedRow, lines.length - 1));
    let column = 0;
    for (const { length } of splitGraphemes(lines[row] ?? '')) {
      if (column + length > wantedColumn) break;
      column += length;
    }
    this.state = { lines, row, column };
  }

  /** Returns to the same column after a shorter line. */
  moveByRow(direction: Direction): void {
    const { column } = this.#afterRowMove?.state === this.state ? this.#afterRowMove : this.state;
    this.moveTo(this.state.row + direction, column);
    this.#afterRowMove = { state: this.state, column };
  }

  moveByCharacter(direction: Direction): void {
    const { lines, row, column } = this.state;
    const [next = ''] = splitGraphemes(this.#line.slice(column));
    if (direction < 0 && column > 0) this.moveTo(row, column - 1);
    else if (direction > 0 && next !== '') this.moveTo(row, column + next.length);
    else if (lines[row + direction] !== undefined) this.moveTo(row + direction, direction < 0 ? Infinity : 0);
  }

  moveByWord(direction: Direction): void {
    const { row, column } = this.state;
    const words = [...this.#line.matchAll(/\S+/g)];
    const target =
      direction < 0
        ? words.findLast(({ index }) => index < column)?.index
        : words.map((word) => word.index + word[0].length).find((end) => end > column);
    if (target === undefined) this.moveByCharacter(direction);
    else this.moveTo(row, target);
  }

  /** Inserts nothing if the grader would reject the result as too long, or if it has too many lines. */
  insert(text: string): void {
    const before = this.state;
    const lineCount = before.lines.length + text.split('\n').length - 1;
    // Indenting a huge paste would be slow. The empty last line does not count.
    if (text.trim().length <= limits.partCharacters && lineCount <= limits.editorLines + 1) {
      this.#splice(text);
      if (this.text.trim().length <= limits.partCharacters) return;
      this.undo();
    }
    this.#afterRejectedEdit = before;
  }

  #splice(text: string): void {
    const { lines, row, column } = this.state;
    const rest = this.#line.slice(column);
    const inserted = (this.#line.slice(0, column) + text).split('\n');
    const beforeCursor = inserted.pop() ?? '';
    this.#change({
      lines: [...lines.slice(0, row), ...inserted, beforeCursor + rest, ...lines.slice(row + 1)],
      row: row + inserted.length,
      column: beforeCursor.length,
    });
    if (inserted.length > 0) this.#indent();
  }

  /** Deletes the text that the cursor passes during `move`. */
  deleteOver(move: () => void): void {
    const before = this.state;
    move();
    const after = this.state;
    const distance = after.row - before.row || after.column - before.column;
    if (distance === 0) return;
    const [start, end] = distance > 0 ? [before, after] : [after, before];
    const { lines } = before;
    const joined = (lines[start.row] ?? '').slice(0, start.column) + (lines[end.row] ?? '').slice(end.column);
    this.state = before;
    this.#change({ ...start, lines: lines.toSpliced(start.row, end.row - start.row + 1, joined) });
  }

  moveLine(direction: Direction): void {
    const { lines, row, column } = this.state;
    const other = lines[row + direction];
    if (other === undefined) return;
    this.#change({ lines: lines.with(row, other).with(row + direction, this.#line), row: row + direction, column });
    this.#indent();
  }

  cutLine(): void {
    const { lines, row } = this.state;
    if (this.state !== this.#afterCut) this.#cutLines = [];
    const isLast = row === lines.length - 1;
    if (isLast && this.#line === '') return;
    this.#cutLines.push(this.#line);
    this.#change({ lines: isLast ? lines.with(row, '') : lines.toSpliced(row, 1), row, column: 0 });
    this.#afterCut = this.state;
  }

  /** Inserts the cut lines above the cursor. */
  pasteLines(): void {
    if (this.#cutLines.length === 0) return;
    this.moveTo(this.state.row, 0);
    this.insert(`${this.#cutLines.join('\n')}\n`);
  }

  undo(): void {
    this.state = this.#history.pop() ?? this.state;
  }

  #change(state: TextState): void {
    this.#history.push(this.state);
    this.#afterRejectedEdit = null;
    this.state = state;
  }

  #indent(): void {
    const { row, column } = this.state;
    const lines = this.reindent(this.state.lines);
    const addedColumns = (lines[row] ?? '').length - this.#line.length;
    this.state = { lines, row, column: Math.max(0, column + addedColumns) };
  }
}
