import type { LocalText } from '../../../common/model/text.ts';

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
  schemas: {
    en: 'verify provides the schema registry. Give each input topic its schema, as in "topics: {orders: {schema: ./order.avsc}}".',
    ru: 'Schema registry запускает сам verify. Укажите схему каждого входного топика, например "topics: {orders: {schema: ./order.avsc}}".',
  },
  input: {
    en: 'Add two or three records or requests to "input".',
    ru: 'Добавьте в "input" две-три записи или запроса.',
  },
  build: (name: string, folder: string, steps: string) => ({
    en: `Build ${name} in the folder "${folder}"${steps && ` with \`${steps}\``}.`,
    ru: `Соберите ${name} в папке "${folder}"${steps && ` командой \`${steps}\``}.`,
  }),
  guessedDockerfile: (image: string, path: string) => ({
    en: `Check that ${path} builds the image ${image}. The compose file does not say how the image is built.`,
    ru: `Проверьте, что образ ${image} собирается из ${path}. В compose-файле его сборка не описана.`,
  }),
  unknownBuild: (name: string) => ({
    en: `If ${name} is your service, build it, and check "run" and "cwd": the compose file names only its image. Otherwise, remove the process.`,
    ru: `Если ${name} — ваш сервис, соберите его и проверьте "run" и "cwd": в compose-файле указан только образ. Иначе удалите процесс.`,
  }),
  noProcess: {
    en: 'No container looks like your service. Write your start command in "run", and pass the server addresses in "env".',
    ru: 'Ни один контейнер не похож на ваш сервис. Запишите команду запуска в "run" и передайте адреса серверов в "env".',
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
  copiedData: (source: string, target: string) => ({
    en: `The Dockerfile copies ${source} to ${target}. If the service reads that path, pass it the local one.`,
    ru: `Dockerfile копирует ${source} в ${target}. Если сервис читает этот путь, передайте ему локальный.`,
  }),
  script: (name: string, path: string) => ({
    en: `Check that ${path}, which ${name} runs, uses no container paths or host names.`,
    ru: `Проверьте, что в скрипте ${path}, который запускает ${name}, нет путей и хостов контейнера.`,
  }),
  config: (name: string, path: string) => ({
    en: `If ${name} reads server addresses from ${path}, override them in "env" or "files".`,
    ru: `Если ${name} берёт адреса серверов из ${path}, переопределите их в "env" или "files".`,
  }),
  literals: {
    en: 'Values written in compose files and Dockerfiles are copied, even secrets.',
    ru: 'Значения из compose-файлов и Dockerfile скопированы как есть, даже секреты.',
  },
  references: (sources: readonly { readonly path: string | null; readonly names: readonly string[] }[]) => {
    const list = (from: string, shell: string) =>
      sources.map(({ path, names }) => `${[...new Set(names)].join(', ')} ${from} ${path ?? shell}`).join('; ');
    return {
      en: `Confirm that none of these variables names a real server or gives access to one. When verify starts, it reads ${list('from', 'your shell')}.`,
      ru: `Убедитесь, что эти переменные не указывают на настоящий сервер и не дают к нему доступа. При запуске verify прочитает ${list('из', 'вашего окружения')}.`,
    };
  },
  otherValues: (templates: string) => ({
    en: `Replace ${templates} with test values. verify reads the env files without the compose file, and gets other values than Compose.`,
    ru: `Замените ${templates} тестовыми значениями. verify читает env-файлы без compose-файла и получит не те значения, что Compose.`,
  }),
  shortened: (name: string, settings: string) => ({
    en: `Complete the addresses of ${name} (${settings}). Parts that come from an env file or the shell, such as a path or options, were left out.`,
    ru: `Допишите адреса ${name} (${settings}). Части из env-файла или окружения, например путь или параметры, не скопированы.`,
  }),
  possibleHosts: (name: string, settings: string) => ({
    en: `Check whether these values of ${name} are outside hosts (${settings}). Replace each host with a stub or a helper.`,
    ru: `Проверьте, нет ли среди значений ${name} внешних хостов (${settings}). Замените каждый хост заглушкой или вспомогательным процессом.`,
  }),
  oneWord: (name: string, template: string) => ({
    en: `Check ${template} in the command of ${name}. It contains spaces or quotes, and verify passes it as one word.`,
    ru: `Проверьте ${template} в команде ${name}. В значении есть пробелы или кавычки, а verify передаст его одним словом.`,
  }),
  dollar: (name: string, setting: string) => ({
    en: `Write a test value for ${setting} of ${name}. A reference cannot follow a "$".`,
    ru: `Укажите тестовое значение ${setting} для ${name}. Ссылка не может стоять сразу после "$".`,
  }),
  secretFile: (name: string, path: string) => ({
    en: `If ${name} reads the secret ${path}, pass it that path, and confirm that the file names no real server.`,
    ru: `Если ${name} читает секрет ${path}, передайте ему этот путь и убедитесь, что файл не указывает на настоящий сервер.`,
  }),
  privateSetup: (path: string) => ({
    en: `Add ${path} to "setup", and write out its path. "setup" does not expand variables in paths.`,
    ru: `Добавьте ${path} в "setup", записав путь полностью. В путях "setup" переменные не подставляются.`,
  }),
  privateVolume: (volume: string) => ({
    en: `The volume ${volume} was not read. If it holds sources or SQL, add its folder to "cwd" or "setup".`,
    ru: `Том ${volume} не прочитан. Если в нём исходники или SQL, добавьте его папку в "cwd" или "setup".`,
  }),
  imageVariable: (name: string, variable: string) => ({
    en: `If ${name} needs ${variable} outside its container, add it to "env".`,
    ru: `Если переменная ${variable} нужна ${name} и вне контейнера, добавьте её в "env".`,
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
  profiles: (names: string) => ({
    en: `Services of inactive profiles were left out (${names}). If you need them, set COMPOSE_PROFILES and draft again.`,
    ru: `Сервисы неактивных профилей пропущены (${names}). Если они нужны, задайте COMPOSE_PROFILES и создайте черновик заново.`,
  }),
  noReplicas: (name: string) => ({
    en: `${name} has no replicas, and was left out. Add it if it is part of the service.`,
    ru: `У ${name} ноль реплик, поэтому он пропущен. Добавьте его, если он относится к сервису.`,
  }),
  replicas: (name: string, count: string) => ({
    en: `Compose runs ${count} instances of ${name}. verify runs one, and a second in some schedules. Repeat the process under another name if you need more.`,
    ru: `Compose запускает несколько инстансов ${name} (${count}), а verify — один и в некоторых прогонах второй. Если нужно больше, повторите процесс под другим именем.`,
  }),
  ignoredKeys: (name: string, keys: string) => ({
    en: `Check whether ${name} works without these Compose keys, which were not carried over (${keys}).`,
    ru: `Проверьте, работает ли ${name} без этих ключей Compose: они не перенесены (${keys}).`,
  }),
  otherFiles: (variable: string) => ({
    en: `${variable} is set, but was ignored. Add what the service needs from the files that it names.`,
    ru: `Переменная ${variable} задана, но не учтена. Добавьте то, что нужно сервису из указанных в ней файлов.`,
  }),
  severalDocuments: (path: string) => ({
    en: `Only the first YAML document of ${path} was read. Add what the service needs from the others.`,
    ru: `Из ${path} прочитан только первый YAML-документ. Добавьте то, что нужно сервису из остальных.`,
  }),
  missingBase: (name: string) => ({
    en: `"extends" names ${name}, which is missing or extends itself. Fix it, and draft again.`,
    ru: `В "extends" указан ${name}, но его нет или он расширяет сам себя. Исправьте это и создайте черновик заново.`,
  }),
  unquoted: (value: string) => ({
    en: `Check the value ${value}. It was read as written, but Compose reformats it because it has no quotes.`,
    ru: `Проверьте значение ${value}. Оно прочитано как есть, но без кавычек Compose меняет его формат.`,
  }),
  invalidEnvFile: (path: string, line: number) => ({
    en: `${path} was not read, because line ${line} is not NAME=value, or has an unclosed quote. Fix it, and draft again.`,
    ru: `Файл ${path} не прочитан: строка ${line} не имеет вида NAME=value, или в ней не закрыта кавычка. Исправьте её и создайте черновик заново.`,
  }),
  incomplete: (path: string, names: string) => ({
    en: `Check the values in ${path} that use an unset variable, which is read as empty (${names}). Single quotes keep a "$" as it is.`,
    ru: `Проверьте в ${path} значения с незаданной переменной: она читается как пустая (${names}). В одинарных кавычках "$" остаётся как есть.`,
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
    en: `Add the topics that ${name} creates to "topics". Their names or partitions come from variables or a script.`,
    ru: `Добавьте в "topics" топики, которые создаёт ${name}. Их имена или число партиций берутся из переменных или скрипта.`,
  }),
  defaultPartitions: (count: string) => ({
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
