import type * as en from './unsupported-sql.en.ts';

const defineInSchema = 'опишите это в "schema" базы';
const removeIt = 'уберите это';
const unsupportedSessionState = (stateName: string) => ({
  why: `запрос инварианта может только читать строки, а ${stateName} принадлежит сессии`,
  instead: 'перенесите это в шаг или обработчик: там это разрешено',
});

export const unsupportedSql = {
  copy: {
    why: 'ей нужен поток данных от клиента или файл на сервере',
    instead: 'вставьте строки через INSERT или задайте их в "rows" базы',
  },
  'schema-change': { why: 'схему нельзя менять по ходу сценария', instead: defineInSchema },
  'temporary-table': {
    why: 'симулятор следит только за таблицами из схемы',
    instead: defineInSchema,
  },
  'select-into': {
    why: 'она создаёт таблицу',
    instead: `таблицу опишите в "schema" базы, а значение сохраните через "as"`,
  },
  'session-setting': {
    why: 'такая настройка переживает транзакцию, а настройками сессии управляет симулятор',
    instead: 'используйте SET LOCAL внутри транзакции',
  },
  'search-path': {
    why: 'через search_path симулятор выбирает базу сессии',
    instead: 'укажите базу актора в "actors"',
  },
  notification: {
    why: 'слушать канал могут только сессии акторов и кода в сценарии, а инвариант не может отправлять уведомления',
    instead: 'выполните это в шаге или в коде процесса',
  },
  'prepared-statement': unsupportedSessionState('prepared statement'),
  'cursor-with-hold': unsupportedSessionState('курсор WITH HOLD'),
  'session-lock': unsupportedSessionState('эта блокировка'),
  'sequence-memory': unsupportedSessionState('последнее значение sequence'),
  'transaction-id': {
    why: 'номер транзакции в виде числа или текста зависит от того, что выполнялось раньше',
    instead: 'возьмите pg_current_xact_id() и pg_current_snapshot() и не приводите их к другому типу',
  },
  role: { why: 'роли и права не симулируются', instead: removeIt },
  'two-phase-commit': {
    why: 'подготовленные транзакции выключены, как и по умолчанию в PostgreSQL',
    instead: 'напишите две обычные транзакции: один commit может пройти без другого',
  },
  library: { why: 'она загружает библиотеку на сервере', instead: removeIt },
  maintenance: { why: 'базу обслуживает сам симулятор, и сценарий от этого не зависит', instead: removeIt },
  server: { why: 'она затрагивает весь сервер, а не только базу сценария', instead: removeIt },
  extension: {
    why: 'доступны только расширения из поставки PGlite и только в "schema"',
    instead: 'уберите его (у pg_dump есть --exclude-extension)',
  },
  schema: {
    why: 'после начала шагов схемы менять нельзя',
    instead: 'создайте схему в "schema" базы',
  },
  'server-file': { why: 'она читает файлы на сервере', instead: 'задайте строки в "rows" базы' },
  sleep: { why: 'время в сценарии виртуальное', instead: 'добавьте шаг "advance: 5s"' },
  'other-server': {
    why: 'из одной базы нельзя подключиться к другой',
    instead: 'прочитайте данные одним шагом, сохраните через "as" и запишите другим',
  },
} satisfies typeof en.unsupportedSql;
