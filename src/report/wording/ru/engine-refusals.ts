import type * as en from '../en/engine-refusals.js';

const advice = 'Выполните сценарий на настоящем сервере: --postgres URL.';

/** The same in Russian. */
export const engineRefusals = {
  setting: (session, setting) =>
    `${session} изменил настройку ${setting}, а она принадлежит симулятору: по настройкам сессия находит свою базу и виртуальные часы. Не меняйте ${setting}.`,
  isolation: (session, other) =>
    `${session} обращается к PostgreSQL, пока у ${other} открыта транзакция с изоляцией выше READ COMMITTED; встроенный PostgreSQL потерял бы её снимок. ${advice}`,
  deferred: (session, other) =>
    `${session} обращается к PostgreSQL, пока у ${other} открыта транзакция в базе с отложенными ограничениями; встроенный PostgreSQL проверил бы их слишком рано. ${advice}`,
  'comes-back': (session) =>
    `${session} продолжает транзакцию после запроса другой сессии, а часть её во встроенном PostgreSQL пропала бы: показанный номер транзакции, курсор, настройка или рекомендательная блокировка после точки сохранения, очищенная или заблокированная таблица. Там её можно только завершить, COMMIT или ROLLBACK. ${advice}`,
  'not-parked': (session) =>
    `в транзакции ${session} есть то, чего встроенный PostgreSQL не может сохранить, пока обращается другая сессия. ${advice}`,
  'too-many': (session) =>
    `у ${session} на одну открытую транзакцию больше, чем может держать встроенный PostgreSQL. Сначала завершите часть из них или выполните сценарий на настоящем сервере: --postgres URL.`,
  waits: (session, other, why) => {
    const whom = other === '' ? 'другую сессию' : other;
    const reason = why === '' ? 'такой запрос мог бы закончиться не так, как на сервере' : why;
    return `запрос ${session} должен ждать ${whom}, но встроенный PostgreSQL здесь этого не умеет: ${reason}. ${advice}`;
  },
  'lock-waits': (session, other) =>
    `${session} обращается к PostgreSQL, пока у ${other} открыта транзакция, а эта сборка встроенного PostgreSQL не показывает, когда запрос ждёт. ${advice}`,
  views: (session, other) =>
    `${session} спрашивает, какие сессии видит сервер, пока у ${other} открыта транзакция; у встроенного PostgreSQL одна сессия на всех. ${advice}`,
  'server-only': (session, words) =>
    `${session} использует ${words}, а для этого нужна собственная сессия; у встроенного PostgreSQL одна сессия на всех. ${advice}`,
  'own-schema': (session, database) =>
    `${session} называет в запросе свою базу ${database}, а на сервере эта схема зовётся иначе. Уберите имя схемы.`,
  'locked-table': (session) =>
    `${session} никого не подпускает к таблице, и её строки не прочитать. Сначала завершите его транзакцию.`,
  'saved-state': () => 'на сервере строки нельзя вернуть.',
} satisfies typeof en.engineRefusals;

export const waitObstacles = {
  statement: (words) => `это ${words}, а ждать могут только INSERT, UPDATE, DELETE и SELECT ... FOR UPDATE`,
  clause: (words) =>
    `в запросе есть ${words}, а ждать может только запрос к одной таблице; другую таблицу можно читать в подзапросе`,
  query: () =>
    'подзапрос ссылается на строку внешнего запроса, блокирует строки или вызывает функцию, ответ которой может измениться',
  function: (words) => `запрос вызывает ${words}, а после ожидания ответ этой функции может быть другим`,
  table: (words) => `запрос пишет в ${words}, а у этой таблицы есть триггеры, правила или секции`,
  view: (words) => `запрос идёт через представление ${words}; укажите саму таблицу`,
  range: (words) => `в запросе есть ${words}; обойдитесь WHERE и LIMIT`,
  sequence: () => 'запрос берёт номера из последовательности сразу для нескольких строк; вставьте их по одной',
  parent: (words) => `запрос ссылается на строку ${words}, ключ которой записали заново во время ожидания`,
  'key-share': () => 'в запросе FOR KEY SHARE, а одну из его строк обновили во время ожидания; возьмите FOR SHARE',
  'no-key': (words) => `у таблицы ${words} нет первичного ключа`,
  'key-column': (words) => `запрос меняет ${words}, столбец уникального ключа`,
  rows: () => 'до этой строки запрос уже изменил или заблокировал другие; обработайте строки по одной',
} satisfies typeof en.waitObstacles;
