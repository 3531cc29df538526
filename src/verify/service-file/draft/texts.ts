import type { LocalText } from '../../../common/model/text.js';

/** The errors, the header and the `todo` items of a draft. */
export const draftTexts = {
  notCompose: (file: string) => ({
    en: `${file} is not a compose file: it has no "services"`,
    ru: `${file} — не compose-файл: в нём нет "services"`,
  }),
  invalidYaml: (file: string, line: number) => ({
    en: `${file} is not valid YAML; check line ${line}`,
    ru: `в ${file} ошибка YAML; проверьте строку ${line}`,
  }),
  invalidAlias: (file: string) => ({
    en: `${file} has a YAML alias that cannot be expanded; check its anchors`,
    ru: `в ${file} есть алиас YAML, который не удаётся раскрыть; проверьте якоря`,
  }),
  header: (file: string) => ({
    en: `Drafted from ${file}. Resolve each item of "todo", and then delete it.`,
    ru: `Черновик по ${file}. Выполните каждый пункт из "todo" и удалите его.`,
  }),
  tools: (names: string) => ({
    en: `Left out, because verify does not need them: ${names}`,
    ru: `Пропущены, потому что не нужны для verify: ${names}`,
  }),
  input: {
    en: 'Add two or three records or requests to "input".',
    ru: 'Добавьте в "input" две-три записи или запроса.',
  },
  build: (name: string, folder: string, steps: string) => ({
    en: `Build ${name} in the folder "${folder}"${steps && ` with \`${steps}\``}.`,
    ru: `Соберите ${name} в папке "${folder}"${steps && ` командой \`${steps}\``}.`,
  }),
  noProcess: {
    en: 'The compose file builds no service. Write your start command in "run", and pass the server addresses in "env".',
    ru: 'Compose-файл не собирает ни одного сервиса. Запишите команду запуска в "run" и передайте адреса серверов в "env".',
  },
  fixedPorts: (keys: string) => ({
    en: `If the service always connects to the published ports on localhost, add ${keys}.`,
    ru: `Если сервис всегда подключается к опубликованным портам на localhost, добавьте ${keys}.`,
  }),
  noCommand: (name: string) => ({
    en: `Write the start command of ${name} in "run".`,
    ru: `Запишите команду запуска ${name} в "run".`,
  }),
  containerPath: (name: string, path: string) => ({
    en: `Replace ${path} in the settings of ${name}. It exists only in the container.`,
    ru: `Замените ${path} в настройках ${name}: вне контейнера этого нет.`,
  }),
  script: (name: string, path: string) => ({
    en: `Check that ${path}, which ${name} runs, uses no container paths or host names.`,
    ru: `Проверьте, что в скрипте ${path}, который запускает ${name}, нет путей и хостов контейнера.`,
  }),
  config: (name: string, path: string) => ({
    en: `If ${name} reads server addresses from ${path}, override them in "env" or "files".`,
    ru: `Если ${name} берёт адреса серверов из ${path}, переопределите их в "env" или "files".`,
  }),
  secrets: (name: string, variables: string) => ({
    en: `Possible secrets of ${name} were not copied (${variables}). If the placeholder does not work, write a test value or \${env.NAME}.`,
    ru: `Возможные секреты ${name} не скопированы (${variables}). Если плейсхолдер не подходит, укажите тестовое значение или \${env.NAME}.`,
  }),
  addresses: (name: string, variables: string) => ({
    en: `Outside addresses of ${name} were removed (${variables}). Point them to a stub or a helper if they are needed.`,
    ru: `Внешние адреса ${name} удалены (${variables}). Если они нужны, направьте их на заглушку или вспомогательный процесс.`,
  }),
  noAddress: (name: string, server: string) => ({
    en: `No variable gives ${name} the host and port of ${server}. Find where it reads them, and pass them in "env" or "files".`,
    ru: `Ни одна переменная не передаёт ${name} хост и порт ${server}. Найдите, откуда он их берёт, и передайте их в "env" или "files".`,
  }),
  noServers: (name: string) => ({
    en: `No variable points ${name} to PostgreSQL or Kafka. Pass their addresses in "env" or "files", or remove the process.`,
    ru: `Ни одна переменная не направляет ${name} в PostgreSQL или Kafka. Передайте их адреса в "env" или "files" либо удалите процесс.`,
  }),
  ports: (name: string, ports: string) => ({
    en: `Check whether ${name} listens on ${ports}. Parallel schedules and other processes would share that port, so use \${port} or turn it off.`,
    ru: `Проверьте, слушает ли ${name} порт ${ports}. Он окажется общим для параллельных прогонов и других процессов, поэтому используйте \${port} или отключите его.`,
  }),
  variableName: (name: string, variable: string) => ({
    en: `Pass ${variable} to ${name} in another way. A shell does not accept that variable name.`,
    ru: `Передайте ${variable} в ${name} другим способом. Shell не принимает такое имя переменной.`,
  }),
  profile: (name: string) => ({
    en: `Compose starts ${name} only with a profile. Remove the process if it is not part of the service.`,
    ru: `Compose запускает ${name} только с профилем. Удалите процесс, если он не относится к сервису.`,
  }),
  unsupported: (name: string, image: string) => ({
    en: `verify does not provide ${name}${name === image ? '' : ` (${image})`}. If it is needed, add it as a process, a helper or a stub.`,
    ru: `verify не запускает ${name}${name === image ? '' : ` (${image})`}. Если он нужен, добавьте его как процесс, вспомогательный процесс или заглушку.`,
  }),
  stubs: (names: string) => ({
    en: `Check the responses of the stubs (${names}). By default, a stub returns 200 and {}.`,
    ru: `Проверьте ответы заглушек (${names}). По умолчанию заглушка отвечает 200 и {}.`,
  }),
  job: (name: string) => ({
    en: `If ${name} prepares the database or the topics, do the same in "setup" or "topics".`,
    ru: `Если ${name} готовит базу или топики, сделайте то же в "setup" или "topics".`,
  }),
  initScript: (path: string) => ({
    en: `The init script ${path} is not plain SQL. If it creates tables, add them to "setup".`,
    ru: `Init-скрипт ${path} — не обычный SQL. Если он создаёт таблицы, добавьте их в "setup".`,
  }),
  severalDatabases: (path: string) => ({
    en: `Split ${path} at each \\connect, and add each part to the "setup" of its database.`,
    ru: `Разделите ${path} по командам \\connect и добавьте каждую часть в "setup" её базы.`,
  }),
  unknownTopics: (name: string) => ({
    en: `Add the topics that ${name} creates to "topics". Its script computes their names or partitions.`,
    ru: `Добавьте в "topics" топики, которые создаёт ${name}. Его скрипт вычисляет их имена или число партиций.`,
  }),
  defaultPartitions: (count: number) => ({
    en: `The broker creates topics with ${count} partitions, and verify with one. List your topics in "topics".`,
    ru: `Брокер создаёт топики с числом партиций ${count}, а verify — с одной. Перечислите свои топики в "topics".`,
  }),
  unset: (names: string) => ({
    en: `Check the values that use unset variables (${names}). They were read as empty.`,
    ru: `Проверьте значения с незаданными переменными (${names}). Они прочитаны как пустые.`,
  }),
  missingFile: (path: string) => ({
    en: `${path} is missing or unreadable. Add what the service needs from it.`,
    ru: `Файла ${path} нет, или его не удаётся прочитать. Добавьте то, что нужно из него сервису.`,
  }),
  sampleFile: (path: string) => ({
    en: `Check the values from ${path}, which was read in place of the missing env file.`,
    ru: `Проверьте значения из ${path}: он прочитан вместо отсутствующего env-файла.`,
  }),
} satisfies Record<string, LocalText | ((...args: never[]) => LocalText)>;
