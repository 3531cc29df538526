// What the terminal and the page say about the faulty line of a losing solution.

import type { LocalText } from '../../common/model/text.js';

/** A place where one edit makes a losing solution win. It is plain data, and has none of the author's text. */
export interface Culprit {
  readonly part: string;
  readonly edit: 'change' | 'move' | 'remove' | 'add-before' | 'add-after';
  /** 1-based within the part. For a missing line, it is the line next to the gap. */
  readonly line: number;
  /** Greater than `line` if the edit touches several lines of one statement. */
  readonly lastLine: number;
  /** The words that the edit replaces, and their 1-based column. */
  readonly clause: { readonly column: number; readonly word: string } | null;
  /** A hint's correction, if that is the edit. */
  readonly correctedLine: string | null;
}

export function listCulpritLines({ part, line, lastLine }: Culprit): { part: string; line: number }[] {
  return Array.from({ length: lastLine - line + 1 }, (_, index) => ({ part, line: line + index }));
}

export function isGap({ edit }: Culprit): boolean {
  return edit === 'add-before' || edit === 'add-after';
}

/** Returns a sentence without its final punctuation. */
export function describeCulprit({ part, edit, line, lastLine }: Culprit): LocalText {
  const owner = part.slice(part.indexOf(':') + 1);
  const where = part.startsWith('schema:')
    ? { en: `in the tables of ${owner}`, ru: `в таблицах ${owner}` }
    : { en: `in the code of ${owner}`, ru: `в коде ${owner}` };
  const lines =
    line === lastLine
      ? { en: `line ${line}`, ru: `строку ${line}` }
      : { en: `lines ${line}–${lastLine}`, ru: `строки ${line}–${lastLine}` };
  const action = {
    change: { en: `Changing ${lines.en}`, ru: `изменить ${lines.ru}` },
    move: { en: `Moving ${lines.en}`, ru: `перенести ${lines.ru}` },
    remove: { en: `Removing ${lines.en}`, ru: `удалить ${lines.ru}` },
    'add-before': { en: `Adding a line before line ${line}`, ru: `добавить строку перед строкой ${line}` },
    'add-after': { en: `Adding a line after line ${line}`, ru: `добавить строку после строки ${line}` },
  }[edit];
  return {
    en: `${action.en} ${where.en} is enough to win`,
    ru: `Для победы достаточно ${action.ru} ${where.ru}`,
  };
}

export const culpritTexts = {
  searching: {
    en: 'Looking for the faulty line. You do not have to wait.',
    ru: 'Ищем строку с ошибкой. Ждать не обязательно.',
  },
  progress: (candidateCount: number): LocalText => ({
    en: `looking for the faulty line: edit ${candidateCount}`,
    ru: `ищем строку с ошибкой: правка ${candidateCount}`,
  }),
  notFound: {
    en: 'No single faulty line was found. The fix may take several lines.',
    ru: 'Одну строку с ошибкой найти не удалось. Возможно, нужно исправить несколько.',
  },
  watchRun: {
    en: 'To see this run with its tables after each step:',
    ru: 'Чтобы посмотреть этот прогон с таблицами после каждого шага:',
  },
  saveAndWatchRun: {
    en: 'To see the tables after each step, save the solution to a file, and run:',
    ru: 'Чтобы увидеть таблицы после каждого шага, сохраните решение в файл и выполните:',
  },
} as const;
