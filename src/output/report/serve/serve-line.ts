import type { Paint } from '../../../common/text/paint.js';
import { visible } from '../../../common/text/visible.js';

export type Tone = 'plain' | keyof Paint;

/** One line of `serve` output. */
export interface ServeLine {
  /** The time of day, and a symbol for the kind of line. Absent from startup and shutdown lines. */
  readonly stamp?: { readonly time: string; readonly sign: string };
  /** May contain untrusted client input, so print it only through {@link renderServeLine}. */
  readonly text: string;
  readonly tone: Tone;
}

const longestLine = 2000;

/** Escapes and colors a line. `wrap` splits it into rows that start after `indent` columns. */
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

/** A log line without its timestamp. */
export type Told = readonly [sign: string, text: string, tone: Tone];
