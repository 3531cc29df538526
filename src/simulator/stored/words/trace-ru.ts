import { evidenceRu } from './invariants.ts';
import type { TraceWords } from './trace-en.ts';

/** The sentences of traces in Russian. */
export const traceRu: TraceWords = {
  evidence: evidenceRu,
  unmetRows: (line, subject) => `строка ${line}: ${subject} (- ожидалось, + получено):`,
  line: (line, text) => `строка ${line}: ${text}`,
  unexpectedError: (found) => `ошибки не ожидалось, получено ${found}`,
  unmet: (subject, expected, found) => `${subject}: ожидалось ${expected}, получено ${found}`,
  furtherItems: (count) => `... ещё ${count}`,
  unfired: (line, step, operation, kind, occurrence) =>
    `строка ${line}: сбой ${kind} шага ${step} не сработал: операции ${operation} номер ${occurrence} не было`,
  skippedStep: (line, step, why) => {
    if (why === 'transaction-open')
      return `строка ${line}: шаг ${step}: свои инварианты сценария не проверены, потому что была открыта транзакция`;
    return why === 'item-in-transaction' || why === 'no-column'
      ? `строка ${line}: то, что пишет или читает шаг ${step}, проверить не удалось`
      : `строка ${line}: шаг ${step} ${why === 'endless' ? 'остановлен: он не кончился бы никогда' : 'не выполнен'}`;
  },
  stoppedStep: (line, step, why) =>
    line === '-' ? `остановлено после шагов: ${why}` : `строка ${line}: шаг ${step} остановлен: ${why}`,
  nothingChecked: 'ничего не проверено: в сценарии нет ни инвариантов, ни ожиданий',
  subjects: {
    offset: (group, partition) => `offset группы ${group} в ${partition}`,
    lag: (group, partition) => `lag группы ${group} в ${partition}`,
    lsn: (database) => `LSN базы ${database}`,
    members: (group) => `участники группы ${group}`,
    keyOf: (key, name) => `${key} для ${name}`,
    keyOfPartition: (key, partition) => `${key} для ${partition}`,
  },
  failure: {
    stopped: {
      'statement-time': (limit) => `запрос выполнялся дольше ${limit}`,
      'scenario-time': (limit) => `PostgreSQL работал над этим сценарием дольше ${limit}`,
      memory: (limit) => `программа заняла больше ${limit} памяти`,
      'answer-rows': (limit) => `в ответе на запрос больше ${limit} строк`,
      'answer-bytes': (limit) => `ответ на запрос больше ${limit}; запросите меньше`,
      'loop-lines': (limit) => `циклы в коде выполнили больше ${limit} команд`,
      broken: () => 'PostgreSQL перестал отвечать: запрос завершил свою сессию или вывел СУБД из строя',
      program: () => 'программа не может продолжить работу',
      'server-gone': () => 'соединение с сервером потеряно',
    },
    raise: (flag) => ` (${flag} поднимает предел)`,
  },
};
