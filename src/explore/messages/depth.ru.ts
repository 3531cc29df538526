import type { depth as english } from './depth.en.ts';

export const depth = {
  limited: (limit) =>
    limit === 1
      ? 'Перебор ограничен глубиной 1: один сбой или одно отклонение от обычного порядка.'
      : `Перебор ограничен глубиной ${limit}: сбоев и отклонений от обычного порядка не больше ${limit}.`,
  finished: (reached) => (reached === 0 ? 'Глубина 1 не пройдена.' : `Глубина ${reached} пройдена.`),
  outOfBudget: (conditions, reached) => `Лимит для ${conditions} кончился после глубины ${reached}.`,
  tooShallow: 'Вердикта нет: лимит кончился раньше, чем были проверены все одиночные сбои.',
  held: (reached) => `выдержано до глубины ${reached}`,
  afterFailure: 'Из-за нарушения условия проверены только до глубины 1.',
  soFar: 'Результаты глубины 1. Перебор идёт глубже; Ctrl-C выведет отчёт.',
  progress: (text, current) => `${text}; глубина ${current}`,
} satisfies typeof english;
