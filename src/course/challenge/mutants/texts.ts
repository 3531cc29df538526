import type { LocalText } from '../../../common/model/text.ts';
import type { MutantTotals } from '../../../simulator/report/reporters/result.ts';

export const mutantTexts = {
  progress: (name: string, graded: number, planned: number, won: number): LocalText => ({
    en: `${name}: ${graded} of ${planned} mutants graded, ${won} won`,
    ru: `${name}: проверено мутантов: ${graded} из ${planned}, засчитано: ${won}`,
  }),
  wins: (path: string): LocalText => ({
    en: `This mutant of ${path} still wins:`,
    ru: `Этот мутант ${path} засчитан как верное решение:`,
  }),
  undecided: (path: string, why: LocalText): LocalText => ({
    en: `This mutant of ${path} has no verdict. ${why.en}`,
    ru: `У этого мутанта ${path} нет вердикта. ${why.ru}`,
  }),
  adapted: {
    en: 'ON CONFLICT in the code has the same change.',
    ru: 'ON CONFLICT в коде изменён так же.',
  },
  totals: ({ graded, total, budget, won, lost, error, undecided }: MutantTotals): LocalText => ({
    en: `Graded ${graded} of ${total} mutants, likely bugs first (budget: ${budget}): ${won} won, ${lost} lost, ${error} cannot run, ${undecided} undecided.`,
    ru: `Проверено мутантов: ${graded} из ${total}, начиная с вероятных багов (лимит: ${budget}). Засчитано: ${won}, отклонено: ${lost}, не запускается: ${error}, без вердикта: ${undecided}.`,
  }),
  raiseBudget: (total: number): LocalText => ({
    en: `To grade all of them, use --budget ${total}.`,
    ru: `Чтобы проверить всех, укажите --budget ${total}.`,
  }),
  review: {
    en: 'A mutant that wins may be correct. If it is wrong, add an invariant, an input or a condition that exposes it.',
    ru: 'Засчитанный мутант может быть верным решением. Если он неверен, добавьте инвариант, входные данные или условие, которые его отсекут.',
  },
  needsPass: {
    en: 'Mutants are graded only after the challenge passes its test.',
    ru: 'Мутанты проверяются только после того, как задача пройдёт тест.',
  },
  needsChallenge: {
    en: '--mutants needs a fix challenge, and none of these scenarios is one',
    ru: 'для --mutants нужна задача на исправление кода, а среди этих сценариев такой нет',
  },
} as const;
