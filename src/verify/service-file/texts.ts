import { limits } from '../../common/base/limits.ts';
import type { FileProblem, SkipReason } from '../../common/model/diagnostic.ts';
import { expectedText } from '../../common/model/expected.ts';
import type { LocalText } from '../../common/model/text.ts';
import { serviceLimits } from './limits.ts';

/** Error message fragments that follow the word "expected". */
export const expected = {
  service: expectedText({
    en: 'a service with "processes" and "input"',
    ru: 'описание сервиса с ключами "processes" и "input"',
  }),
  variable: expectedText({
    en: 'a variable name: Latin letters, digits and "_", not starting with a digit',
    ru: 'имя переменной: латинские буквы, цифры и "_", не с цифры',
  }),
  variables: expectedText({
    en: 'a mapping from variables to values, such as {LOG_LEVEL: debug}',
    ru: 'словарь «переменная: значение», например {LOG_LEVEL: debug}',
  }),
  credential: expectedText({
    en: 'one line of up to 1000 characters, without templates',
    ru: 'одна строка до 1000 символов, без шаблонов',
  }),
  filePath: expectedText({
    en: 'a relative path without "..", such as config/app.yaml',
    ru: 'относительный путь без "..", например config/app.yaml',
  }),
  otherPath: (path: string) =>
    expectedText({ en: `another path: ${path} is already a file`, ru: `другой путь: ${path} — уже файл` }),
  requestPath: expectedText({
    en: 'a path that starts with "/", such as /orders',
    ru: 'путь, который начинается с "/", например /orders',
  }),
  headerName: expectedText({
    en: 'an HTTP header name, such as X-Request-Id',
    ru: 'имя HTTP-заголовка, например X-Request-Id',
  }),
  headerValue: expectedText({ en: 'one line of ASCII characters', ru: 'одна строка из символов ASCII' }),
  json: expectedText({
    en: 'a mapping, a list, or a string with JSON; use "body" for other text',
    ru: 'словарь, список или строка с JSON; для другого текста есть "body"',
  }),
  wait: expectedText({ en: 'a duration from 1ms to 1h, such as 30s', ru: 'длительность от 1ms до 1h, например 30s' }),
  oneOf: (keys: readonly string[]) =>
    expectedText({ en: `exactly one of the keys ${keys.join(', ')}`, ru: `ровно один из ключей ${keys.join(', ')}` }),
  atMostOneOf: (keys: readonly string[]) =>
    expectedText({
      en: `at most one of the keys ${keys.join(', ')}`,
      ru: `не больше одного из ключей ${keys.join(', ')}`,
    }),
  processes: expectedText({
    en: `1 to ${serviceLimits.processes} processes by name, such as {api: {run: ./bin/api}}`,
    ru: `от 1 до ${serviceLimits.processes} процессов с именами, например {api: {run: ./bin/api}}`,
  }),
  underTest: expectedText({
    en: 'at least one process without "helper: true": the service itself',
    ru: 'хотя бы один процесс без "helper: true": сам сервис',
  }),
  route: expectedText({
    en: 'a path with or without a method, such as "GET /users/*"; write * for an id, and omit the query string',
    ru: 'путь с методом или без него, например "GET /users/*"; вместо id пишите *, а query не указывайте',
  }),
  routes: expectedText({
    en: 'a mapping from routes to responses, such as {GET /keys: {file: ./jwks.json}}',
    ru: 'словарь «маршрут: ответ», например {GET /keys: {file: ./jwks.json}}',
  }),
  base64: expectedText({ en: 'bytes in Base64, such as CgJlMQ==', ru: 'байты в Base64, например CgJlMQ==' }),
  saved: expectedText({
    en: 'a mapping from names to response fields, such as {order: json.id}',
    ru: 'словарь «имя: часть ответа», например {order: json.id}',
  }),
  savedName: expectedText({
    en: 'a name of Latin letters, digits, "_" and "-"',
    ru: 'имя из латинских букв, цифр, "_" и "-"',
  }),
  otherSavedName: expectedText({
    en: 'a unique name: an earlier input already uses this one',
    ru: 'другое имя: это уже занято выше в "input"',
  }),
  partOfResponse: expectedText({
    en: 'body, or a part such as json.id, json.items.0.id or header.Location',
    ru: 'body или часть ответа, например json.id, json.items.0.id или header.Location',
  }),
  partOfOutput: expectedText({
    en: 'output, or a part of it such as json.id or json.items.0.id',
    ru: 'output или часть вывода, например json.id или json.items.0.id',
  }),
  fewerCopies: expectedText({
    en: `at most ${serviceLimits.copies} copies in all "repeat" keys together`,
    ru: `не больше ${serviceLimits.copies} копий во всех "repeat" вместе`,
  }),
  besideRun: (key: string) =>
    ['save', 'idempotent'].includes(key)
      ? expectedText({ en: `"${key}" inside "http", or next to "run"`, ru: `"${key}" внутри "http" или рядом с "run"` })
      : expectedText({ en: `"${key}" only next to "run"`, ru: `"${key}" только рядом с "run"` }),
  stubs: expectedText({ en: `at most ${serviceLimits.stubs} stubs`, ru: `не больше ${serviceLimits.stubs} заглушек` }),
  someInput: expectedText({
    en: 'at least one input, such as {send: {topic: orders, value: {id: e1}}}',
    ru: 'хотя бы одна запись или запрос, например {send: {topic: orders, value: {id: e1}}}',
  }),
  fewerInputs: expectedText({
    en: `at most ${serviceLimits.inputs} records and requests in total; a few of each kind are enough`,
    ru: `не больше ${serviceLimits.inputs} записей и запросов в сумме; хватит нескольких каждого вида`,
  }),
  partitionOf: (topic: string, count: number) =>
    expectedText({
      en: `a partition below ${count}, or more partitions for ${topic} in "topics"`,
      ru: `номер партиции меньше ${count}; число партиций у ${topic} задаётся в "topics"`,
    }),
  otherPort: expectedText({
    en: 'another port: this one is used twice in the file',
    ru: 'другой порт: этот встречается в файле дважды',
  }),
  database: expectedText({
    en: 'a command, as in {run: ...}: with "postgres: none" there is no database for SQL',
    ru: 'команда {run: ...}: при "postgres: none" базы для SQL нет',
  }),
  command: expectedText({ en: 'a command that starts the service', ru: 'команда, которая запускает сервис' }),
};

const escapeAdvice = { en: `write $\${ for a literal \${`, ru: `чтобы оставить \${ как есть, напишите $\${` };

/** Why a template cannot be filled in. */
export const templateProblems = {
  syntax: {
    en: `a template is a name in braces, such as \${postgres.url}; ${escapeAdvice.en}`,
    ru: `шаблон — это имя в фигурных скобках, например \${postgres.url}; ${escapeAdvice.ru}`,
  },
  unquoted: {
    en: 'inside braces or brackets, YAML needs quotes around the whole value',
    ru: 'внутри скобок YAML требует взять всё значение в кавычки',
  },
  misspelt: (names: string) => ({ en: `did you mean ${names}?`, ru: `возможно, имелось в виду ${names}?` }),
  unknown: (names: string) => ({
    en: `available: ${names}; ${escapeAdvice.en}`,
    ru: `доступны: ${names}; ${escapeAdvice.ru}`,
  }),
  shellVariable: (name: string) => ({
    en: `write \${env.${name}} for a variable from your environment, or $\${${name}} to pass it to the service unexpanded`,
    ru: `напишите \${env.${name}}, чтобы взять переменную из вашего окружения, или $\${${name}}, чтобы оставить её сервису`,
  }),
  noStubs: { en: 'there are no stubs; add one to "stubs"', ru: 'заглушек нет; добавьте её в "stubs"' },
  noPostgres: {
    en: 'the file says "postgres: none"; remove one of the two',
    ru: 'в файле указано "postgres: none"; уберите одно из двух',
  },
  ambiguousPort: (process: string) => ({
    en: `each process has its own port; specify the process, as in \${processes.${process}.port}`,
    ru: `у каждого процесса свой порт; укажите процесс, например \${processes.${process}.port}`,
  }),
  unset: (name: string) => ({
    en: `the variable ${name} is not set; export it first`,
    ru: `переменная ${name} не задана; сначала экспортируйте её`,
  }),
  inData: {
    saved: {
      en: `a record or a request can reference only \${saved.NAME}, a value from an earlier response, and \${n}, the counter of "repeat"; a command in "run" can reference addresses too; ${escapeAdvice.en}`,
      ru: `в записи или запросе доступны только \${saved.NAME} (часть одного из прошлых ответов) и \${n} (счётчик "repeat"); адреса доступны команде в "run"; ${escapeAdvice.ru}`,
    },
    stubs: {
      en: `a stub response can reference only \${request.json.PATH}, \${request.header.NAME}, \${uuid} and a stub address, as in \${stubs.NAME.url}; ${escapeAdvice.en}`,
      ru: `в ответе заглушки доступны только \${request.json.PATH}, \${request.header.NAME}, \${uuid} и адрес заглушки, например \${stubs.NAME.url}; ${escapeAdvice.ru}`,
    },
  },
  notSaved: (names: readonly string[]) =>
    names.length === 0
      ? {
          en: 'no earlier input saves anything; add "save: {id: json.id}" to the request that returns the value',
          ru: 'ни один вход до этого ничего не сохраняет; добавьте "save: {id: json.id}" в запрос, в ответе на который это есть',
        }
      : {
          en: `earlier inputs save only ${names.join(', ')}`,
          ru: `входы до этого сохраняют только ${names.join(', ')}`,
        },
  noRepeat: {
    en: 'the counter needs "repeat" in the same "send" or "http", as in "repeat: 100"',
    ru: 'счётчику нужен "repeat" в том же "send" или "http", например "repeat: 100"',
  },
  savedElsewhere: {
    en: 'only a later item of "input" can reference a saved value',
    ru: 'сохранённое значение доступно только следующим элементам "input"',
  },
};

const mebibytes = (bytes: number) => bytes / 2 ** 20;

/** Overrides for the default messages, which refer to a scenario. */
export const fileProblems: Partial<Record<FileProblem, LocalText>> = {
  missing: { en: 'there is no such file; check the path', ru: 'такого файла нет; проверьте путь' },
  'too-large': {
    en: `it is larger than ${mebibytes(limits.scenarioBytes)} MiB; remove what the service does not need`,
    ru: `он больше ${mebibytes(limits.scenarioBytes)} MiB; уберите то, что сервису не нужно`,
  },
};

const commandAdvice = {
  en: 'a service file runs a command as "setup: [{run: ...}]"',
  ru: 'команду записывают в файле сервиса как "setup: [{run: ...}]"',
};

export const otherFileProblems = {
  notCreated: {
    en: 'it does not exist; create the file or folder first',
    ru: 'такого пути нет; сначала создайте файл или папку',
  },
  notSql: {
    en: `there is no such SQL file or folder; check the path; ${commandAdvice.en}`,
    ru: `такого файла SQL или папки нет; проверьте путь; ${commandAdvice.ru}`,
  },
  program: { en: `it is a program, not SQL; ${commandAdvice.en}`, ru: `это программа, а не SQL; ${commandAdvice.ru}` },
  noFolder: { en: 'there is no such folder; check the path', ru: 'такой папки нет; проверьте путь' },
  tooMuch: {
    en: `the service's files exceed ${mebibytes(serviceLimits.filesChars)} MiB in total; ${commandAdvice.en}`,
    ru: `файлы сервиса в сумме больше ${mebibytes(serviceLimits.filesChars)} MiB; ${commandAdvice.ru}`,
  },
  noLines: {
    en: 'it has no records; write one JSON value on each line',
    ru: 'в нём нет записей; пишите по одному значению JSON на строке',
  },
  array: {
    en: `it is a JSON array; write each item on a separate line, as jq -c '.[]' does`,
    ru: `это массив JSON; запишите каждый элемент на отдельной строке, как это делает jq -c '.[]'`,
  },
  notJson: (line: number) => ({
    en: `line ${line} is not JSON; write one JSON value on each line, and other text as {"$value": "text"}`,
    ru: `строка ${line} — не JSON; пишите по одному значению JSON на строке, а другой текст — как {"$value": "текст"}`,
  }),
  envelope: (line: number) => ({
    en: `line ${line} must look like {"$key": "anna", "$headers": {"name": "text"}, "$partition": 0, "$value": ...}, where only "$value" is required`,
    ru: `строка ${line} должна выглядеть как {"$key": "anna", "$headers": {"имя": "текст"}, "$partition": 0, "$value": ...}, где обязателен только "$value"`,
  }),
};

export const skipAdvice = (tool = ''): Readonly<Record<SkipReason, LocalText>> => ({
  'not-flyway': {
    en: 'the folder has Flyway migrations, whose names look like V2__name.sql; rename it, or list it in "setup"',
    ru: 'в папке миграции Flyway, а их имена выглядят как V2__name.sql; переименуйте его или перечислите в "setup"',
  },
  'not-read': {
    en: `the folder has migrations of ${tool}, which does not run this file; if it must run, list it in "setup"`,
    ru: `в папке миграции ${tool}, а этот инструмент такой файл не выполняет; если он нужен, перечислите его в "setup"`,
  },
  'looks-down': {
    en: 'it looks like a down migration; if it must run, rename it or list it in "setup"',
    ru: 'он похож на down-миграцию; если он нужен, переименуйте его или перечислите в "setup"',
  },
});

/** The same kind of fragments as in `expected`, for the items of `expect`. */
export const expectationProblems = {
  eventCount: expectedText({
    en: '"topic" with "count" and no other key, such as {topic: orders, count: 2}',
    ru: '"topic" и "count" без других ключей, например {topic: orders, count: 2}',
  }),
  callCount: expectedText({
    en: '"stub" with "count" and optionally "route", such as {stub: payments, route: POST /charges, count: 2}',
    ru: '"stub" и "count", по желанию с "route", например {stub: payments, route: POST /charges, count: 2}',
  }),
  stub: (names: readonly string[]) =>
    expectedText({
      en: `a name from "stubs"${names.length > 0 ? `: ${names.join(', ')}` : ', but the file declares none'}`,
      ru: `имя из "stubs"${names.length > 0 ? `: ${names.join(', ')}` : ', но в файле нет заглушек'}`,
    }),
  noPostgres: expectedText({
    en: 'either a query or "postgres: none"; remove one of the two',
    ru: 'либо запрос, либо "postgres: none"; уберите одно из двух',
  }),
  query: expectedText({
    en: 'a query that starts with SELECT, WITH, VALUES or TABLE',
    ru: 'запрос, который начинается с SELECT, WITH, VALUES или TABLE',
  }),
  row: expectedText({
    en: 'a list or a mapping for each row, as in rows: [[1]]',
    ru: 'список или словарь для каждой строки, например rows: [[1]]',
  }),
  noTemplate: expectedText({
    en: 'a literal value, because templates do not work in "expect"',
    ru: 'само значение: шаблоны в "expect" не работают',
  }),
  database: (names: readonly string[]) =>
    expectedText({
      en: `the key "database" with one of these names: ${names.join(', ')}`,
      ru: `ключ "database" с одним из имён: ${names.join(', ')}`,
    }),
};
