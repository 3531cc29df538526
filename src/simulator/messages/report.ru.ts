import { pluralize } from '../../common/messages/pluralize.ru.ts';
import { formatLocation } from '../../common/model/place-text.ts';
import { quoteBlank } from '../../common/text/visible.ts';
import { brokerFacts } from './broker.ru.ts';
import { comparison } from './comparison.ru.ts';
import { end, subjects } from './end.ru.ts';
import { experiment } from './experiment.ru.ts';
import { failure } from './failure.ru.ts';
import { kafka } from './kafka.ru.ts';
import { moments } from './moments.ru.ts';
import { nextLesson } from './next-lesson.ru.ts';
import { prediction } from './prediction.ru.ts';
import { programFailureText } from './program-failure.ts';
import { programReport } from './program-report.ru.ts';
import { readableEvidence } from './readable-evidence.ts';
import type { en } from './report.en.ts';
import { runReport } from './run-report.ru.ts';
import { step } from './step.ru.ts';
import { suite } from './suite.ru.ts';

export const ru = {
  deliberateBug: 'с намеренным багом',
  branch: (name, number, total) => `Ветка ${number} из ${total}: ${name}`,
  question: (text) => `Вопрос: ${text}`,
  noRows: 'строк нет',
  nothingCommitted: 'в логе пусто, закоммиченных offset нет',
  furtherCharacters: (count) => `… (ещё символов: ${count})`,
  furtherPartitions: (count) => `... ещё партиций: ${count}`,
  rowsAbove: (count) => `... выше ещё ${count}`,
  furtherItems: (count) => `... ещё ${count}`,
  uncommitted: (session) => `не закоммичено, видно только сессии ${session}:`,

  step,
  runReport,
  moments,
  language: 'ru',
  kafka,
  programReport,
  programFailure: (failed) => programFailureText(failed, { programReport }),

  background: {
    queued: (place) => `в очереди для ${place}; брокер о записи ещё не знает`,
    ...brokerFacts,
    membershipLost: (process, group, cause) => {
      if (cause === 'REBALANCE_IN_PROGRESS')
        return `в группе ${group} идёт ребаланс, и ${process} должен войти в неё заново`;
      if (cause === 'ILLEGAL_GENERATION')
        return `${process} узнаёт, что в группе ${group} прошёл ребаланс (новый generation), и должен войти в неё заново`;
      if (cause === 'max.poll.interval.ms')
        return `${process} не вызвал poll за max.poll.interval.ms; клиент сам выводит его из группы ${group}`;
      return `${process} узнаёт, что он больше не в группе ${group}: ${cause}`;
    },
    assigned: (process, partitions) =>
      partitions === '' ? `${process} не получает ни одной партиции` : `${process} получает ${partitions}`,
    partitionsReleased: (process, cause) =>
      cause === 'lost' ? `${process} потерял свои партиции` : `${process} отдаёт свои партиции`,
    committed: (process, partition, offset) => `клиент ${process} в фоне коммитит offset ${offset} в ${partition}`,
    commitRefused: (process, code, exception) => `коммит от ${process} отклонён: ${code} (${exception})`,
    sessionEnded: (session, timeout) =>
      `сервер завершил сессию ${session}${timeout ? ` (${timeout})` : ''}, клиент об этом ещё не знает`,
    brokerDown: 'брокер недоступен',
    postgresDown: 'PostgreSQL недоступен',
  },
  externalCalls: 'внешние вызовы',

  reply: {
    error: (code) => `ошибка ${code}`,
    changes: (count) => pluralize(count, 'транзакция', 'транзакции', 'транзакций'),
    confirmed: (position) => `позиция ${position}`,
    offset: (offset) => `offset ${offset}`,
    nothingNew: 'новых записей нет',
  },
  commitsPastRecord: (offset) => `программа всё равно коммитит offset ${offset}, так что ретрая не будет`,
  alreadyCommitted: (offset) => `offset ${offset} уже закоммичен, поэтому после рестарта эта запись не придёт`,
  furtherRecords: (count, outcomes) => `... ещё записей: ${count} (${outcomes})`,
  furtherAttempts: (count, records, outcomes) => `... ещё попыток: ${count}, разных записей: ${records} (${outcomes})`,
  repeatedAttempts: (process, record, count) =>
    `... ${process} берётся за ${record} ещё ${pluralize(count, 'раз', 'раза', 'раз')}, с тем же результатом`,
  furtherOperations: (count) => `... ещё операций: ${count}`,

  verdict: { holds: 'соблюдён', violated: 'нарушен', 'not-exercised': 'не проверялся' },
  notExpected: 'этого не ожидалось',
  expectedViolationMissing: 'ожидалось нарушение, но его нет',
  atStep: (step) => (step === 0 ? '' : ` (шаг ${step})`),
  evidence: readableEvidence('ru'),

  run: {
    'as-expected': 'Всё прошло, как описано в сценарии.',
    'not-as-expected': 'Прогон закончился не так, как описано в сценарии.',
    inconclusive: 'Вывод сделать нельзя.',
  },
  expectedFailure: 'Именно эту проблему сценарий и должен был показать.',
  unmetInRebalance: (rebalance, expected, owners) =>
    `${rebalance.ru} (ожидалось ${expected}${owners && `; ещё не отозваны у ${owners}`}). Дождитесь его конца шагом "run: { until: idle }" или "advance"; каждый участник должен сделать poll.`,
  unmetRows: (line, subject) => `строка ${line}: ${formatLocation(subject, 'ru', 'alone')} (- ожидалось, + получено):`,
  line: (line, problem) => `строка ${line}: ${problem}`,
  subjects,
  unexpectedError: (found) => `ошибки не ожидалось, получено ${found}`,
  unmet: (subject, expected, found) =>
    `${formatLocation(subject, 'ru', 'alone')}: ожидалось ${quoteBlank(expected)}, получено ${quoteBlank(found)}`,
  unfired: (line, step, operation, kind, occurrence) =>
    `строка ${line}: сбой ${kind} шага ${step} не сработал: операции ${operation} номер ${occurrence} не было`,
  skippedStep: (line, step, reason) => {
    if (reason === 'never-came') return `строка ${line}: шаг ${step} не дошёл до операции из "until"`;
    if (reason === 'transaction-open')
      return `строка ${line}: шаг ${step}: SQL-инварианты сценария не проверены, потому что была открыта транзакция`;
    if (reason === 'item-in-transaction' || reason === 'no-column')
      return `строка ${line}: не удалось проверить "writes" или "reads" шага ${step}`;
    return `строка ${line}: шаг ${step} ${reason === 'endless' ? 'остановлен: он никогда не закончился бы' : 'пропущен'}`;
  },
  nothingChecked: 'проверять нечего: добавьте "invariants", "end" или "expect"',
  stoppedStep: (line, step, reason) =>
    line === '-' ? `остановлено после шагов: ${reason}` : `строка ${line}: шаг ${step} остановлен: ${reason}`,
  atEnd: end,
  suite,
  comparison,
  experiment,
  nextLesson,
  prediction,
  failure,
  script: {
    databases: 'базы данных',
    builtIn: (schema) => `встроенная схема ${schema}`,
    inlineSql: 'SQL сценария',
    runsFile: 'выполняется',
    replicaOf: (primary) => `реплика базы ${primary}`,
    row: 'строка',
    topics: 'топики',
    partitions: (count) => `партиций: ${count}`,
    broker: 'брокер',
    events: 'события',
    tombstone: 'без значения (tombstone)',
    groups: 'группы',
    processes: 'процессы',
    variants: 'варианты (выбираются через --variant; * — по умолчанию)',
    programOptions: 'параметры программ (ключи процесса; * — по умолчанию)',
    actors: 'акторы',
    record: 'запись',
    subscribes: 'subscribe',
    customInvariants: 'свои инварианты',
    steps: 'шаги',
    committed: 'закоммичено',
    expect: 'ожидается',
    invariants: 'инварианты',
    violated: 'должен быть нарушен',
    end: 'в конце',
  },
} satisfies typeof en;
