import { withCorrection } from '../../../../common/model/correction.ts';
import type { LocalText } from '../../../../common/model/text.ts';

/** A likely mistake in one line. It is plain data, so that a worker can send it to the page. */
export interface CodeHint {
  /** 1-based, like `column`. */
  readonly line: number;
  readonly column: number;
  /** The text to underline. */
  readonly word: string;
  readonly cause: LocalText;
  /** The whole line without its indentation; null if the fix is not obvious. */
  readonly correctedLine: string | null;
  /** Whether the line is only suspicious, so that it does not explain a syntax error. */
  readonly mayRun: boolean;
}

export type HintPlace = Pick<CodeHint, 'line' | 'column' | 'word'>;

/** The cause and the corrected line, for a report that has one line for both. */
export function describeHint({ line, cause, correctedLine }: CodeHint): LocalText {
  if (correctedLine === null) return cause;
  const correction = { line, lastLine: line, text: correctedLine, isExample: false };
  return { en: withCorrection(cause.en, correction, 'en'), ru: withCorrection(cause.ru, correction, 'ru') };
}

/** Finds the word in the line as it was typed, where typographic characters may have shifted it. */
export function locateHint({ column, word }: Omit<HintPlace, 'line'>, line: string): { start: number; end: number } {
  const found = line.indexOf(word, column - 1);
  const start = Math.min(found < 0 ? column - 1 : found, line.length);
  return { start, end: Math.min(start + word.length, line.length) };
}
