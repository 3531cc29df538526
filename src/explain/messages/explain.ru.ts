import { diagnostics } from './diagnostics.ru.ts';
import type { en } from './explain.en.ts';
import { identifiers } from './identifiers.ru.ts';
import { operations } from './operations.ru.ts';
import { sqlStates } from './postgres.ru.ts';
import { serviceKeys } from './service-keys.ru.ts';
import { settings } from './settings.ru.ts';
import { setupKeys } from './setup-keys.ru.ts';
import { stepKeys } from './step-keys.ru.ts';
import { verify } from './verify.ru.ts';
import { words } from './words.ru.ts';

export const ru = {
  kinds: {
    word: { one: 'термин', many: 'термины' },
    identifier: { one: 'имя из кода уроков', many: 'имена из кода уроков' },
    outcome: { one: 'результат обработки', many: 'результаты обработки' },
    program: { one: 'программа', many: 'программы' },
    'program-option': { one: 'параметр программы', many: 'параметры программ' },
    variant: { one: 'вариант программы', many: 'варианты программ' },
    command: { one: 'команда в коде процесса', many: 'команды в коде процесса' },
    step: { one: 'шаг', many: 'шаги' },
    operation: { one: 'операция', many: 'операции' },
    key: { one: 'ключ сценария', many: 'ключи сценария' },
    'service-key': { one: 'ключ файла сервиса', many: 'ключи файла сервиса' },
    'course-key': { one: 'ключ файла курса', many: 'ключи файла курса' },
    value: { one: 'значение ключа', many: 'значения ключей' },
    setting: { one: 'настройка Kafka', many: 'настройки Kafka' },
    sqlstate: { one: 'код ошибки PostgreSQL', many: 'коды ошибок PostgreSQL' },
    fault: { one: 'сбой', many: 'сбои' },
    invariant: { one: 'инвариант', many: 'инварианты' },
    diagnostic: { one: 'ошибка в сценарии', many: 'ошибки в сценарии' },
    warning: { one: 'предупреждение о сценарии', many: 'предупреждения о сценарии' },
    'service-diagnostic': { one: 'ошибка в файле сервиса или курса', many: 'ошибки в файле сервиса или курса' },
    refusal: { one: 'причина запрета SQL-команды', many: 'причины запрета SQL-команд' },
    'verify-outcome': { one: 'итог расписания в verify', many: 'итоги расписаний в verify' },
    'verify-schedule': { one: 'вид расписания в verify', many: 'виды расписаний в verify' },
  },
  wrong: 'Неправильно:',
  right: 'Правильно:',
  example: 'Пример:',
  restOmitted: '(Остальная часть сценария не показана.)',
  asKey: (name) => `Как ключ в файле (с двоеточием): inbox-sim explain ${name}:`,
  watchIt: (scenario) => `Урок об этом: inbox-sim run ${scenario}`,
  mentionedIn: 'Ещё встречается в уроках:',
  onlyInLessons: (words) => `Термина «${words}» нет, но это встречается в уроках:`,
  moreLessons: (count) => `и ещё ${count}`,
  didYouMean: (nearest) => `Или вы имели в виду ${nearest.join(', ')}?`,
  refused: (reason, alternative) => `Эта команда запрещена: ${reason}. Что делать: ${alternative}.`,
  heading: 'inbox-sim explain <термин или код> расскажет подробнее:',
  alsoExplained:
    'Ещё можно спросить про любой ключ сценария (until) или файла сервиса (recovery-timeout), значение (earliest), вариант (no-inbox), настройку Kafka (session.timeout.ms) и код ошибки PostgreSQL (40001).',
  whereToWrite: 'Где пишется:',
  topLevel: 'на верхнем уровне файла',
  placeholders: { name: '<имя>', actor: '<актор>', operation: '<операция>' },
  innerKeys: (names) => `Вложенные ключи: ${names}.`,
  values: (names) => `Значения: ${names}.`,
  sentBy: (programs) => `Есть в программах: ${programs}.`,
  kafkaDefault: (value) => `По умолчанию в Kafka: ${value}.`,
  selectors: {
    first: `В выражении — первая строка или запись переменной: \${batch.first.seq}.`,
    last: `В выражении — последняя строка или запись переменной: \${batch.last.offset}.`,
    next: `В выражении — offset после записи, его и нужно коммитить: \${batch.last.next}.`,
  },
  service: {
    file: 'Файл YAML, из которого "inbox-sim verify" узнаёт, как запустить ваш сервис и что ему отправить.',
    template:
      'Имя в файле сервиса, вместо которого подставляется адрес или путь текущего прогона. Работает в "run", "cwd", "env" и "files".',
    otherTemplates: `\${port} — порт, который должен слушать этот процесс, \${files} — папка с конфигами, \${folder} — папка с файлом сервиса, \${tls.ca} — файл сертификата, которому должен доверять клиент с TLS, \${env.NAME} — переменная из вашего окружения, \${env-files.FILE.NAME} — переменная из env-файла. Во входных данных \${saved.NAME} — часть одного из прошлых ответов. Чтобы оставить \${ как есть, напишите $\${.`,
    restOmitted: '(Остальная часть файла сервиса не показана.)',
    keys: serviceKeys,
  },
  oneWordSql: 'SQL-команда из одного слова. В шаге актора считается SQL, а не опечаткой в имени операции.',
  builtInSchema: (tables) => `Встроенная схема. Её таблицы: ${tables}. Пример ниже создаёт такие же.`,
  later: 'При "later" сбой длится, пока не закончатся шаги.',
  unknown: (term, nearest) =>
    `не знаю термина «${term}»; ${nearest.length > 0 ? `может быть, ${nearest.join(', ')}?` : '"inbox-sim explain" покажет весь список.'}`,
  diagnostics,
  outcomes: {
    applied:
      'База подтвердила commit: данные события сохранены именно при этой доставке. Запись считается обработанной. В коде на Go это OutcomeApplied.',
    'already-applied':
      'Обработчик нашёл запись в inbox: событие уже приходило, и его данные сохранены. INSERT ... ON CONFLICT DO NOTHING в этом случае не возвращает строк, и это нормально. Запись считается обработанной. В коде на Go это OutcomeAlreadyApplied.',
    unknown:
      'Результат неизвестен: обработчик получил ошибку и не знает, сохранились ли данные. Если на COMMIT нет ответа, он мог и выполниться, и не выполниться. Такая запись не считается обработанной и не даёт сдвинуть offset. Всё выяснится при повторной доставке. В коде на Go это OutcomeUnknown.',
    rejected:
      'Запись невозможно обработать: например, в ней не JSON. Консьюмер отправляет её в DLQ — топик, который указан у группы в "dead-letter". Запись считается обработанной, только когда брокер сохранил копию, поэтому перед коммитом offset дождитесь ack.',
  },
  words,
  identifiers,
  keys: { ...setupKeys, ...stepKeys },
  operations,
  settings,
  sqlStates,
  verify,
} satisfies typeof en;
