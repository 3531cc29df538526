import type { conditions as english } from './conditions.en.ts';

export const conditions = {
  status: {
    held: 'выдержано',
    failed: 'нарушение',
    'not-applicable': 'неприменимо',
    untested: 'не удалось проверить',
    incomplete: 'проверка не закончена',
  },
  shortRow: (status) => `${status}; причину покажет --thorough`,
  bound: (faults) => (faults === 0 ? 'любой порядок операций, без сбоев' : `сбои в любом месте, не больше ${faults}`),
  otherFailure: 'программа падает',
  refused: 'Встроенный PostgreSQL не смог выполнить часть расписаний.',
  undecided: 'Один из инвариантов проверить не удалось.',
  failed: (names) => `Код не выдерживает: ${names}.`,
  inconclusive: 'Вердикта нет: нарушений пока не найдено, но проверено не всё.',
  stopped: 'Перебор остановлен.',
  partlyTested: (names) => `Не удалось проверить: ${names}.`,
  failureTitle: (condition) => `Контрпример для ${condition}`,
  firstFailure: (condition) => `Первый контрпример, для ${condition}. Поиск продолжается.`,
  andSoOn: (step) => `и так далее до шага ${step}`,
  during: (condition) => `Это случилось при проверке ${condition}.`,
  why: 'Причина:',
  pinRecord: (topic) => `Если в ${topic} всегда одна партиция, добавьте в любую его запись в сценарии:`,
  pinReader: (topic, process) => `Если в ${topic} всегда одна партиция, добавьте в процесс ${process}:`,
  singleInstance: (name) => `Если ${name} всегда работает один, укажите для него "instances: 1".`,
  exclude: (condition) => `Чтобы исключить ${condition}, напишите в сценарии:`,
  alsoDropped: (names) =>
    `Это исключит и то, что не удалось проверить до конца: ${names}. Иначе результат будет неопределённым.`,
  excludeWithoutFlag: (condition) => `Чтобы исключить ${condition}, уберите --thorough и напишите в сценарии:`,
  unrequested: (names) => `Не проверялись: ${names}.`,
  testThem: 'Проверить их:',
  progress: (condition, number, count, schedules) =>
    `Проверка ${condition}, ${number} из ${count}${schedules ? `; расписаний: ${schedules}` : ''}`,
  statistics: 'Эта статистика относится только к строке "faults" в списке условий.',
} satisfies typeof english;
