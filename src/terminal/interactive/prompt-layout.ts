// Inquirer breaks a long line at the last column, even inside a word, so its texts are wrapped in advance.

import { stripVTControlCharacters } from 'node:util';
import { widthOf, wrapValue } from '../../common/text/layout.ts';

/** The cursor or check mark before a question or a choice, with its space. */
const margin = '  ';

/** Wraps a question, a choice or a description. Colored text stays as it is; its caller must fit it. */
export function wrapPromptText(text: string, columns: number): string {
  if (stripVTControlCharacters(text) !== text) return text;
  return wrapValue(text, columns - margin.length).join(`\n${margin}`);
}

/** Lays out what follows `text`, such as the echo of an answer: on the same line if it fits, or else below. */
export function wrapSuffix(text: string, suffix: string, columns: number): string {
  const lastLine = (margin + wrapPromptText(text, columns)).split('\n').at(-1);
  if (widthOf(stripVTControlCharacters(`${lastLine} ${suffix}`)) <= columns) return suffix;
  return `\n${margin}${wrapPromptText(suffix, columns)}`;
}
