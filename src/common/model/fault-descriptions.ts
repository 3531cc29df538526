import type { FaultKind } from './fault.ts';
import type { LocalText } from './text.ts';

interface FaultTexts {
  /** The text that `inbox-sim explain` prints. */
  readonly explanation: LocalText;
  /** Part of a scenario with this fault. A test loads it. */
  readonly example: string;
  /** The entry in the menu of `run --step`. */
  readonly choice: LocalText;
  /** The note next to the operation in a report, unless the operation succeeds. Null if the reply describes the fault. */
  readonly note: LocalText | null;
  /** The sentence in a counterexample of `explore`. */
  sentence(process: string, operation: string): LocalText;
}

/** Describes the request in Russian, as the object of "отправить". `operation` may be followed by an event id or a number. */
function russianRequest(operation: string): string {
  return operation.replace(/^produce$/, 'событие в Kafka').replace(/^produce (?!\d+$)(\S+)$/, 'событие $1 в Kafka');
}

export const faultTexts: Readonly<Record<FaultKind, FaultTexts>> = {
  'crash-before': {
    explanation: {
      en: 'The process crashes just before it sends the operation, so the server never receives it. The process loses its memory and connections, and uncommitted changes are rolled back.',
      ru: 'Процесс падает, не успев отправить запрос, и сервер его не получает. Память и соединения процесса теряются, незакоммиченные изменения откатываются.',
    },
    example: 'steps:\n  - run: history\n    fault: {commit: crash-before}\n  - restart: history',
    choice: {
      en: 'crash-before: the process crashes before it sends the request',
      ru: 'crash-before: процесс упадёт до отправки запроса',
    },
    note: { en: 'the process crashes before it sends the request', ru: 'процесс падает, не успев отправить запрос' },
    sentence: (process, operation) => ({
      en: `${process} crashes before it sends ${operation}`,
      ru: `${process} падает, не успев отправить ${russianRequest(operation)}`,
    }),
  },
  'crash-after': {
    explanation: {
      en: 'The server executes the operation, and the process crashes before it receives the reply. After a commit, the row is stored but the process does not know it.',
      ru: 'Сервер выполняет запрос, а процесс падает, не дождавшись ответа. Если это был commit, строка уже в базе, но процесс об этом не узнал.',
    },
    example: 'steps:\n  - run: history\n    fault: {commit: crash-after}\n  - restart: history',
    choice: {
      en: 'crash-after: the request is executed; the process crashes before the reply',
      ru: 'crash-after: запрос выполнится, но процесс упадёт, не дождавшись ответа',
    },
    note: { en: 'the process crashes before the reply arrives', ru: 'процесс падает, не дождавшись ответа' },
    sentence: (process, operation) => ({
      en: `${operation} is executed, but ${process} crashes before the reply arrives`,
      ru: `${operation} выполнен, но ${process} падает, не дождавшись ответа`,
    }),
  },
  'lost-request': {
    explanation: {
      en: 'The request never reaches the server. The process sees a lost connection (08006 for SQL, REQUEST_TIMED_OUT for Kafka) and cannot tell this from a lost reply.',
      ru: 'Запрос не доходит до сервера. Процесс видит обрыв соединения (08006 в SQL, REQUEST_TIMED_OUT в Kafka) и не знает, что потерялось: запрос или ответ.',
    },
    example: 'steps:\n  - run: history\n    fault: {commit: lost-request}\n    expect: {outcome: unknown}',
    choice: {
      en: 'lost-request: the request never reaches the server',
      ru: 'lost-request: запрос не дойдёт до сервера',
    },
    note: { en: 'the request is lost in the network', ru: 'запрос потерялся в сети' },
    sentence: (process, operation) => ({
      en: `${process} sends ${operation}, but the request is lost`,
      ru: `${process} отправляет ${russianRequest(operation)}, но запрос теряется`,
    }),
  },
  'lost-reply': {
    explanation: {
      en: 'The server executes the operation, but the reply is lost. The process sees the same error as for a lost request, so after such a commit the handler must return unknown. With "noticed: later" the server keeps the old session and its locks for a while. A produce is different: the Java client retries automatically, and the broker drops the duplicate if the producer is idempotent. The application sees an error only after delivery.timeout.ms (two minutes). To show that, add "retries: fail" to the fault.',
      ru: 'Сервер выполняет запрос, но ответ теряется. Ошибка та же, что при потере запроса, поэтому после такого commit обработчик должен вернуть unknown. С "noticed: later" сервер ещё какое-то время держит старую сессию и её блокировки. С produce иначе: Java-клиент сам делает ретрай, а брокер отбрасывает дубль, если продюсер идемпотентный. Приложение увидит ошибку только через delivery.timeout.ms (две минуты). Чтобы показать это, добавьте к сбою "retries: fail".',
    },
    example:
      'steps:\n  - run: history\n    fault: {commit: {kind: lost-reply, noticed: 30s}}\n    expect: {outcome: unknown}',
    choice: {
      en: 'lost-reply: the request is executed, but the reply is lost',
      ru: 'lost-reply: запрос выполнится, но ответ потеряется',
    },
    note: { en: 'the reply is lost in the network', ru: 'ответ потерялся в сети' },
    sentence: (process, operation) => ({
      en: `${operation} is executed, but the reply to ${process} is lost`,
      ru: `${operation} выполнен, но ответ до ${process} не доходит`,
    }),
  },
  error: {
    explanation: {
      en: 'The server returns an error and does not execute the operation. Specify an SQLSTATE, {error: "40001"}, or a Kafka error name, {error: NOT_ENOUGH_REPLICAS}. PostgreSQL aborts the transaction, as after a real error.',
      ru: 'Сервер возвращает ошибку и не выполняет запрос. Укажите SQLSTATE, {error: "40001"}, или имя ошибки Kafka, {error: NOT_ENOUGH_REPLICAS}. PostgreSQL прервёт транзакцию, как при настоящей ошибке.',
    },
    example: 'steps:\n  - run: history\n    fault: {saveHistory: {error: "53300"}}\n    expect: {outcome: unknown}',
    choice: { en: 'error: the server returns an error', ru: 'error: сервер вернёт ошибку' },
    note: null,
    sentence: (process, operation) => ({
      en: `${process} sends ${operation} and gets an error`,
      ru: `${process} получает ошибку на ${operation}`,
    }),
  },
  delay: {
    explanation: {
      en: 'The request reaches the server late: after a duration, at a labeled step, or at the end of the run ("later"). After a produce or an asynchronous offset commit, the client keeps working. After an SQL statement or a Kafka transaction call, it waits.',
      ru: 'Запрос доходит до сервера с задержкой: через заданное время, на шаге с меткой или в конце прогона ("later"). После produce и асинхронного коммита offset клиент работает дальше, а после SQL-запроса или вызова транзакции Kafka ждёт.',
    },
    example:
      'steps:\n  - run: history\n    fault: {commit-offset: {delay: arrives}}\n  - advance: 5s\n    label: arrives',
    choice: {
      en: 'delay: the request arrives after the last step',
      ru: 'delay: запрос дойдёт только после последнего шага',
    },
    note: { en: 'the request is delayed in the network', ru: 'запрос застрял в сети' },
    sentence: (process, operation) => ({
      en: `${process} sends ${operation}, but the request arrives late`,
      ru: `${process} отправляет ${russianRequest(operation)}, но запрос задерживается в сети`,
    }),
  },
  'late-reply': {
    explanation: {
      en: 'The server executes the operation immediately, but the reply is delayed. It may arrive after the replies to later operations. Until then the client does not know the result.',
      ru: 'Сервер выполняет запрос сразу, а ответ задерживается. Его могут обогнать ответы на следующие запросы. Всё это время клиент не знает результата.',
    },
    example:
      'steps:\n  - run: history\n    fault: {commit: {late-reply: arrives}}\n  - advance: 5s\n    label: arrives',
    choice: {
      en: 'late-reply: the request is executed; the reply arrives after the last step',
      ru: 'late-reply: запрос выполнится, но ответ придёт после последнего шага',
    },
    note: { en: 'the reply is delayed in the network', ru: 'ответ застрял в сети' },
    sentence: (process, operation) => ({
      en: `${operation} is executed, but the reply to ${process} arrives late`,
      ru: `${operation} выполнен, но ${process} получает ответ с задержкой`,
    }),
  },
};

export const shutdownTexts: Pick<FaultTexts, 'explanation' | 'example'> = {
  explanation: {
    en: 'The process shuts down gracefully before an operation, and closes its Kafka clients. Unlike a crash, this commits the offsets of a consumer with auto-commit, even for a record that is not processed yet. Only "explore" injects this fault. In a scenario, pause the process and restart it.',
    ru: 'Процесс штатно останавливается перед операцией и закрывает клиенты Kafka. В отличие от падения, консьюмер с автокоммитом при этом коммитит offset, даже если запись ещё не обработана. Этот сбой вносит только "explore". В сценарии поставьте процесс на паузу и перезапустите его.',
  },
  example: 'steps:\n  - run: {process: history, until: begin}\n  - restart: history',
};
