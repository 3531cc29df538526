import type { Language, LocalText } from '../../../../common/model/text.js';
import { type ExampleName, inLanguage } from './template.js';

/** Returns the homework instructions. They state the goal and the available tools, but not the order of operations. */
export function taskLines(name: ExampleName, language: Language): string[] {
  const t = inLanguage(language);
  const isGo = name === 'go';
  const [applied, duplicate] = isGo ? ['OutcomeApplied', 'OutcomeAlreadyApplied'] : ['"applied"', '"already-applied"'];
  const tools = {
    go: t({
      en: 'The methods of repo send the SQL; they are in repository.go.',
      ru: 'SQL отправляют методы repo, они лежат в repository.go.',
    }),
    typescript: t({
      en: 'await pool.connect() returns a client with query(sql, values) and release().',
      ru: 'await pool.connect() даёт клиента с методами query(sql, values) и release().',
    }),
    python: t({
      en: 'Use conn.execute() with TRY_INBOX and SAVE_HISTORY. psycopg sends BEGIN itself.',
      ru: 'Используйте conn.execute() с TRY_INBOX и SAVE_HISTORY. BEGIN psycopg шлёт сам.',
    }),
    java: t({
      en: 'tryInbox and saveHistory below send the SQL. db starts in auto-commit mode.',
      ru: 'SQL отправляют tryInbox и saveHistory ниже. У db сначала включён auto-commit.',
    }),
  };
  return t({
    en: `\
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
    ru: `\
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
  }).split('\n');
}

/** Translations of the comments in the examples, outside their handlers. */
export const exampleComments: readonly LocalText[] = [
  {
    en: 'Reads one record per line from standard input and prints one outcome for each.',
    ru: 'Читает записи из stdin, по одной в строке, и печатает результат для каждой.',
  },
  { en: 'The pool replaces a lost connection automatically.', ru: 'Оборванное соединение пул заменит сам.' },
  { en: 'Event is a ticket status change.', ru: 'Event описывает смену статуса тикета.' },
  {
    en: "Outcome tells the consumer whether it may commit the record's offset.",
    ru: 'Outcome говорит консьюмеру, можно ли коммитить offset записи.',
  },
  { en: 'Repository runs one transaction at a time.', ru: 'Repository держит не больше одной транзакции.' },
  {
    en: "TryInbox inserts the event's inbox row. It returns false, nil for a duplicate.",
    ru: 'TryInbox вставляет запись в inbox. Для дубля возвращает false, nil.',
  },
  {
    en: 'Without these listeners a lost connection crashes the process. With them, the query fails and the pool reconnects.',
    ru: 'Без этих обработчиков обрыв соединения завершит процесс. С ними запрос вернёт ошибку, а пул переподключится.',
  },
  {
    en: 'Each record gets a new connection, so no reconnect logic is needed. A real service would use a pool.',
    ru: 'На каждую запись своё соединение, поэтому обрыв не страшен. В настоящем сервисе был бы пул.',
  },
  {
    en: 'JDBC has its own URL format, so this reads the PG variables instead of DATABASE_URL.',
    ru: 'У JDBC свой формат URL, поэтому вместо DATABASE_URL читаем переменные PG*.',
  },
  { en: 'Packs the program and its dependencies into one jar.', ru: 'Собирает программу и её зависимости в один jar.' },
];
