import type * as en from './comparison.en.ts';

export const comparison = {
  firstDifference: 'Первое различие',
  noDifference: 'Оба варианта делают на каждом шаге одно и то же.',
  sameFinalState: 'Итоговое состояние одинаковое.',
  finalState: 'в конце',
  notInVariant: 'в этом варианте такого шага нет',
  notReached: 'в этом прогоне такого шага нет',
  noInvariants: 'Инварианты здесь не проверяются.',
  writtenForVariant: (variant, left, right) =>
    `Ветка написана для варианта ${variant}: заголовок и имена процессов относятся к нему. Здесь она запущена с вариантами ${left} и ${right}.`,
  notInBranch: 'В этой ветке нет шагов процесса с такими вариантами.',
} satisfies typeof en.comparison;
