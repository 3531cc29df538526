import { limits } from '../../common/base/limits.ts';
import { widthOf, wrap } from '../../common/text/layout.ts';
import type { Palette } from '../../common/text/paint.ts';
import { renderServeLine, type ServeLine } from '../../serve/report/serve-line.ts';
import type { LineSink } from './line-feed.ts';

/** One row of the legend. It must be narrower than the terminal. */
export interface LegendRow {
  readonly text: string;
  readonly painted: string;
}

/** Wraps the lines to the terminal's width, and keeps a legend below them. The lines stay in the scrollback. */
export class Screen implements LineSink {
  private readonly stream: NodeJS.WriteStream;
  private readonly paint: Palette;
  /** Terminal writes block Node, and nobody can read faster than this anyway. */
  readonly linesPerSecond = 50;
  #legend: ((columns: number, rows: number) => readonly LegendRow[]) | null = null;
  #drawnLegend: readonly LegendRow[] = [];

  constructor(stream: NodeJS.WriteStream, paint: Palette) {
    this.stream = stream;
    this.paint = paint;
  }

  get backlog(): number {
    return this.stream.writableLength;
  }

  get #columns(): number {
    return this.stream.columns || 80;
  }

  write(lines: readonly ServeLine[]): void {
    const columns = Math.max(limits.minimumColumns, this.#columns);
    const rows = lines.flatMap((line) =>
      renderServeLine(line, this.paint, (text, indent) => wrap(text, columns - indent)),
    );
    const eraseSequence = this.#eraseLegend();
    this.#drawnLegend = this.#legend?.(this.#columns, this.stream.rows || 24) ?? [];
    const allRows = [...rows, ...this.#drawnLegend.map(({ painted }) => painted)];
    if (this.stream.writable) this.stream.write(eraseSequence + allRows.map((row) => `${row}\n`).join(''));
  }

  /** Null removes the legend. */
  setLegend(legend: ((columns: number, rows: number) => readonly LegendRow[]) | null): void {
    this.#legend = legend;
    this.write([]);
  }

  #eraseLegend(): string {
    // If the terminal was made narrower, the rows have wrapped.
    const height = this.#drawnLegend.reduce(
      (sum, { text }) => sum + Math.max(1, Math.ceil(widthOf(text) / this.#columns)),
      0,
    );
    const moveCursorUp = `\r\u001b[${height}A`;
    const eraseBelowCursor = '\u001b[J';
    return height === 0 ? '' : moveCursorUp + eraseBelowCursor;
  }
}
