import { pluralize } from '../../common/messages/pluralize.ru.ts';
import type { StepSkipped } from '../trace/skip-event.ts';
import type { experiment as en } from './experiment.en.ts';

export const experiment: typeof en = {
  summary: 'Это эксперимент: шаги сценария написаны для другого варианта.',
  sameEnd: 'Таблицы, логи и offset в конце те же, что и с вариантом по умолчанию.',
  difference: (subject, here, written) => `${subject}: здесь ${here}, а с вариантом по умолчанию — ${written}.`,
  onlyHere: (subject, row) => `${subject}: здесь есть (${row}), а с вариантом по умолчанию — нет.`,
  onlyWritten: (subject, row) => `${subject}: здесь нет (${row}), а с вариантом по умолчанию — есть.`,
  extraTable: (table) => `У варианта по умолчанию нет таблицы ${table}.`,
  missingTable: (table) => `У этого варианта нет таблицы ${table}.`,
  calls: (effect) => `внешний вызов ${effect}`,
  callCount: (count) => pluralize(count, 'раз', 'раза', 'раз'),
  recordCount: (count) => pluralize(count, 'запись', 'записи', 'записей'),
  otherRecords: (log) => `${log}: записи не те, что с вариантом по умолчанию, или идут в другом порядке.`,
  committedOffset: (group, partition) => `закоммиченный offset группы ${group} в ${partition}`,
  noOffset: 'нет',
  unfired: (step, operation) => `Сбоя на шаге ${step} не было: этот вариант не отправил нужный ${operation}.`,
  skipped: ({ why, subject }) => {
    const reasons: Partial<Record<StepSkipped['why'], string>> = {
      dead: `${subject} не запущен`,
      'not-started': `${subject} не запущен`,
      waiting: `${subject} ждёт ответа`,
      frozen: `${subject} заморожен`,
      'not-frozen': `${subject} не заморожен`,
      running: `${subject} уже запущен`,
      'no-session': `у ${subject} нет открытой сессии`,
    };
    if (why === 'never-came')
      return `с этим вариантом работа закончилась без ${subject}, на котором шаг должен был остановиться`;
    if (why === 'endless') return `остановлено: ${subject} всё время находит работу`;
    if (why === 'all-endless') return 'остановлено: процессы всё время находят работу';
    return `пропущено: ${reasons[why] ?? 'к этому варианту шаг не подходит'}`;
  },
};
