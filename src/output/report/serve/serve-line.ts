import type { Paint } from '../../../common/text/paint.js';
import { visible } from '../../../common/text/visible.js';

export type Tone = 'plain' | keyof Paint;

/** One line of `serve`. */
export interface ServeLine {
  /** The time of day, and the sign that says what kind of line it is. Absent in the opening and closing lines. */
  readonly stamp?: { readonly time: string; readonly sign: string };
  /** May quote clients, so only {@link paintedLine} may print it. */
  readonly text: string;
  readonly tone: Tone;
}

const longestLine = 2000;

/** Escapes and colours a line. `wrap` splits it into rows that follow `indent` columns. */
export function paintedLine(
  { stamp, text, tone }: ServeLine,
  paint: Paint,
  wrap: (text: string, indent: number) => string[],
): string[] {
  const colour = tone === 'plain' ? (row: string) => row : paint[tone];
  const shown = visible(text.length > longestLine ? `${text.slice(0, longestLine)}…` : text);
  if (!stamp) return wrap(shown, 0).map(colour);
  const { time, sign } = stamp;
  return wrap(shown, time.length + 3).map((row, index) =>
    index === 0 ? `${paint.quiet(time)} ${colour(`${sign} ${row}`)}` : ' '.repeat(time.length + 1) + colour(`  ${row}`),
  );
}

/** A line without its time. */
export type Told = readonly [sign: string, text: string, tone: Tone];
