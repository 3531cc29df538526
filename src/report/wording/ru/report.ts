import { describeOperation } from '../../../programs/operations.js';
import { inOneLine } from '../in-one-line.js';
import type { Wording } from '../wording.js';
import { comparison } from './comparison.js';
import { end, subjects } from './end.js';
import { exploration } from './exploration.js';
import { failure } from './failure.js';
import { prediction } from './prediction.js';
import { step } from './step.js';
import { story } from './story.js';
import { suite } from './suite.js';

export const ru: Wording = {
  variant: 'вариант',
  wrongOnPurpose: 'с намеренной ошибкой',
  branch: (name, number, of) => `Ветка ${number} из ${of}: ${name}`,
  question: (text) => `Вопрос: ${text}`,
  end: 'итог',
  noRows: 'строк нет',
  nothingCommitted: 'в логе пусто и offset не закоммичен',
  furtherCharacters: (count) => `… (ещё символов: ${count})`,
  furtherPartitions: (count) => `... ещё партиций: ${count}`,
  rowsAbove: (count) => `... выше ещё ${count}`,
  furtherRows: (count) => `... ещё ${count}`,
  uncommitted: (session) => `не закоммичено, видно только сессии ${session}:`,

  step,
  story,

  news: {
    queued: (place) => `в очереди для ${place}; брокер о записи ещё не знает`,
    effect: (effect, event) => `${effect}${event === null ? '' : ` для ${event}`}: сделано, вне баз данных`,
    group: (group, state, generation, members) => `группа ${group}: ${state}, generation ${generation}, ${members}`,
    noMembers: 'участников нет',
    removed: (member, group, why) =>
      `${member} больше не в группе ${group}: ${
        {
          left: 'его клиент отправил LeaveGroup',
          'session-timeout': 'нет heartbeat за session.timeout.ms',
          'rebalance-timeout': 'не вступил снова вовремя',
          'sync-timeout': 'не получил назначение вовремя',
          fenced: 'его group.instance.id занял другой участник',
        }[why]
      }`,
    membershipLost: (process, group, cause) => {
      if (cause === 'ILLEGAL_GENERATION')
        return `${process} узнаёт, что у группы ${group} новое generation: нужно вступать заново`;
      if (cause === 'max.poll.interval.ms')
        return `${process} не вызвал poll за max.poll.interval.ms; клиент сам выводит его из группы ${group}`;
      return `${process} узнаёт, что он больше не в группе ${group}: ${cause}`;
    },
    assigned: (process, partitions) =>
      partitions === '' ? `${process} не получает ни одной партиции` : `${process} получает ${partitions}`,
    givenUp: (process, cause) =>
      cause === 'lost' ? `${process} потерял свои партиции` : `${process} отдаёт свои партиции`,
    logStart: (partition, from, offset, cause) =>
      `${partition}: ${offset - from === 1 ? `запись ${from} удалена` : `записи с ${from} по ${offset - 1} удалены`} (${
        { 'retention-time': 'retention.ms', 'retention-size': 'retention.bytes', 'delete-records': 'DeleteRecords' }[
          cause
        ]
      }); лог начинается с ${offset}`,
    truncated: (partition, offset) => `${partition}: у нового лидера нет ничего, начиная с offset ${offset}`,
    expired: (group, partition, offset) =>
      `группа ${group}: закоммиченный offset ${offset} в ${partition} истёк и удалён (offsets.retention.minutes)`,
    committed: (process, partition, offset) => `клиент ${process} в фоне коммитит offset ${offset} в ${partition}`,
    commitRefused: (process, code, exception) => `коммит от ${process} отклонён: ${code} (${exception})`,
    sessionEnded: (session, timeout) =>
      `сервер завершил сессию ${session}${timeout ? ` (${timeout})` : ''}, клиент об этом ещё не знает`,
    brokerAway: 'брокер недоступен',
  },
  ledger: 'эффекты вне баз данных',

  reply: {
    noReply: 'ответа нет',
    crashed: 'упал',
    notSent: 'не отправлен',
    underWay: 'в пути',
    error: (code) => `ошибка ${code}`,
    acked: 'ack',
    changes: (count) => `прочитано транзакций — ${count}`,
    confirmed: (position) => `позиция ${position}`,
    offset: (offset) => `offset ${offset}`,
    nothingNew: 'новых нет',
    late: 'дошло с опозданием',
    blocked: (by) => `ждёт (${by})`,
  },
  note: {
    markerNew: 'маркер новый, ещё не закоммичен',
    markerKnown: 'строка не вернулась: маркер уже есть',
    sessionGone: 'сессии больше нет',
    clientAndServer: (server) => `клиент ничего не знает; на сервере: ${server}`,
    died: (server) => `процесс упал; на сервере: ${server}`,
    serverHas: (operation, done) => (done ? describeOperation(operation).serverHas.ru : 'ничего'),
    fault: (text) => `сбой: ${text}`,
    pending: 'до сервера ещё не дошло',
    rolledBackInstead: 'ответ был ROLLBACK: транзакция уже была прервана',
    unseenError: 'приложение ошибки не видит',
  },
  outcome: 'результат',
  checkpointPasses: (offset) => `программа всё равно пропускает запись и коммитит offset ${offset}`,
  furtherUnits: (count, outcomes) => `... ещё записей: ${count} (${outcomes})`,
  furtherOperations: (count) => `... ещё операций: ${count}`,

  verdict: { holds: 'соблюдён', violated: 'нарушен', 'not-exercised': 'не проверялся' },
  notClaimed: 'для этого варианта не заявлен',
  notAnnounced: 'этого не ожидалось',
  announcedButHolds: 'ожидалось нарушение, но его нет',
  atStep: (step) => (step === 0 ? '' : ` (шаг ${step})`),
  evidence: {
    'rows-of-one-event': ({ event, table, count }) => `${event} записано в ${table} несколько раз (строк: ${count}).`,
    'marker-without-row': ({ event, table, others }) =>
      `У ${event} есть маркер в ${table}, а строки${within(others)} нет.`,
    'row-without-marker': ({ event, table, others }) =>
      `У ${event} есть строка в ${table}, а маркера${within(others)} нет.`,
    'lost-behind-offset': ({ event, record, group, committed }) =>
      `Группа ${group} не обработала ${event}: она продолжит с offset ${committed} и пропустит ${record}.`,
    'lost-behind-reset': ({ event, record, group, committed, reset }) =>
      `Группа ${group} не обработала ${event} и не прочитает ${record}: ${committed === '-' ? 'offset не закоммичен' : `закоммиченный offset ${committed} вне лога`}, а auto.offset.reset=${reset} пропускает эту запись.`,
    'lost-without-position': ({ event, record, group, committed }) =>
      `Группа ${group} не обработала ${event} и не может прочитать ${record}: ${committed === '-' ? 'offset не закоммичен' : `закоммиченный offset ${committed} вне лога`}, а auto.offset.reset=none не выбирает offset сам.`,
    'lost-with-record': ({ event, record, group }) =>
      `Группа ${group} не обработала ${event}, а его запись (${record}) уже удалена из лога.`,
    'lost-before-publish': ({ event, table }) => `${event} в ${table} числится отправленным, но в Kafka его нет.`,
    'never-published': ({ event, table }) => `${event} сохранено в ${table}, но в Kafka не попало.`,
    'event-without-fact': ({ event, record, table }) =>
      `В Kafka лежит событие ${event} (${record}), а закоммиченной строки для него в ${table} никогда не было.`,
    'effect-again': ({ effect, event, actor, first }) =>
      `${actor} ещё раз выполнил ${effect} для ${event}${actor === first ? '' : `, уже после ${first}`}.`,
    'later-before-earlier': ({ event, later, key, where }) =>
      `${event} приходит в ${where} после ${later}, хотя возникло раньше; у обоих ключ ${key}.`,
    'own-write-unseen': ({ client, item, wrote, saw }) =>
      `Клиент ${client} записал ${item}${shownAs(wrote)}, а потом ${seenAs(saw)}.`,
    'read-went-back': ({ client, item, before, saw }) =>
      `Клиент ${client} прочитал ${item}${shownAs(before)}, а потом ${seenAs(saw)}.`,
    'query-found-rows': ({ ru: message = '', row }) => `${inOneLine(message)} (${row})`,
    'offset-over-unresolved': ({ process, group, offset, record }) =>
      `${process} закоммитил offset ${offset} группы ${group}, хотя ещё не обработал ${record}.`,
    'claim-without-row': ({ process, outcome, event, table }) =>
      `${process} вернул ${outcome} для ${event}, а закоммиченной строки в ${table} не было.`,
    'record-unresolved': ({ record, event, group, error }) =>
      `Группа ${group} застряла на ${record} ${event === '-' ? '' : `(${event})`}: ${error === '-' ? 'запись остаётся необработанной' : `каждая доставка кончается ошибкой ${error}`}.`,
    'no-position': ({ group, partition }) =>
      `У группы ${group} нет в ${partition} offset, с которого можно читать дальше, а auto.offset.reset=none не выбирает offset сам.`,
    'offset-behind': ({ group, partition, position, end }) =>
      `Все записи ${partition} обработаны, но группа ${group} стоит на ${position} из ${end}.`,
    'row-pending': ({ event, table }) => `${event} всё ещё ждёт в ${table}.`,
    unfinished: ({ actor }) => `У ${actor} открыта транзакция, или он ждёт ответа.`,
    'contract-unexpected-call': ({ process, call }) =>
      `${process} вызвал ${call} там, где контракт этого не допускает.`,
    'contract-rollback-after-commit': ({ process }) => `${process} сделал rollback после успешного commit.`,
    'contract-no-clean-up': ({ process, record }) =>
      `${process} закончил с ${record}, не вызвав ровно один rollback как cleanup.`,
    'contract-wrong-outcome': ({ process, record, outcome }) =>
      `${process} вернул ${outcome} для ${record}, хотя база ответила другое.`,
    'contract-other-error': ({ process, record }) => `${process} вернул для ${record} не ту ошибку, которую получил.`,
  },

  run: {
    'as-announced': 'Всё прошло, как описано в сценарии.',
    'not-as-announced': 'Запуск разошёлся со сценарием.',
    inconclusive: 'Вывод сделать нельзя.',
  },
  unmetRows: (line, subject) => `строка ${line}: ${subject} (- ожидалось, + получено):`,
  line: (line, what) => `строка ${line}: ${what}`,
  subjects,
  unexpectedError: (found) => `ошибки не ожидалось, получено ${found}`,
  unmet: (subject, expected, found) => `${subject}: ожидалось ${expected}, получено ${found}`,
  unfired: (line, step, operation, kind, occurrence) =>
    `строка ${line}: сбой ${kind} шага ${step} не сработал: операции ${operation} номер ${occurrence} не было`,
  skippedStep: (line, step, why) =>
    why === 'transaction-open'
      ? `строка ${line}: шаг ${step}: свои инварианты сценария не проверены, потому что была открыта транзакция`
      : why === 'item-in-transaction' || why === 'no-column'
        ? `строка ${line}: то, что пишет или читает шаг ${step}, проверить не удалось`
        : `строка ${line}: шаг ${step} ${why === 'endless' ? 'остановлен: он не кончился бы никогда' : 'пропущен'}`,
  nothingJudged: 'ничего не проверено: в сценарии нет ни инвариантов, ни ожиданий',
  stoppedStep: (line, step, why) =>
    line === '-' ? `остановлено после шагов: ${why}` : `строка ${line}: шаг ${step} остановлен: ${why}`,
  notNamed: (variant) => `Для варианта ${variant} в сценарии нет ожиданий, поэтому взяты ожидания основного варианта.`,
  atEnd: end,
  suite,
  comparison,
  exploration,
  prediction,
  failure,
  script: {
    databases: 'базы данных',
    builtIn: (schema) => `встроенная схема ${schema}`,
    ownSql: 'SQL сценария',
    replicaOf: (primary) => `реплика базы ${primary}`,
    row: 'строка',
    topics: 'топики',
    partitions: (count) => `партиций: ${count}`,
    broker: 'брокер',
    events: 'события',
    tombstone: 'без значения (tombstone)',
    groups: 'группы',
    processes: 'процессы',
    knobs: 'настройки программ (ключи процесса; * — по умолчанию)',
    actors: 'акторы',
    subscribes: 'subscribe',
    ownInvariants: 'свои инварианты',
    steps: 'шаги',
    committed: 'закоммичено',
    expect: 'ожидается',
    invariants: 'инварианты',
    violated: 'должен быть нарушен',
    end: 'в конце',
  },
};

/** What an item was, in brackets behind its name; nothing where it was only there. */
function shownAs(text: string | undefined): string {
  if (text === '-') return ' (больше нет)';
  return text === '+' ? '' : ` (${text})`;
}

function seenAs(text: string | undefined): string {
  if (text === '-') return 'не находит его';
  return text === '+' ? 'видит, что он есть' : `видит ${text}`;
}

/** Where, as far as there is such a table. */
function within(tables: string | undefined): string {
  return tables ? ` в ${tables}` : '';
}
