import type { Palette } from '../../common/text/paint.ts';
import { escapeControlChars } from '../../common/text/visible.ts';

export type Tone = 'plain' | keyof Palette;

/** One line of `serve` output. */
export interface ServeLine {
  /** The time of day, and a symbol for the kind of line. Absent from startup and shutdown lines. */
  readonly stamp?: { readonly time: string; readonly sign: string };
  /** May contain untrusted client input, so print it only through {@link renderServeLine}. */
  readonly text: string;
  readonly tone: Tone;
  /** What `--format json` prints instead. By default, the text becomes a `log` object. */
  json?(): readonly JsonEvent[];
}

export interface JsonEvent {
  readonly type: string;
  readonly [key: string]: unknown;
}

const maxLineLength = 2000;

/** Escapes and colors a line. `wrap` splits it into rows that start after `indent` columns. */
export function renderServeLine(
  { stamp, text, tone }: ServeLine,
  paint: Palette,
  wrap: (text: string, indent: number) => string[],
): string[] {
  const color = tone === 'plain' ? (row: string) => row : paint[tone];
  const shown = escapeControlChars(text.length > maxLineLength ? `${text.slice(0, maxLineLength)}…` : text);
  if (!stamp) return wrap(shown, 0).map(color);
  const { time, sign } = stamp;
  const signWidth = ' ✓ '.length;
  return wrap(shown, time.length + signWidth).map((row, index) =>
    index === 0 ? `${paint.quiet(time)} ${color(`${sign} ${row}`)}` : ' '.repeat(time.length + 1) + color(`  ${row}`),
  );
}

/** A log line without its timestamp. */
export type LogEntry = readonly [sign: string, text: string, tone: Tone];
