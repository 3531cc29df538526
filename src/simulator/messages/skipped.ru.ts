import { limits } from '../../common/base/limits.ts';
import { durationText } from '../../common/text/duration.ts';
import type { Activity, RemainingMember, StepSkipped } from '../trace/skip-event.ts';
import type * as en from './skipped.en.ts';

/** Why a step was skipped or not checked. */
export const skipped = {
  dead: (subject) => `шаг пропущен: ${subject} не запущен, сначала нужен restart`,
  waiting: (subject) => `шаг пропущен: ${subject} ждёт ответа`,
  frozen: (subject) => `шаг пропущен: ${subject} заморожен, сначала нужен thaw`,
  'not-frozen': (subject) => `шаг пропущен: ${subject} не заморожен`,
  'not-started': (subject) => `шаг пропущен: ${subject} не запущен; поставьте перед этим шагом "start: ${subject}"`,
  running: (subject, { details }) => `шаг пропущен: ${whyNotStarted[details?.activity ?? 'running'](subject)}`,
  endless: (subject, { details }) => {
    const someUnits = `напишите "run: ${subject}" и "times: 3"`;
    if (details?.limit === 'attemptsPerRecord')
      return `остановлено: ${subject} зациклился, работа у него не кончается (лимит: ${limits.attemptsPerRecord} неудачных попыток на одну запись). Чтобы показать ретраи, ${someUnits}; застрявший консьюмер находит инвариант drained`;
    if (details?.limit === 'busyPolls')
      return `остановлено: у ${subject} ещё есть работа, а лимит опросов подряд (${limits.busyPolls}) исчерпан. Чтобы он доработал, напишите "run: { until: idle }"`;
    const cause =
      details?.limit === 'requeues'
        ? `раз за разом отправляет записи в свой же топик (лимит: ${limits.requeues} подряд)`
        : 'зациклился, работа у него не кончается';
    return `остановлено: ${subject} ${cause}. Чтобы показать несколько кругов, ${someUnits}`;
  },
  'all-endless': (units) =>
    `остановлено: работа у процессов не кончилась, а лимит единиц работы (${units}) исчерпан; запускайте их по одному, с "times"`,
  unsettled: (group) =>
    `остановлено: за ${durationText(limits.settlingMilliseconds, 'ru')} (это лимит) группа ${group} не стабилизировалась; используйте "advance"`,
  'has-members': (members, { details }) =>
    [
      `отказ: offset можно сбросить, только пока в группе нет участников, а в ней есть ${members}`,
      ...adviseOnMembers(details?.members ?? []),
      'Если отказ задуман, добавьте "expect"',
    ].join('. '),
  'never-came': (subject, { occurrence = 1 }) =>
    occurrence > 1
      ? `единица работы закончилась раньше, чем дошло до ${subject} № ${occurrence}; "occurrence" считается внутри одной единицы работы, поэтому для каждой предыдущей нужен свой шаг "run"`
      : `единица работы закончилась, а до операции ${subject} дело не дошло`,
  'no-value': (subject, { holds: savedValue }) =>
    `шаг пропущен: у ${subject} здесь нет значения${savedValue ? describeSavedValue(savedValue) : ''}`,
  'nothing-to-replay': (subject) => `шаг пропущен: у ${subject} в очереди меньше коммитов, чем нужно накатить`,
  'item-in-transaction': (subject) =>
    `не проверено: у ${subject} открыта транзакция; ставьте writes на шаг с коммитом, а reads — на запрос вне транзакции`,
  'no-column': (subject, { holds: savedValue }) =>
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

function describeStopping(name: string, awaited: string): string {
  return `${name} получил SIGTERM, но всё ещё ждёт ${awaited}; это ожидание должно закончиться до этого шага`;
}

const whyNotStarted: Readonly<Record<Activity, (name: string) => string>> = {
  running: (name) => `${name} уже работает; поставьте перед этим шагом "stop: ${name}" или уберите шаг`,
  frozen: (name) => `${name} ещё жив, но заморожен; замените шаг на "thaw: ${name}" или "restart: ${name}"`,
  'stopping-at-lock': (name) => describeStopping(name, 'блокировку'),
  'stopping-at-reply': (name) => describeStopping(name, 'ответа'),
};

/** One sentence for each thing that must happen before the group is empty. */
function adviseOnMembers(members: readonly RemainingMember[]): string[] {
  const sentences = members.flatMap(({ name, activity, isStatic }) => {
    const removals = {
      running: `Поставьте перед этим шагом "stop: ${name}"`,
      scripted: `Поставьте перед этим шагом "${name}: leave"`,
      'stopping-at-lock': describeStopping(name, 'блокировку'),
      'stopping-at-reply': describeStopping(name, 'ответа'),
    };
    const expiry = `${isStatic ? 'Статический' : 'Неактивный'} участник ${name} остаётся в группе, пока не истечёт его сессия`;
    if (activity === 'silent') return [expiry];
    return isStatic ? [removals[activity], expiry] : [removals[activity]];
  });
  const mustExpire = members.some(({ activity, isStatic }) => activity === 'silent' || isStatic);
  return [...new Set(sentences), ...(mustExpire ? ['Дождитесь этого шагом "run: { until: idle }"'] : [])];
}
