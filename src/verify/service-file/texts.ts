import { limits } from '../../common/base/limits.js';
import type { FileProblem, SkipReason } from '../../common/model/diagnostic.js';
import type { Expected } from '../../common/model/expected.js';
import type { LocalText } from '../../common/model/text.js';
import { serviceLimits } from './limits.js';

const text = (en: string, ru: string): LocalText => ({ en, ru });
const expect = (en: string, ru: string): Expected => ({ is: 'described', text: { en, ru } });

/** Error message fragments that follow the word "expected". */
export const expected = {
  service: expect('a service with "processes" and "input"', 'описание сервиса с ключами "processes" и "input"'),
  variable: expect(
    'a variable name: Latin letters, digits and "_", not starting with a digit',
    'имя переменной: латинские буквы, цифры и "_", не с цифры',
  ),
  variables: expect(
    'a mapping from variables to values, such as {LOG_LEVEL: debug}',
    'словарь «переменная: значение», например {LOG_LEVEL: debug}',
  ),
  filePath: expect(
    'a relative path without "..", such as config/app.yaml',
    'относительный путь без "..", например config/app.yaml',
  ),
  otherPath: (path: string) => expect(`another path: ${path} is already a file`, `другой путь: ${path} — уже файл`),
  requestPath: expect(
    'a path that starts with "/", such as /orders',
    'путь, который начинается с "/", например /orders',
  ),
  headerName: expect('an HTTP header name, such as X-Request-Id', 'имя HTTP-заголовка, например X-Request-Id'),
  headerValue: expect('one line of ASCII characters', 'одна строка из символов ASCII'),
  json: expect(
    'a mapping, a list, or a string with JSON; use "body" for other text',
    'словарь, список или строка с JSON; для другого текста есть "body"',
  ),
  wait: expect('a duration from 1ms to 1h, such as 30s', 'длительность от 1ms до 1h, например 30s'),
  oneOf: (keys: readonly string[]) =>
    expect(`exactly one of the keys ${keys.join(', ')}`, `ровно один из ключей ${keys.join(', ')}`),
  atMostOneOf: (keys: readonly string[]) =>
    expect(`at most one of the keys ${keys.join(', ')}`, `не больше одного из ключей ${keys.join(', ')}`),
  processes: expect(
    `1 to ${serviceLimits.processes} processes by name, such as {api: {run: ./bin/api}}`,
    `от 1 до ${serviceLimits.processes} процессов с именами, например {api: {run: ./bin/api}}`,
  ),
  underTest: expect(
    'at least one process without "helper: true": the service itself',
    'хотя бы один процесс без "helper: true": сам сервис',
  ),
  route: expect(
    'a path with or without a method, such as "GET /users/*"; write * for an id, and omit the query string',
    'путь с методом или без него, например "GET /users/*"; вместо id пишите *, а query не указывайте',
  ),
  routes: expect(
    'a mapping from routes to responses, such as {GET /keys: {file: ./jwks.json}}',
    'словарь «маршрут: ответ», например {GET /keys: {file: ./jwks.json}}',
  ),
  base64: expect('bytes in Base64, such as CgJlMQ==', 'байты в Base64, например CgJlMQ=='),
  saved: expect(
    'a mapping from names to response fields, such as {order: json.id}',
    'словарь «имя: часть ответа», например {order: json.id}',
  ),
  savedName: expect('a name of Latin letters, digits, "_" and "-"', 'имя из латинских букв, цифр, "_" и "-"'),
  otherSavedName: expect(
    'a unique name: an earlier input already uses this one',
    'другое имя: это уже занято выше в "input"',
  ),
  partOfResponse: expect(
    'body, or a part such as json.id, json.items.0.id or header.Location',
    'body или часть ответа, например json.id, json.items.0.id или header.Location',
  ),
  partOfOutput: expect(
    'output, or a part of it such as json.id or json.items.0.id',
    'output или часть вывода, например json.id или json.items.0.id',
  ),
  fewerCopies: expect(
    `at most ${serviceLimits.copies} copies in all "repeat" keys together`,
    `не больше ${serviceLimits.copies} копий во всех "repeat" вместе`,
  ),
  besideRun: (key: string) =>
    ['save', 'idempotent'].includes(key)
      ? expect(`"${key}" inside "http", or next to "run"`, `"${key}" внутри "http" или рядом с "run"`)
      : expect(`"${key}" only next to "run"`, `"${key}" только рядом с "run"`),
  stubs: expect(`at most ${serviceLimits.stubs} stubs`, `не больше ${serviceLimits.stubs} заглушек`),
  someInput: expect(
    'at least one input, such as {send: {topic: orders, value: {id: e1}}}',
    'хотя бы одна запись или запрос, например {send: {topic: orders, value: {id: e1}}}',
  ),
  fewerInputs: expect(
    `at most ${serviceLimits.inputs} records and requests in total; a few of each kind are enough`,
    `не больше ${serviceLimits.inputs} записей и запросов в сумме; хватит нескольких каждого вида`,
  ),
  partitionOf: (topic: string, count: number) =>
    expect(
      `a partition below ${count}, or more partitions for ${topic} in "topics"`,
      `номер партиции меньше ${count}; число партиций у ${topic} задаётся в "topics"`,
    ),
  otherPort: expect('another port: this one is used twice in the file', 'другой порт: этот встречается в файле дважды'),
  database: expect(
    'a command, as in {run: ...}: with "postgres: none" there is no database for SQL',
    'команда {run: ...}: при "postgres: none" базы для SQL нет',
  ),
  command: expect('a command that starts the service', 'команда, которая запускает сервис'),
};

const literal = text(`write $\${ for a literal \${`, `чтобы оставить \${ как есть, напишите $\${`);

/** Why a template cannot be filled in. */
export const templateProblems = {
  syntax: text(
    `a template is a name in braces, such as \${postgres.url}; ${literal.en}`,
    `шаблон — это имя в фигурных скобках, например \${postgres.url}; ${literal.ru}`,
  ),
  unquoted: text(
    'inside braces or brackets, YAML needs quotes around the whole value',
    'внутри скобок YAML требует взять всё значение в кавычки',
  ),
  misspelt: (names: string) => text(`did you mean ${names}?`, `возможно, имелось в виду ${names}?`),
  unknown: (names: string) => text(`available: ${names}; ${literal.en}`, `доступны: ${names}; ${literal.ru}`),
  shellVariable: (name: string) =>
    text(
      `write \${env.${name}} for a variable from your environment, or $\${${name}} to pass it to the service unexpanded`,
      `напишите \${env.${name}}, чтобы взять переменную из вашего окружения, или $\${${name}}, чтобы оставить её сервису`,
    ),
  noStubs: text('there are no stubs; add one to "stubs"', 'заглушек нет; добавьте её в "stubs"'),
  noPostgres: text(
    'the file says "postgres: none"; remove one of the two',
    'в файле указано "postgres: none"; уберите одно из двух',
  ),
  whosePort: (process: string) =>
    text(
      `each process has its own port; specify the process, as in \${processes.${process}.port}`,
      `у каждого процесса свой порт; укажите процесс, например \${processes.${process}.port}`,
    ),
  unset: (name: string) =>
    text(`the variable ${name} is not set; export it first`, `переменная ${name} не задана; сначала экспортируйте её`),
  inData: {
    saved: text(
      `a record or a request can reference only \${saved.NAME}, a value from an earlier response, and \${n}, the counter of "repeat"; a command in "run" can reference addresses too; ${literal.en}`,
      `в записи или запросе доступны только \${saved.NAME} (часть одного из прошлых ответов) и \${n} (счётчик "repeat"); адреса доступны команде в "run"; ${literal.ru}`,
    ),
    stubs: text(
      `a stub response can reference only a stub address, as in \${stubs.NAME.url}; ${literal.en}`,
      `в ответе заглушки доступен только адрес заглушки, например \${stubs.NAME.url}; ${literal.ru}`,
    ),
  },
  notSaved: (names: readonly string[]) =>
    names.length === 0
      ? text(
          'no earlier input saves anything; add "save: {id: json.id}" to the request that returns the value',
          'ни один вход до этого ничего не сохраняет; добавьте "save: {id: json.id}" в запрос, в ответе на который это есть',
        )
      : text(`earlier inputs save only ${names.join(', ')}`, `входы до этого сохраняют только ${names.join(', ')}`),
  noRepeat: text(
    'the counter needs "repeat" in the same "send" or "http", as in "repeat: 100"',
    'счётчику нужен "repeat" в том же "send" или "http", например "repeat: 100"',
  ),
  savedElsewhere: text(
    'only a later item of "input" can reference a saved value',
    'сохранённое значение доступно только следующим элементам "input"',
  ),
};

const mebibytes = (bytes: number) => bytes / 2 ** 20;

/** Overrides for the default messages, which refer to a scenario. */
export const fileProblems: Partial<Record<FileProblem, LocalText>> = {
  missing: text('there is no such file; check the path', 'такого файла нет; проверьте путь'),
  'too-large': text(
    `it is larger than ${mebibytes(limits.scenarioBytes)} MiB; remove what the service does not need`,
    `он больше ${mebibytes(limits.scenarioBytes)} MiB; уберите то, что сервису не нужно`,
  ),
};

const asCommand = text(
  'a service file runs a command as "setup: [{run: ...}]"',
  'команду записывают в файле сервиса как "setup: [{run: ...}]"',
);

export const otherFileProblems = {
  notSql: text(
    `there is no such SQL file or folder; check the path; ${asCommand.en}`,
    `такого файла SQL или папки нет; проверьте путь; ${asCommand.ru}`,
  ),
  program: text(`it is a program, not SQL; ${asCommand.en}`, `это программа, а не SQL; ${asCommand.ru}`),
  noFolder: text('there is no such folder; check the path', 'такой папки нет; проверьте путь'),
  tooMuch: text(
    `the service's files exceed ${mebibytes(serviceLimits.filesChars)} MiB in total; ${asCommand.en}`,
    `файлы сервиса в сумме больше ${mebibytes(serviceLimits.filesChars)} MiB; ${asCommand.ru}`,
  ),
  noLines: text(
    'it has no records; write one JSON value on each line',
    'в нём нет записей; пишите по одному значению JSON на строке',
  ),
  array: text(
    `it is a JSON array; write each item on a separate line, as jq -c '.[]' does`,
    `это массив JSON; запишите каждый элемент на отдельной строке, как это делает jq -c '.[]'`,
  ),
  notJson: (line: number) =>
    text(
      `line ${line} is not JSON; write one JSON value on each line, and other text as {"$value": "text"}`,
      `строка ${line} — не JSON; пишите по одному значению JSON на строке, а другой текст — как {"$value": "текст"}`,
    ),
  envelope: (line: number) =>
    text(
      `line ${line} must look like {"$key": "anna", "$headers": {"name": "text"}, "$partition": 0, "$value": ...}, where only "$value" is required`,
      `строка ${line} должна выглядеть как {"$key": "anna", "$headers": {"имя": "текст"}, "$partition": 0, "$value": ...}, где обязателен только "$value"`,
    ),
};

export const skipAdvice: Readonly<Record<SkipReason, LocalText>> = {
  'not-flyway': text(
    'the folder has Flyway migrations, whose names look like V2__name.sql; rename it, or list it in "setup"',
    'в папке миграции Flyway, а их имена выглядят как V2__name.sql; переименуйте его или перечислите в "setup"',
  ),
  callback: text(
    'Flyway callbacks are not run; if the service needs it, list it in "setup"',
    'колбэки Flyway не выполняются; если он нужен сервису, перечислите его в "setup"',
  ),
  'looks-down': text(
    'it looks like a down migration; if it must run, rename it or list it in "setup"',
    'он похож на down-миграцию; если он нужен, переименуйте его или перечислите в "setup"',
  ),
  'not-sql': text(`only .sql files run; ${asCommand.en}`, `выполняются только файлы .sql; ${asCommand.ru}`),
};

/** The same kind of fragments as in `expected`, for the items of `expect`. */
export const expectationProblems = {
  eventCount: expect(
    '"topic" with "count" and no other key, such as {topic: orders, count: 2}',
    '"topic" и "count" без других ключей, например {topic: orders, count: 2}',
  ),
  noPostgres: expect(
    'either a query or "postgres: none"; remove one of the two',
    'либо запрос, либо "postgres: none"; уберите одно из двух',
  ),
  query: expect(
    'a query that starts with SELECT, WITH, VALUES or TABLE',
    'запрос, который начинается с SELECT, WITH, VALUES или TABLE',
  ),
  row: expect(
    'a list or a mapping for each row, as in rows: [[1]]',
    'список или словарь для каждой строки, например rows: [[1]]',
  ),
  noTemplate: expect(
    'a literal value, because templates do not work in "expect"',
    'само значение: шаблоны в "expect" не работают',
  ),
  database: (names: readonly string[]) =>
    expect(
      `the key "database" with one of these names: ${names.join(', ')}`,
      `ключ "database" с одним из имён: ${names.join(', ')}`,
    ),
};
