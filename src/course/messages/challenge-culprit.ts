// What the terminal and the page say about the faulty line of a losing solution.

import type { LocalText } from '../../common/model/text.ts';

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

export interface PartLine {
  readonly part: string;
  readonly line: number;
}

export type LineResult = 'finds' | 'finds-nothing' | 'writes' | 'writes-nothing' | 'waits' | 'rejected' | 'fails';

/** How a culprit bears on an explanation that names other lines. */
export interface CulpritLink {
  /** The first statement of the failing run whose result changes with the edit. */
  readonly change: (PartLine & { readonly result: LineResult; readonly newResult: LineResult }) | null;
}

/** What the search after a loss has found. */
export type LossAdvice =
  | { readonly kind: 'culprit'; readonly culprit: Culprit; readonly link: CulpritLink | null }
  /** `missing` names one thing that the author's solution does, and this one does not. */
  | { readonly kind: 'no-line'; readonly missing: LocalText | null };

/** Whether the reader can see the numbers of a part's lines. A solution file may lack a part. */
export type Numbering = (part: string) => boolean;

/** The lines that an editor marks besides the culprit: those that the advice names, or else those of the explanation. */
export function listLinkedLines(advice: LossAdvice | null, explained: readonly PartLine[]): readonly PartLine[] {
  if (advice?.kind !== 'culprit') return explained;
  if (!advice.link) return [];
  return advice.link.change ? [advice.link.change] : explained;
}

export function listCulpritLines({ part, line, lastLine }: Culprit): PartLine[] {
  return Array.from({ length: lastLine - line + 1 }, (_, index) => ({ part, line: line + index }));
}

export function isGap({ edit }: Culprit): boolean {
  return edit === 'add-before' || edit === 'add-after';
}

function describePart(part: string): LocalText {
  const owner = part.slice(part.indexOf(':') + 1);
  return part.startsWith('schema:')
    ? { en: `in the tables of ${owner}`, ru: `в таблицах ${owner}` }
    : { en: `in the code of ${owner}`, ru: `в коде ${owner}` };
}

/** Returns a sentence without its final punctuation. Without `isNumbered`, the caller must quote the line below it. */
export function describeCulprit({ part, edit, line, lastLine }: Culprit, isNumbered = true): LocalText {
  const where = describePart(part);
  const numbered =
    line === lastLine
      ? { en: `line ${line}`, ru: `строку ${line}` }
      : { en: `lines ${line}–${lastLine}`, ru: `строки ${line}–${lastLine}` };
  const lines = isNumbered ? numbered : { en: 'this line', ru: 'эту строку' };
  const added = { en: 'Adding a line here', ru: 'добавить здесь строку' };
  const action = {
    change: { en: `Changing ${lines.en}`, ru: `изменить ${lines.ru}` },
    move: { en: `Moving ${lines.en}`, ru: `перенести ${lines.ru}` },
    remove: { en: `Removing ${lines.en}`, ru: `удалить ${lines.ru}` },
    'add-before': isNumbered
      ? { en: `Adding a line before line ${line}`, ru: `добавить строку перед строкой ${line}` }
      : added,
    'add-after': isNumbered
      ? { en: `Adding a line after line ${line}`, ru: `добавить строку после строки ${line}` }
      : added,
  }[edit];
  return {
    en: `${action.en} ${where.en} is enough to win`,
    ru: `Для победы достаточно ${action.ru} ${where.ru}`,
  };
}

const resultTexts: Readonly<Record<LineResult, LocalText>> = {
  finds: { en: 'finds a row', ru: 'находит данные' },
  'finds-nothing': { en: 'finds no row', ru: 'ничего не находит' },
  writes: { en: 'writes a row', ru: 'записывает данные' },
  'writes-nothing': { en: 'writes nothing', ru: 'ничего не записывает' },
  waits: { en: 'waits for a lock', ru: 'ждёт блокировку' },
  rejected: { en: 'is rejected as a duplicate', ru: 'отклоняется как дубль' },
  fails: { en: 'fails', ru: 'завершается ошибкой' },
};

/** The student never sees the winning edit, so the sentence names only its part. */
export function describeLink({ change }: CulpritLink, culprit: Culprit, numbering: Numbering = () => true): LocalText {
  const fixed = describePart(culprit.part);
  if (!change)
    return {
      en: `The explanation says where the failure shows. The right fix ${fixed.en} prevents it, and the lines that it names can stay as they are.`,
      ru: `В объяснении сказано, где ошибка проявилась. Верная правка ${fixed.ru} её предотвратит, а названные там строки можно не менять.`,
    };
  const { part, line, result, newResult } = change;
  const where = describePart(part);
  const place = numbering(part)
    ? { en: `line ${line}`, ru: `запрос в строке ${line}` }
    : { en: 'a statement', ru: 'запрос' };
  return {
    en: `In the failing run, ${place.en} ${where.en} ${resultTexts[result].en}. Once you make the right fix ${fixed.en}, it ${resultTexts[newResult].en} there.`,
    ru: `В проигранном прогоне ${place.ru} ${where.ru} ${resultTexts[result].ru}, а после верной правки ${fixed.ru} — ${resultTexts[newResult].ru}.`,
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
  hintKey: (number: number, total: number): LocalText => ({
    en: `Press h for a hint (${number} of ${total}).`,
    ru: `Нажмите h, чтобы получить подсказку (${number} из ${total}).`,
  }),
  starterLines: (process: string): LocalText => ({
    en: `These are lines of the starter code of ${process}, which is not in your file.`,
    ru: `Это строки исходного кода ${process}: в вашем файле его нет.`,
  }),
  watchRun: {
    en: 'To see this run with its tables after each step:',
    ru: 'Чтобы посмотреть этот прогон с таблицами после каждого шага:',
  },
  saveAndWatchRun: {
    en: 'To see the tables after each step, save the solution to a file, and run:',
    ru: 'Чтобы увидеть таблицы после каждого шага, сохраните решение в файл и выполните:',
  },
} as const;
