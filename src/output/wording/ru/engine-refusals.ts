import type * as en from '../en/engine-refusals.js';

const useRealServer = 'Выполните сценарий на настоящем сервере: --postgres local.';

export const engineRefusals = {
  setting: (session, setting) =>
    `${session} изменил настройку ${setting}, которой управляет симулятор: через настройки он задаёт базу сессии и виртуальное время. Не меняйте ${setting}.`,
  isolation: (session, other) =>
    `${session} обращается к PostgreSQL, пока у ${other} открыта транзакция с изоляцией выше READ COMMITTED; встроенный PostgreSQL потерял бы её снимок. ${useRealServer}`,
  deferred: (session, other) =>
    `${session} обращается к PostgreSQL, пока у ${other} открыта транзакция в базе с отложенными ограничениями; встроенный PostgreSQL проверил бы их слишком рано. ${useRealServer}`,
  'comes-back': (session) =>
    `${session} продолжает транзакцию после запроса другой сессии, но встроенный PostgreSQL потерял бы часть её состояния: уже прочитанный id транзакции, курсор, настройку или advisory lock после savepoint, TRUNCATE или блокировку таблицы. Возможен только COMMIT или ROLLBACK. ${useRealServer}`,
  'not-parked': (session) =>
    `встроенный PostgreSQL не может сохранить состояние транзакции ${session} на время запроса другой сессии. ${useRealServer}`,
  'too-many': (session) =>
    `${session} превышает лимит открытых транзакций во встроенном PostgreSQL. Сначала завершите часть из них или выполните сценарий на настоящем сервере: --postgres local.`,
  waits: (session, other, why) => {
    const blocker = other === '' ? 'другую сессию' : other;
    const reason = why === '' ? 'такой запрос мог бы закончиться не так, как на сервере' : why;
    return `запрос ${session} должен ждать ${blocker}, но встроенный PostgreSQL здесь этого не умеет: ${reason}. ${useRealServer}`;
  },
  'lock-waits': (session, other) =>
    `${session} обращается к PostgreSQL, пока у ${other} открыта транзакция, а эта сборка встроенного PostgreSQL не распознаёт ожидание блокировок. ${useRealServer}`,
  views: (session, other) =>
    `${session} запрашивает состояние сессий сервера, пока у ${other} открыта транзакция; у встроенного PostgreSQL один backend на все сессии. ${useRealServer}`,
  'server-only': (session, words) =>
    `${session} использует ${words}, а для этого нужен отдельный backend; у встроенного PostgreSQL один backend на все сессии. ${useRealServer}`,
  'refused-sql': (session, words, why) =>
    `${session} отправляет ${words}, а такой SQL inbox-sim не выполняет даже с --postgres: ${why}.`,
  'own-schema': (session, database) =>
    `${session} указывает имя базы ${database} как схему, но на сервере эта схема называется иначе. Уберите имя схемы.`,
  'locked-table': (session) =>
    `${session} держит на таблице блокировку ACCESS EXCLUSIVE, и симулятор не может прочитать строки. Сначала завершите его транзакцию.`,
  'saved-state': () => 'на настоящем сервере нельзя сохранить и восстановить состояние базы.',
} satisfies typeof en.engineRefusals;

export const waitObstacles = {
  clause: (words) => `до ожидания запрос использует ${words}; вынесите эту часть в отдельный запрос`,
  function: (words) => `запрос вызывает ${words}, а после ожидания результат этой функции может быть другим`,
  sequence: () => 'запрос берёт значения из sequence сразу для нескольких строк; вставьте их по одной',
  conflict: (words) => `запрос мог пропустить дубликат в ${words}, а за время ожидания строки этой таблицы изменились`,
  exception: () => 'запрос получает дедлок или таймаут внутри блока с EXCEPTION',
} satisfies typeof en.waitObstacles;
