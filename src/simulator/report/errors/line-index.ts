/** A position as editors count it: 1-based, with columns in UTF-16 code units. */
export interface LineAndColumn {
  readonly line: number;
  readonly column: number;
}

/** Converts offsets in a text to lines and columns. */
export class LineIndex {
  readonly text: string;
  readonly #starts: readonly number[];

  constructor(text: string) {
    this.text = text;
    const starts = [0];
    for (const newline of text.matchAll(/\n/g)) starts.push(newline.index + 1);
    this.#starts = starts;
  }

  at(offset: number): LineAndColumn {
    let low = 0;
    let high = this.#starts.length;
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if ((this.#starts[middle] ?? Infinity) <= offset) low = middle;
      else high = middle;
    }
    return { line: low + 1, column: offset - (this.#starts[low] ?? 0) + 1 };
  }

  /** The text of a 1-based line, without its newline. */
  line(number: number): string {
    const start = this.#starts[number - 1] ?? this.text.length;
    const nextLineStart = this.#starts[number];
    return this.text.slice(start, nextLineStart === undefined ? undefined : nextLineStart - 1);
  }
}
