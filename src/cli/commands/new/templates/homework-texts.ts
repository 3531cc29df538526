import type { Language } from '../../../../common/model/text.js';
import { type ExampleName, inLanguage } from './template.js';

/** Returns the homework instructions. They state the goal and the available tools, but not the order of operations. */
export function taskLines(name: ExampleName, language: Language): string[] {
  const t = inLanguage(language);
  const isGo = name === 'go';
  const [applied, duplicate] = isGo ? ['OutcomeApplied', 'OutcomeAlreadyApplied'] : ['"applied"', '"already-applied"'];
  const tools = {
    go: t(
      'The methods of repo send the SQL; they are in repository.go.',
      'SQL отправляют методы repo, они лежат в repository.go.',
    ),
    typescript: t(
      'await pool.connect() returns a client with query(sql, values) and release().',
      'await pool.connect() даёт клиента с методами query(sql, values) и release().',
    ),
    python: t(
      'Use conn.execute() with TRY_INBOX and SAVE_HISTORY. psycopg sends BEGIN itself.',
      'Используйте conn.execute() с TRY_INBOX и SAVE_HISTORY. BEGIN psycopg шлёт сам.',
    ),
    java: t(
      'tryInbox and saveHistory below send the SQL. db starts in auto-commit mode.',
      'SQL отправляют tryInbox и saveHistory ниже. У db сначала включён auto-commit.',
    ),
  };
  return t(
    `\
TASK: write the body of this function.

It receives a ticket status change. Make it an idempotent consumer: store each
event in history_events exactly once. Delivery is at-least-once, so an event
may arrive again, even at two consumers at the same time. Any statement may
fail or lose its reply, and the process may crash.

The tables already exist:
  inbox (event_id PRIMARY KEY)
  history_events (event_id PRIMARY KEY REFERENCES inbox,
                  ticket_id, from_status, to_status, changed_at)

Return ${applied} if this call stored the event,
and ${duplicate} if another delivery did.
If you cannot be sure, ${isGo ? 'return OutcomeUnknown with the error' : 'throw the error'}: the event is redelivered.
Leave no transaction open.

${tools[name]}
You are done when "inbox-sim check" passes every lesson and trial.`,
    `\
ЗАДАНИЕ: напишите тело этой функции.

Она получает событие: у тикета сменился статус. Каждое событие должно попасть в
history_events ровно один раз. Событие может прийти повторно, в том числе двум
консьюмерам сразу. Любой запрос может вернуть ошибку или остаться без ответа,
а процесс может упасть.

Таблицы уже созданы:
  inbox (event_id PRIMARY KEY)
  history_events (event_id PRIMARY KEY REFERENCES inbox,
                  ticket_id, from_status, to_status, changed_at)

Верните ${applied}, если событие сохранил этот вызов,
и ${duplicate}, если оно сохранено при другой доставке.
Если уверенности нет, ${isGo ? 'верните OutcomeUnknown и ошибку' : 'выбросьте исключение'}: событие придёт снова.
Не оставляйте транзакцию открытой.

${tools[name]}
Задание выполнено, когда в "inbox-sim check" проходят все уроки и испытания.`,
  ).split('\n');
}

/** Translations of the comments in the examples, outside their handlers. */
export const russianComments: readonly (readonly [en: string, ru: string])[] = [
  [
    'Reads one record per line from standard input and prints one outcome for each.',
    'Читает записи из stdin, по одной в строке, и печатает результат для каждой.',
  ],
  ['The pool replaces a lost connection automatically.', 'Оборванное соединение пул заменит сам.'],
  ['Event is a ticket status change.', 'Event описывает смену статуса тикета.'],
  [
    "Outcome tells the consumer whether it may commit the record's offset.",
    'Outcome говорит консьюмеру, можно ли коммитить offset записи.',
  ],
  ['Repository runs one transaction at a time.', 'Repository держит не больше одной транзакции.'],
  [
    "TryInbox inserts the event's inbox row. It returns false, nil for a duplicate.",
    'TryInbox вставляет запись в inbox. Для дубля возвращает false, nil.',
  ],
  [
    'Without these listeners a lost connection crashes the process. With them, the query fails and the pool reconnects.',
    'Без этих обработчиков обрыв соединения завершит процесс. С ними запрос вернёт ошибку, а пул переподключится.',
  ],
  [
    'Each record gets a new connection, so no reconnect logic is needed. A real service would use a pool.',
    'На каждую запись своё соединение, поэтому обрыв не страшен. В настоящем сервисе был бы пул.',
  ],
  [
    'JDBC has its own URL format, so this reads the PG variables instead of DATABASE_URL.',
    'У JDBC свой формат URL, поэтому вместо DATABASE_URL читаем переменные PG*.',
  ],
  ['Packs the program and its dependencies into one jar.', 'Собирает программу и её зависимости в один jar.'],
];
