// Messages for schedule challenges, shared by the terminal and the page.

import type { RowChange } from '../../common/model/sql.ts';
import type { ProcessPosition } from '../../simulator/picture/schedule-board.ts';

const en = {
  question: 'Whose line runs next?',
  runLine: (line: number) => `run line ${line}`,
  waitsFor: (holders: string) => `waits for ${holders}`,
  finished: 'finished',
  next: 'next',
  blocked: 'waits',
  cannotRun: ({ name, waitsFor }: ProcessPosition) =>
    waitsFor.length > 0
      ? `${name} waits for a lock that ${waitsFor.join(', ')} holds.`
      : `${name} has already finished.`,
  atTurn: (turn: number, problem: string) => `turn ${turn} is impossible: ${problem}`,
  tooLong: (max: number) => `a schedule may have at most ${max} turns`,
  uncommitted: (change: RowChange['kind'], owner: string) => `uncommitted ${change.toUpperCase()} by ${owner}`,
  noRows: 'no rows',
  more: 'More: goal, start again, files, quit',
  won: 'Goal reached without a single fault.',
  lost: 'Not yet. No more lines can run, and this order missed the goal.',
  open: 'Not yet. The schedule ends before the goal is reached.',
  solution: 'Run one line at a time, in this order:',
};

const ru: typeof en = {
  question: 'Чью строку выполнить?',
  runLine: (line) => `выполнить строку ${line}`,
  waitsFor: (holders) => `ждёт ${holders}`,
  finished: 'закончил',
  next: 'дальше',
  blocked: 'ждёт',
  cannotRun: ({ name, waitsFor }) =>
    waitsFor.length > 0
      ? `${name} ждёт блокировку, которую держит ${waitsFor.join(', ')}.`
      : `${name} уже закончил работу.`,
  atTurn: (turn, problem) => `ход ${turn} невозможен: ${problem}`,
  tooLong: (max) => `ходов может быть не больше ${max}`,
  uncommitted: (change, owner) => `${change.toUpperCase()} от ${owner}, не закоммичен`,
  noRows: 'нет строк',
  more: 'Ещё: цель, начать заново, файлы, выход',
  won: 'Цель достигнута без единого сбоя.',
  lost: 'Пока нет. Выполнять больше нечего, а такой порядок к цели не привёл.',
  open: 'Пока нет. Ходы закончились раньше, чем достигнута цель.',
  solution: 'Выполняйте по одной строке в таком порядке:',
};

export const scheduleWordings = { en, ru };

export function describeNextTurn({ line, waitsFor }: ProcessPosition, words: typeof en): string {
  if (line === null) return words.finished;
  return waitsFor.length > 0 ? words.waitsFor(waitsFor.join(', ')) : words.runLine(line);
}
