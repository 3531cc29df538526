import type * as en from './failure.en.ts';
import { adviseOnTransactionId } from './transaction-id-advice.ts';
import { renamedSchema, unsupportedReasons } from './unsupported-reasons.ru.ts';
import { unsupportedSql } from './unsupported-sql.ru.ts';

/** Errors that stop a run. */
export const failure = {
  postgresSays: (message) => `PostgreSQL сообщает: ${message}`,
  refused: (statement) => `${statement} не допускается`,
  invariantWrites: (message) =>
    `инвариант должен только читать, а этот запрос меняет данные; PostgreSQL сообщает: ${message}`,
  noQuery: 'инвариант должен быть выборкой, а эта команда строк не возвращает',
  postgresRefuses: 'PostgreSQL вернул ошибку; её текст выведен в stderr.',
  extensionInUse: (extension, schema) =>
    `на сервере расширение ${extension} стоит в схеме ${schema}, где есть объекты, которые сценарию трогать нельзя; укажите в --postgres пустую базу`,
  renamedSchema,
  transactionLeftOpen: 'в SQL схемы не закрыта транзакция',
  noTable: (table, knownNames) => `таблицы "${table}" нет${knownNames === '' ? '' : `; есть ${knownNames}`}`,
  noColumn: (table, column, knownNames) => `в ${table} нет столбца "${column}"; есть ${knownNames}`,
  caughtError: (code) =>
    `Если ваш код намеренно перехватывает эту ошибку, добавьте процессу "expected-errors: ${code}".`,
  dataError: (code) => `Если SQL верный, а ошибку вызывают данные, добавьте процессу "expected-errors: ${code}".`,
  engineCrash: 'встроенный PostgreSQL остановился на этом запросе:',
  tryRealServer: 'Для запуска на настоящем сервере добавьте --postgres local к "run" или "test".',
  afterTheSteps: 'после шагов',
  stepLabel: (step) => `шаг ${step}`,
  engine: unsupportedReasons,
  unsupportedSql,
  transactionIdAdvice: (name: string) => adviseOnTransactionId(name).ru,
  stopped: {
    'statement-time': (limit) => `запрос выполнялся дольше ${limit}`,
    'scenario-time': (limit) => `запросы сценария в сумме выполнялись дольше ${limit}`,
    memory: (limit) => `inbox-sim занял больше ${limit} памяти`,
    'answer-rows': (limit) => `запрос вернул больше ${limit} строк`,
    'answer-bytes': (limit) => `запрос вернул больше ${limit}; сократите выборку`,
    'loop-lines': (limit) => `циклы в коде выполнили больше ${limit} команд`,
    broken: () => 'PostgreSQL перестал отвечать: запрос закрыл свою сессию или уронил базу',
    program: () => 'программа не может продолжить работу',
    'server-gone': () => 'соединение с сервером потеряно',
  },
  raise: (flag) => ` (лимит можно поднять через ${flag})`,
} satisfies typeof en.failure;
