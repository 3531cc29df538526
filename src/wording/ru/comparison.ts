import type * as en from '../en/comparison.js';

export const comparison = {
  firstDifference: 'первое различие',
  noDifference: 'Оба варианта делают на каждом шаге одно и то же.',
  sameFinalState: 'Итоговое состояние одинаковое.',
  finalState: 'итоговое состояние',
  notInVariant: 'не выполняется',
  notReached: 'не дошёл',
  furtherRows: (count) => `... ещё ${count}`,
  noInvariants: 'Инварианты здесь не проверяются.',
  violatesNothing: (variant) => `${variant} не нарушает инварианты.`,
  violates: (variant, invariants) => `${variant} нарушает ${invariants}.`,
  inconclusive: (variant) =>
    `${variant}: пропущен шаг, не сработал сбой или не выполнилась проверка; подробности покажет run.`,
} satisfies typeof en.comparison;
