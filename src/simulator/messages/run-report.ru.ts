import { afterColon } from '../../common/messages/after-colon.ru.ts';
import { pluralize } from '../../common/messages/pluralize.ru.ts';
import { describeOperation } from '../programs/operations.ts';
import { sides } from './broker.ru.ts';
import type * as en from './run-report.en.ts';

const rows = (count: number) => pluralize(count, 'строка', 'строки', 'строк');
const records = (count: number) => pluralize(count, 'запись', 'записи', 'записей');

export const runReport = {
  topic: (name) => `топик ${name}`,
  database: (name) => `база ${name}`,
  replica: (name) => `реплика ${name}`,
  variant: (processes, name, isCorrect, summary) =>
    `${processes}: вариант ${name}${isCorrect ? '' : ', с намеренным багом'}: ${summary}`,

  recordAt: (event, place) => (event === null ? place : `${event} (${place})`),
  inPartition: (partition) => `в партиции ${partition}`,
  ofGroup: (group) => `группа ${group}`,
  inTopic: (topic) => `в топике ${topic}`,
  inLog: (log) => `в ${log}`,
  repeatsEventId: (offset, hasSameContent) =>
    hasSameContent
      ? `это дубль записи с offset ${offset}: те же event_id и содержимое`
      : `event_id тот же, что у записи с offset ${offset}, но содержимое другое`,
  rows: (count) => (count === 0 ? 'строк нет' : rows(count)),
  nothingChanged: 'затронуто 0 строк',
  newEvent: 'true: событие новое',
  duplicateEvent: 'false: уже было',
  outcome: {
    applied: 'обработано',
    'already-applied': 'уже обработано',
    unknown: 'результат неизвестен',
    rejected: 'отклонено',
  },
  rejects: (process, reason) => `${process} отклоняет запись${reason ? `: ${reason}` : ''}`,
  missingIds: (topic, place, example) =>
    `Ни у одной записи ${topic} нет id события в ${place}. Укажите у топика, где он лежит, например "event-id: ${example}".`,
  maybeDeadLettered: (event, topic, group) =>
    `${event} есть и в ${topic}. Если это DLQ группы ${group}, напишите у неё "dead-letter: ${topic}".`,
  deadLettered: (group, record, copy) => `Группа ${group} отправила ${record} в DLQ: ${copy}.`,
  returnsUnknown: (process, error) => `${process} не знает результата${error === null ? '' : ` и возвращает ${error}`}`,
  errorOf: (operation, error) => `ошибку от ${operation}: ${error}`,
  programError: (message) => `ошибку "${message}"`,
  offsetStays: 'закоммиченный offset не меняется',
  mayBeRedelivered: (isCommitInDoubt) =>
    `${isCommitInDoubt ? 'COMMIT' : 'успех'} не подтверждён, поэтому offset на месте и запись может прийти снова`,

  timedOut: 'у клиента сработал таймаут, но соединение осталось открытым',
  deliveryTimedOut: 'истёк таймаут доставки',
  failed: {
    ok: 'не удалось',
    error: 'ошибка',
    'no-reply': 'ответа нет',
    crashed: 'упал',
    'not-sent': 'не отправлено',
    waiting: 'ждёт',
  },
  onlySent: 'отправлено',
  notReplicated: 'ack не пришёл, потому что запись не дошла до реплики',
  rolledBackInstead: 'в ответ пришёл ROLLBACK, потому что транзакция уже прервана',
  connectionGone: 'соединения уже нет',
  refusedByClient: (call, reason) => `${call} завершается ошибкой ${reason}`,
  crashesBeforeCall: 'процесс падает прямо перед этим вызовом',
  crashesAfterCall: 'процесс падает сразу после этого вызова',
  notSent: (operation, reason) => `${operation} не отправлен: ${reason}`,
  waitsFor: (operation, sessions) => `${operation} ждёт ${sessions}`,
  resumes: (operation) => `${operation} больше не ждёт`,
  ...sides,
  server: {
    ...sides.server,
    done: (server, operation) => `${server} ${describeOperation(operation).done.ru}`,
  },

  skippedBy: { each: 'шаг выше ничего не вернул', unless: 'пропущен: уже найдено' },
  furtherColumns: (count) => `... ещё ${pluralize(count, 'столбец', 'столбца', 'столбцов')}`,
  updated: (columns) => `изменилось: ${columns}`,
  previousValue: (value) => (value === null ? 'раньше не было' : `было ${value}`),
  unchanged: 'без изменений',
  tables: 'таблицы',
  groups: 'группы консьюмеров',
  size: (table, count) => `${table} ${rows(count)}`,
  sizeWithUncommitted: (table, count, inserted, isLowerBound) =>
    `${table} ${rows(count)} + ${isLowerBound ? 'минимум ' : ''}${pluralize(inserted, 'незакоммиченная', 'незакоммиченные', 'незакоммиченных')}`,
  logTitle: (topic, partition) =>
    partition === null
      ? `лог Kafka${topic === null ? '' : `, топик ${topic}`}`
      : `Kafka, ${topic === null ? '' : `${topic}, `}партиция ${partition}`,
  emptyLog: 'записей нет',
  deletedRecords: 'удалено',
  committedOffset: (offset, group) => `закоммиченный offset ${offset}${group === null ? '' : ` (группа ${group})`}`,
  logSize: (log, count) => `${log} ${records(count)}`,
  effects: (count) =>
    count === 0 ? 'внешних вызовов нет' : pluralize(count, 'внешний вызов', 'внешних вызова', 'внешних вызовов'),
  inKafka: (count) => `${records(count)} в Kafka`,
  committed: (offset) => (offset === null ? 'offset не закоммичен' : `группа на offset ${offset}`),
  externalCallColumns: ['вызов', 'событие', 'кто'],
  initialKafka: 'Kafka до первого шага',
  awaitsGap: (relay, seq) => `${relay} ждёт недостающий seq ${seq}, пока не истечёт gap-timeout`,
  awaitsReplication: (record) => `запись на ${record} ещё не дошла до реплики`,
  groupAt: (group, offset) => `группа ${group} ${offset === null ? 'без offset' : `на offset ${offset}`}`,
  replicaLag: (replica, commits) => `${replica} отстаёт на ${pluralize(commits, 'коммит', 'коммита', 'коммитов')}`,
  openTransaction: (session, tables) =>
    `у ${session} всё ещё открыта транзакция${tables === '' ? '' : `; не закоммичено: ${tables}`}`,

  answer: (text) => `Ответ: ${text}`,
  sharedSteps: (count) => `${count === 1 ? 'Шаг 1 тот же' : `Шаги 1–${count} те же`}, что в предыдущей ветке.`,
  routine: (actor, event, { changesRows, commitsOffset }) => {
    const conjunction = commitsOffset ? ',' : ' и';
    const readClause = event === null ? '' : `читает ${event}${conjunction} `;
    const writeClause = changesRows ? 'сохраняет изменения' : 'ничего не меняет в базе';
    return `${actor} ${readClause}${writeClause}${commitsOffset ? ' и коммитит offset' : ''}`;
  },
  skippedInRoutine: (operation) => `${operation}: пропущен`,
  expandRoutines: 'Чтобы увидеть эти шаги по одному, добавьте --sql.',
  allBranches: 'Все ветки',
  branchColumns: ['ветка', 'в конце', 'инварианты'],
  invariantsHold: 'ок',
  branchVerdict: { 'not-as-expected': 'не по сценарию', inconclusive: 'не проверено', refused: 'не выполнена' },
  branchStopped: (step) => `Эта ветка остановлена ${step === null ? 'после шагов' : `на шаге ${step}`} и не проверена.`,
  whatYouSaw: 'Итог',
  violated: (name, isExpected) => `Инвариант ${name} нарушен${isExpected ? ', как и ожидалось' : ''}:`,
  invariantFails: (name, step, evidence) =>
    `${step === null ? 'Здесь' : `На шаге ${step}`} нарушен инвариант ${name}: ${afterColon(evidence)}`,
  foundRow: (row) => `проверочный запрос вернул ${row || 'строку'}`,
  isLost: (event) => `событие ${event} потеряно.`,
  newTerms: (command, count) => `${count === 1 ? 'Термин' : 'Термины'}: ${command}`,
  comparedColumns: (name, compared) => `${name} сравнил колонки: ${compared}.`,
  skippedColumns: (skipped) => `Пропущены, потому что их нет в источнике: ${skipped}.`,
  holdingNames: (names, count) => (count === 1 ? `Инвариант ${names} соблюдён.` : `Инварианты ${names} соблюдены.`),
  allHolding: (firstName, otherCount) => `Инварианты: ${firstName} и ещё ${otherCount}.`,
  othersHolding: (count) => `Остальные инварианты соблюдены (${count}).`,
  notExercised: (names) => `Не проверялось: ${names}.`,
  expectedToHold: (name) => `${name}: должен соблюдаться, но нарушен.`,
  expectedViolated: (name) => `${name}: ожидалось нарушение, но его нет.`,
  tryNext: 'Что попробовать дальше',
  suggestions: {
    compare: (name, isCorrect, summary) => `${name} (${isCorrect ? 'без багов' : 'с багом'}) ${summary}`,
    pairedLesson: (isNext) => `${isNext ? 'следующий урок, парный к этому' : 'парный урок'}: сравните их`,
    next: 'следующий урок',
    newScenario: 'это последний урок; напишите свой сценарий',
    step: 'пройти по одной операции',
  },
  pager: {
    running: (step) => `идёт шаг ${step} …`,
  },
  unknownBranch: (requested, knownNames) =>
    `ветки "${requested}" нет; ${knownNames === '' ? 'в этом сценарии нет веток' : `выберите ${knownNames} или all`}`,
} satisfies typeof en.runReport;
