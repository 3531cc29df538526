import type { Language, LocalText } from '../../../common/model/text.ts';
import { type ExampleName, inLanguage } from './template.ts';

const camelCaseMethods = ['begin', 'tryInbox', 'saveHistory', 'commit', 'rollback'] as const;

const repositories = {
  go: { file: 'repository.go', methods: ['Begin', 'TryInbox', 'SaveHistory', 'Commit', 'Rollback'] },
  typescript: { file: 'repository.ts', methods: camelCaseMethods },
  python: { file: 'repository.py', methods: ['begin', 'try_inbox', 'save_history', 'commit', 'rollback'] },
  java: { file: 'SqlRepository.java', methods: camelCaseMethods },
} as const;

/** Returns the homework instructions. They state every rule that the example's unit test checks. */
export function taskLines(name: ExampleName, language: Language): string[] {
  const t = inLanguage(language);
  const isGo = name === 'go';
  const [applied, duplicate] = isGo ? ['OutcomeApplied', 'OutcomeAlreadyApplied'] : ['"applied"', '"already-applied"'];
  const { file, methods } = repositories[name];
  const [begin, tryInbox, saveHistory, commit, rollback] = methods;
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

The methods of repo send the SQL; they are in ${file}. The rules:
  1. Use one transaction. Pass the event's id to ${tryInbox}, and the unchanged
     event to ${saveHistory}.${isGo ? ' Pass ctx to each method that takes it.' : ''}
  2. Return ${applied} only after ${commit} succeeds.
  3. For a duplicate, call neither ${saveHistory} nor ${commit}, and return
     ${duplicate}. A duplicate is not an error.
  4. If ${begin}, ${tryInbox}, ${saveHistory} or ${commit} fails,
     ${isGo ? 'return OutcomeUnknown with that same error' : 'let that same exception propagate'}. Do not wrap it,
     and do not retry: the event is redelivered.
  5. After a successful ${begin}, call ${rollback} exactly once, unless ${commit}
     succeeds. Never call it after a successful ${commit} or a failed ${begin}.
  6. An error from ${rollback} must not change the result.

You are done when the unit test passes, and "inbox-sim check" passes every
lesson and trial.`,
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

SQL отправляют методы repo, они лежат в ${file}. Правила:
  1. Транзакция одна. В ${tryInbox} передайте id события, а в ${saveHistory} само
     событие без изменений.${isGo ? ' Передавайте ctx во все методы, где он нужен.' : ''}
  2. Возвращайте ${applied} только после успешного ${commit}.
  3. Для дубля не вызывайте ни ${saveHistory}, ни ${commit} и верните
     ${duplicate}. Дубль не считается ошибкой.
  4. Если ${begin}, ${tryInbox}, ${saveHistory} или ${commit} завершился ошибкой,
     ${isGo ? 'верните OutcomeUnknown и ту же самую ошибку' : 'пробросьте то же самое исключение'}, без обёртки
     и без ретраев: событие придёт снова.
  5. После успешного ${begin} вызовите ${rollback} ровно один раз, если не было
     успешного ${commit}. После успешного ${commit} или неудачного ${begin} вызывать
     его нельзя.
  6. Ошибка ${rollback} не должна менять результат.

Задание выполнено, когда проходит юнит-тест, а в "inbox-sim check" проходят
все уроки и испытания.`,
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
  {
    en: 'The repository runs one transaction at a time. A failed call raises an exception.',
    ru: 'Репозиторий держит не больше одной транзакции. Неудачный вызов выбрасывает исключение.',
  },
  {
    en: "Inserts the event's inbox row. Returns false for a duplicate.",
    ru: 'Вставляет запись в inbox. Для дубля возвращает false.',
  },
  {
    en: 'After a failed BEGIN or ROLLBACK, the connection must not return to the pool.',
    ru: 'После неудачного BEGIN или ROLLBACK соединение нельзя возвращать в пул.',
  },
  {
    en: 'The connection is in autocommit mode, so only begin() starts a transaction.',
    ru: 'Соединение работает в режиме autocommit, поэтому транзакцию открывает только begin().',
  },
  {
    en: 'Tests the calls and the result of the handler, which SQL does not show. It needs no database.',
    ru: 'Проверяет вызовы и результат обработчика: по SQL их не видно. База данных не нужна.',
  },
  {
    en: 'A repository in memory that records its calls. Each failure happens once.',
    ru: 'Репозиторий в памяти, который записывает вызовы. Каждый сбой срабатывает один раз.',
  },
  {
    en: 'Delivers an event while the listed calls fail, and compares the calls and the result.',
    ru: 'Доставляет событие, пока перечисленные вызовы падают, и сравнивает вызовы и результат.',
  },
  {
    en: 'The failure "reply" means that the server committed, but its reply was lost.',
    ru: 'Сбой "reply" означает, что сервер выполнил коммит, но ответ потерялся.',
  },
];
