import type { StepSkipped } from '../../../simulator/trace/skip-event.js';
import type * as en from '../en/skipped.js';

/** Why a step was skipped or not checked. */
export const skipped = {
  dead: (subject) => `шаг пропущен: ${subject} не запущен, сначала нужен restart`,
  waiting: (subject) => `шаг пропущен: ${subject} ждёт ответа`,
  frozen: (subject) => `шаг пропущен: ${subject} заморожен, сначала нужен thaw`,
  'not-frozen': (subject) => `шаг пропущен: ${subject} не заморожен`,
  endless: (subject) => `остановлено: ${subject} зациклился, работа у него не кончается`,
  'never-came': (subject, _, occurrence = 1) =>
    occurrence > 1
      ? `единица работы закончилась раньше, чем дошло до ${subject} № ${occurrence}; "occurrence" считается внутри одной единицы работы, поэтому для каждой предыдущей нужен свой шаг "run"`
      : `единица работы закончилась, а до операции ${subject} дело не дошло`,
  'no-value': (subject, savedValue) =>
    `шаг пропущен: у ${subject} здесь нет значения${savedValue ? describeSavedValue(savedValue) : ''}`,
  'nothing-to-replay': (subject) => `шаг пропущен: у ${subject} в очереди меньше коммитов, чем нужно накатить`,
  'item-in-transaction': (subject) =>
    `не проверено: у ${subject} открыта транзакция; ставьте writes на шаг с коммитом, а reads — на запрос вне транзакции`,
  'no-column': (subject, savedValue) =>
    `не проверено: в ответе нет столбца ${subject}${savedValue ? `; столбцы: ${savedValue.columns.join(', ') || 'нет'}` : ''}`,
  refused: (subject) => `шаг пропущен: Kafka вернула ошибку ${subject}`,
  'no-retry-left': (setting) =>
    `шаг пропущен: у продюсера кончились ретраи для этой записи; увеличьте "${setting}" или отправьте её заново через "enqueue"`,
  'transaction-open': (subject) =>
    `SQL-инварианты сценария нельзя проверить, пока у ${subject} открыта транзакция; сначала завершите её`,
  'no-session': (subject) => `шаг пропущен: у ${subject} нет открытой сессии`,
} satisfies typeof en.skipped;

/** Describes the saved value, so the author can correct the expression. */
function describeSavedValue({ what, count, columns }: NonNullable<StepSkipped['holds']>): string {
  if (count === 0) return what === 'rows' ? ': строк там нет' : ': записей там нет';
  const summary = what === 'rows' ? `строк там ${count}, столбцы` : `записей там ${count}, поля`;
  return `: ${summary} ${columns.join(', ')}; напишите first, last или номер от 0, а затем одно из этих имён`;
}
