// Layout helpers shared by the sections of `list`.

import { type Language, toOneLine } from '../../common/model/text.ts';
import { padEnd, wrapHanging, wrapParagraph } from '../../common/text/layout.ts';
import { type ColorLevel, createPalette } from '../../common/text/paint.ts';
import type { CatalogEntry } from '../../simulator/catalog/course.ts';

export interface ListOptions {
  readonly language: Language;
  readonly columns: number;
  readonly color: ColorLevel;
  /** The ids of the lessons to mark as read. */
  readonly done: readonly string[];
  /** The ids of the challenges to mark as solved. */
  readonly wins?: readonly string[] | undefined;
  readonly isLong?: boolean | undefined;
  /** Turns arguments into a command for this course. */
  toCommand(args: string): string;
  /** The command with which the user started inbox-sim. Used as the prefix of homework commands. */
  readonly launcher: string;
}

/** A label, and the arguments of the command that it names. */
export interface Hint {
  readonly label: string;
  readonly args: string;
}

export function lessonLines({ id, title, teaches }: CatalogEntry, options: ListOptions, note = ''): string[] {
  const { language, columns, done, isLong } = options;
  const [first = '', ...rest] = wrapHanging(`${id} · ${toOneLine(title[language])}${note}`, 3, columns);
  const lines = [done.includes(id) ? ` ✓${first.slice(2)}` : first, ...rest];
  return isLong ? ['', ...lines, ...wrapParagraph(toOneLine(teaches[language]), 5, columns)] : lines;
}

/** A lesson is suggested with its quiz, which a plain `run` would answer for the student. */
export function runArguments({ id, questions }: CatalogEntry): string {
  return questions.length > 0 ? `run ${id} --predict` : `run ${id}`;
}

export function hintLines(hints: readonly Hint[], { color, toCommand }: ListOptions): string[] {
  const width = Math.max(0, ...hints.map(({ label }) => label.length));
  return hints.map(({ label, args }) => `${padEnd(label, width)} ${createPalette(color).code(toCommand(args))}`);
}

/** Returns the first layout that fits, dropping blank lines if necessary. Falls back to the last layout. */
export function firstThatFits(layouts: readonly (readonly string[])[], rows: number): string {
  const candidates = layouts.flatMap((lines) => [lines, lines.filter((line) => line !== '')]);
  return toText(candidates.find((lines) => lines.length <= rows) ?? candidates.at(-1) ?? []);
}

export function toText(lines: readonly string[]): string {
  return `${lines.join('\n')}\n`;
}
