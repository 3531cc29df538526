import { pluralize } from '../../common/messages/pluralize.ru.ts';
import { partitionText, recordText } from '../../common/model/place-text.ts';
import { brokerFacts, sides } from '../../simulator/messages/broker.ru.ts';
import type { ServeWording } from './serve.en.ts';

const fromClient = (client: string | null) => (client === null ? '' : ` от ${client}`);
const records = (count: number) => pluralize(count, 'запись', 'записи', 'записей');
const exampleRule = '"commit-offset past 1: lost-reply"';

export const serve = {
  facts: brokerFacts,
  sides,
  places: {
    partition: (place, form) => partitionText(place, 'ru', form),
    records: (place, first, last = first) =>
      first === last
        ? recordText({ ...place, offset: first }, 'ru')
        : `offset с ${first} по ${last} в ${partitionText(place, 'ru', 'inside')}`,
  },

  simulated: 'По этому адресу работает симулятор брокера Kafka.',
  security: (hasCaFile) =>
    `SASL и TLS необязательны. ${hasCaFile ? 'Клиент с TLS должен доверять файлу из TLS_CA.' : 'Чтобы получить файл сертификата, добавьте --tls.'}`,
  forwarded: (address) =>
    `Запросы уходят в кластер ${address}. Доступны только новые топики и группы, в конце они будут удалены.`,
  hints: {
    stop: 'Остановить: Ctrl-C.',
    lines: `Введите правило, например ${exampleRule}, либо release, disarm или expire КЛИЕНТ. Остановить: Ctrl-C.`,
  },
  loaded: (scenario, branch, topics, count, offsets) => {
    const branchNote = branch === null ? '' : `, ветка ${branch}`;
    const offsetsNote = offsets > 0 ? `, закоммиченных offset: ${offsets}` : '';
    return `Из ${scenario}${branchNote}: ${pluralize(topics, 'топик', 'топика', 'топиков')}, ${records(count)}${offsetsNote}.`;
  },
  stoppedAt: (step) => `Шаг ${step} выполняет не продюсер, поэтому он и следующие шаги не выполняются.`,
  settings: (settings) => `Настройки брокера: ${settings}.`,
  notApplied: (settings) => `К настоящему кластеру не применяются: ${settings}.`,
  preparing: (doneCount) => `Подготовка записей сценария: ${doneCount}`,
  loading: (doneCount, total) => `Отправка записей сценария: ${doneCount} из ${total}`,

  topicCreated: (topic, partitions, client) =>
    `${client === null ? 'создан' : `${client} создал`} топик ${topic}: ${pluralize(partitions, 'партиция', 'партиции', 'партиций')}`,
  topicAltered: (topic, client, settings) =>
    `${client === null ? 'изменены' : `${client} изменил`} настройки топика ${topic}${settings === null ? '' : `; теперь: ${settings.join(', ') || 'значения по умолчанию'}`}`,
  topicDeleted: (topic, client) => `${client === null ? 'удалён' : `${client} удалил`} топик ${topic}`,
  partitionsAdded: (topic, previousReplicas, currentReplicas) =>
    `партиций в топике ${topic} теперь ${currentReplicas}, было ${previousReplicas}`,
  record: (place, client, content, id) =>
    `${place}${fromClient(client)}${id === null ? '' : `, в транзакции ${id}`}: ${content}`,
  content: (key, value) => {
    const keyText = key === null ? 'без ключа' : `ключ ${key}`;
    const valueText = value === null ? 'без значения (tombstone)' : `значение ${value}`;
    return `${keyText}, ${valueText}`;
  },
  batch: (count, first) => `${records(count)}; первая: ${first}`,
  bytes: (count) => pluralize(count, 'байт', 'байта', 'байт'),
  duplicateDropped: (client, place) =>
    `${client} снова отправил ${place}; продюсер идемпотентный, и брокер отбросил дубль`,
  committed: (group, partitionName, offset, client, previousOffset) =>
    `группа ${group}: ${client === null ? 'закоммичен' : `${client} закоммитил`} offset ${offset} в ${partitionName}${previousOffset === null ? '' : `, откат с ${previousOffset}`}`,
  groupDeleted: (group) => `группа ${group} удалена`,
  joins: (member, group) => `${member} вступает в группу ${group}`,
  rebalanced: (group, generation, assignments) => `ребаланс группы ${group} завершён (${generation}): ${assignments}`,
  assignment: (member, partitions) => `у ${member} ${partitions || 'партиций нет'}`,
  unassignedPartitions: (partitions) => `${partitions} до следующего ребаланса никто не читает`,
  compacted: (partitionName, counts) => {
    const removedCounts = counts.map(([cause, count]) => {
      const phrases = {
        superseded: pluralize(count, 'устаревшую запись', 'устаревшие записи', 'устаревших записей'),
        tombstone: `${count} tombstone`,
        aborted: pluralize(count, 'отменённую запись', 'отменённые записи', 'отменённых записей'),
        marker: pluralize(count, 'маркер транзакции', 'маркера транзакций', 'маркеров транзакций'),
      };
      return phrases[cause];
    });
    return `${partitionName}: compaction удаляет ${removedCounts.join(', ')}`;
  },
  transactions: {
    initialized: (client, id, epoch, fencedProducer) =>
      `${client} получил transactional.id ${id} (эпоха ${epoch})${fencedProducer === null ? '' : `; прежний продюсер ${fencedProducer} отстранён (fenced)`}`,
    committed: (id) => `транзакция ${id} закоммичена`,
    aborted: (id, cause) => {
      const reasons = {
        producer: ' своим продюсером',
        timeout: ': истёк transaction.timeout.ms',
        fenced: ': продюсер заново инициализировал этот id',
      };
      return `транзакция ${id} отменена${reasons[cause]}`;
    },
    marker: (place, outcome, id) => `${place}: маркер ${outcome === 'commit' ? 'коммита' : 'отмены'} транзакции ${id}`,
    offsetSent: (group, partitionName, offset, id) =>
      `группа ${group}: offset ${offset} в ${partitionName} ждёт конца транзакции ${id}`,
    idExpired: (id) => `transactional.id ${id} истёк и удалён (transactional.id.expiration.ms)`,
    timingOut: (id) => `отменяем транзакцию ${id}, как по таймауту`,
    noneOpen: (requested) => `отменять нечего: у ${requested} нет открытой транзакции`,
  },
  replicas: {
    node: {
      running: (node) => `брокер ${node} работает`,
      stalled: (node) => `брокер ${node} завис: как фолловер он не копирует записи`,
      stopped: (node) => `брокер ${node} остановлен`,
    },
    offline: (partitionName) => `${partitionName}: лидера нет`,
    elected: (partitionName, leader, isUnclean, inSync) =>
      `${partitionName}: новый лидер — брокер ${leader}${isUnclean ? ' (unclean election)' : ''}; в ISR: ${inSync}`,
    inSync: (partitionName, currentReplicas, previousReplicas) =>
      `${partitionName}: в ISR теперь ${currentReplicas} (было: ${previousReplicas})`,
    realCluster: 'Брокерами настоящего кластера отсюда управлять нельзя.',
    none: 'Нет топика с несколькими репликами. Создайте топик с replication factor от 2.',
    noSuchNode: (first, last) => `Номера брокеров: от ${first} до ${last}.`,
    wrongState: {
      running: (node) => `Брокер ${node} работает. Напишите "stall ${node}" или "stop ${node}".`,
      stalled: (node) => `Брокер ${node} завис. Напишите "catch-up ${node}" или "stop ${node}".`,
      stopped: (node) => `Брокер ${node} остановлен. Напишите "start ${node}".`,
    },
  },
  omittedLines: ({ records: count, commits, transactions, other }) => {
    const parts: string[] = [];
    if (count > 0) parts.push(records(count));
    if (commits > 0) parts.push(`${pluralize(commits, 'коммит', 'коммита', 'коммитов')} offset`);
    if (transactions > 0) parts.push(pluralize(transactions, 'транзакция', 'транзакции', 'транзакций'));
    if (other > 0) parts.push(pluralize(other, 'другая строка', 'другие строки', 'других строк'));
    return `слишком много строк; не показано: ${parts.join(', ')}`;
  },

  request: (operation, client, target) => `${operation} от ${client}${target && ` (${target})`}`,
  offsetOf: (offset, partitionName) => `offset ${offset} в ${partitionName}`,
  ofGroup: (group) => `группа ${group}`,
  injectedError: 'в ответе ошибка',
  injectedPartitionError: 'в ответе ошибка для партиций из правила',
  storedOnly: (partitions) => `брокер сохранил только записи для ${partitions}`,
  heldFor: (note, duration) => (duration === null ? `${note}, пока вы его не отпустите` : `${note} на ${duration}`),
  messageReleased: (request, isRequest) => `${request}: ${isRequest ? 'запрос' : 'ответ'} отпущен`,
  clientGetsReply: 'клиент наконец получил ответ',
  clientDisconnected: 'клиент уже отключился и не знает результата',

  refused: (client, reason) => `отказ клиенту${client === null ? '' : ` ${client}`}: ${reason}`,
  offers: {
    serve: {
      ca: 'файл, который "serve --tls" печатает как TLS_CA',
      credentials: 'KAFKA_USERNAME и KAFKA_PASSWORD',
      own: '--kafka-username и --kafka-password',
    },
    library: {
      ca: 'файл, который возвращает caFile()',
      credentials: 'username и password брокера',
      own: 'опциях username и password',
    },
    verify: {
      ca: 'файл ${tls.ca}',
      credentials: '${kafka.username} и ${kafka.password}',
      own: '"username" и "password" внутри "kafka" в файле сервиса',
    },
  },
  tls: {
    certificate: 'он не доверяет TLS-сертификату сервера.',
    'tls-abandoned': 'он отключился во время TLS handshake; скорее всего, он не доверяет сертификату.',
    'tls-failed': (detail) =>
      `его TLS handshake не удался (${detail}). Проверьте его настройки TLS: сервер поддерживает TLS 1.2 и 1.3.`,
    trust: {
      kafka: (ca) =>
        `Передайте ему ${ca}: задайте ssl.ca.location, в Java — ssl.truststore.location и ssl.truststore.type=PEM, в Node — NODE_EXTRA_CA_CERTS.`,
      postgres: (ca) => `Передайте ему ${ca}: задайте sslrootcert, в Node можно и NODE_EXTRA_CA_CERTS.`,
    },
  },
  sasl: {
    mechanism: (name) =>
      `inbox-sim не поддерживает его механизм SASL ${name}. Задайте в sasl.mechanism PLAIN, SCRAM-SHA-256 или SCRAM-SHA-512.`,
    'sasl-username': (username) => `пользователя SCRAM ${username} нет.`,
    'sasl-password': (username) => `неверный пароль SCRAM для ${username}.`,
    logIn: (credentials, own) =>
      `Укажите в sasl.username и sasl.password (в Java — в sasl.jaas.config) ${credentials} или задайте свои в ${own}.`,
    exchange: (detail) => `его обмен SASL некорректен (${detail}). Проверьте sasl.mechanism.`,
  },
  rejections: {
    'consumer-protocol':
      'у него новый протокол групп (KIP-848), а с --kafka inbox-sim его не поддерживает. Задайте group.protocol=classic или работайте с симулированной Kafka.',
    'streams-protocol':
      'у него протокол групп Kafka Streams (KIP-1071), а inbox-sim его не поддерживает. Задайте group.protocol=classic.',
    mixedProtocols: (group, protocol) =>
      `в группе ${group} уже есть участники с group.protocol=${protocol}, а два протокола в одной группе inbox-sim не поддерживает. Задайте всем участникам один group.protocol или сначала остановите остальных.`,
    'share-groups': 'ему нужна share group (KIP-932), а здесь их нет. Используйте группу консьюмеров.',
    'not-kafka': 'у него другой протокол, например HTTP. Этот адрес нужно указать клиенту Kafka как bootstrap server.',
    unsupported: (api, version) =>
      `запрос ${api} v${version} не поддерживается. Выключите функцию, которая его шлёт, или дайте клиенту самому выбрать версии.`,
    unsupportedApi: (api) =>
      `inbox-sim не поддерживает ${api} и отвечает ошибкой. Выключите функцию, которая отправляет этот запрос.`,
    'other-settings':
      'он меняет настройки брокера или группы, а inbox-sim меняет только настройки топика. Выключите функцию, которая это делает.',
    'broken-request': (detail) =>
      `его запрос не удалось разобрать (${detail}), соединение закрыто. Проверьте версию Kafka в настройках клиента.`,
    'broken-batch': (detail) => `его батч нельзя сохранить (${detail}). Нужен формат записей Kafka 0.11 или новее.`,
    limits: {
      connections: (count) => `открыто уже ${count} соединений, это лимит. Закройте ненужных клиентов.`,
      requestBytes: (size) => `его запрос больше ${size} МиБ. Уменьшите батчи.`,
      bufferedBytes: (size) => `запросы всех клиентов, ждущие ответа, заняли больше ${size} МиБ. Шлите меньше за раз.`,
      unpackedBytes: (size) => `его запрос после распаковки больше ${size} МиБ. Уменьшите батчи.`,
      storedBytes: (size) => `брокер хранит уже ${size} МиБ, это лимит. Удалите записи или топики.`,
      requestMilliseconds: (seconds) =>
        `его запрос не пришёл целиком за ${seconds} с. Проверьте, не на паузе ли клиент.`,
    },
    topicSetting: (topic, setting) =>
      `симулятор не поддерживает ${setting} у топика ${topic}. Уберите эту настройку или используйте --kafka.`,
    foreign: {
      topic: (name) => `топик ${name} в настоящем кластере создан не этим запуском. Возьмите новое имя.`,
      group: (name) => `группа ${name} в настоящем кластере создана не этим запуском. Возьмите новый group.id.`,
    },
  },
  unreachable: (address, detail) => `настоящий брокер ${address} недоступен (${detail})`,

  postgres: {
    local: 'DATABASE_URL указывает на новый локальный PostgreSQL; в конце он будет удалён.',
    onServer: (place) => `DATABASE_URL указывает на новую базу ${place}; в конце она будет удалена.`,
    tables: (schemas) => `Таблицы сценария: ${schemas}.`,
    inSchema: (database, schema) => `из базы ${database} — в схеме ${schema}`,
    noTables: (database, detail) => `не удалось создать таблицы базы ${database}: ${detail}`,
    rows: (count) => pluralize(count, 'строка', 'строки', 'строк'),
    confirmed: (slot, unconfirmedCount) =>
      `слот ${slot}: позиция подтверждена; неподтверждённых транзакций: ${unconfirmedCount}`,
    keepsLocks: 'PostgreSQL ещё не закоммитил и держит блокировки',
    refused: (reason) => `отказ клиенту PostgreSQL: ${reason}`,
    rejections: {
      replication:
        'ему нужна репликация, а забытый слот заполнил бы диск вашего сервера. Укажите "--postgres local": на временном сервере она разрешена.',
      'physical-replication':
        'ему нужна физическая репликация, а она копирует весь сервер. Для логической подключайтесь с replication=database.',
      'slot-name': 'имя его слота репликации длиннее 56 символов. Выберите имя покороче.',
      'not-postgres': 'у него другой протокол, например HTTP. Передайте DATABASE_URL драйверу PostgreSQL.',
      'unknown-database': (name, knownNames) =>
        `он подключается к базе ${name}, а в "databases" есть только ${knownNames}. Назовите там базу так же, как в конфиге сервиса, или передайте сервису \${postgres.database}.`,
      'broken-message': (detail) => `его сообщение не читается (${detail}), поэтому соединение закрыто.`,
      server: (detail) => `сервер отклонил подключение (${detail}).`,
      messageBytes: (size) => `запрос или строка больше ${size} МиБ. Уменьшите значения.`,
    },
    missingFlag: 'для --postgres-port и сбоев commit нужен PostgreSQL; добавьте --postgres local',
    needsLocal: (flag) => `${flag} относится к временному серверу; укажите --postgres local`,
    notArmed: 'не включён: для сбоя commit нужен PostgreSQL; запустите serve с --postgres local',
    notDropped: (place) => `не удалось удалить базу ${place}; её удалит следующий запуск на этом сервере`,
  },

  armed: (rule) => `сбой включён: ${rule}`,
  tooManyRules: (max) => `сбой не включён: их уже ${max}, это лимит`,
  disarmed: (count) => (count === 0 ? 'выключать нечего: сбоев нет' : `выключено сбоев: ${count}`),
  released: (count) => (count === 0 ? 'отпускать нечего: ничего не задержано' : `отпущено сообщений: ${count}`),
  expiring: (member, group) => `исключаем ${member} из группы ${group}, как по таймауту сессии`,
  notExpired: (member, detail) => `не удалось исключить ${member} (${detail})`,
  nothingToExpire: 'исключать некого: участников нет',
  noSuchMember: (requested, knownNames) => `исключать некого: участника ${requested} нет; есть ${knownNames}`,
  notUnderstood: (line, reason) => `не понимаю "${line}". ${reason}`,
  unknownCommand: `Напишите правило, например ${exampleRule}, либо release, disarm, expire КЛИЕНТ, time-out КЛИЕНТ, либо stall, catch-up, stop или start с номером брокера.`,
  wrongRule: {
    operation: (choices) => `Правило начинается с операции: ${choices}. Например: ${exampleRule}.`,
    colon: (syntax) => `Перед сбоем нужно двоеточие. Формат: ${syntax}`,
    condition: (operation, word, syntax) => `У ${operation} нет условия "${word}". Формат: ${syntax}`,
    twice: (word, syntax) => `"${word}" повторяет условие. Формат: ${syntax}`,
    needsNumber: (word, syntax) => `После "${word}" нужно целое число. Формат: ${syntax}`,
    needsName: (word, syntax) => `После "${word}" нужно имя. Формат: ${syntax}`,
    fault:
      'После двоеточия укажите один из сбоев: lost-request, lost-reply, error ИМЯ, partition-error ИМЯ, delay [ВРЕМЯ], late-reply [ВРЕМЯ]. В конце можно добавить "N times".',
    partitionError:
      'partition-error работает только для produce с топиком или партицией, например "produce to orders partition 1: partition-error NOT_ENOUGH_REPLICAS".',
    error: (operation, choices) => `После "error" укажите ошибку, которая бывает у ${operation}: ${choices}.`,
    sqlState: 'После "error" укажите SQLSTATE ошибки, например 40001 (serialization_failure) или 53100 (disk_full).',
    duration: (kind, max) =>
      `Укажите длительность не больше ${max}, например "${kind} 5s". Просто "${kind}" держит сообщение, пока вы его не отпустите.`,
    times: 'Перед "times" нужно целое число от 1, например "3 times".',
  },
  legend: {
    title: 'нажмите клавишу, чтобы внести сбой в следующий запрос',
    actions: {
      expire: 'исключить участника',
      release: 'отпустить задержанное',
      disarm: 'выключить сбои',
      quit: 'выйти',
    },
    idle: 'сбоев нет, ничего не задержано',
    held: (count) => `задержано: ${count}`,
    armed: (count, rules) => `${count > 1 ? `включены (${count})` : 'включён'}: ${rules}`,
    whichMember: 'кого исключить из группы?',
    member: (name, group) => `${name} (группа ${group})`,
    moreMembers: 'другие участники',
    cancel: 'отмена',
  },

  neverFired: (rule) => `Этот сбой не сработал: ${rule}`,
  partlyFired: (remainingRule) => `Этот сбой сработал меньше раз, чем задано. Осталось: ${remainingRule}`,
  cleaningUp: 'Удаляем из кластера то, что создал этот запуск. Прервать: Ctrl-C.',
  topics: (names, count) => `${count === 1 ? 'топик' : 'топики'} ${names}`,
  groups: (names, count) => `${count === 1 ? 'группа' : 'группы'} ${names}`,
  removed: (resources) =>
    resources ? `Удалено из кластера: ${resources}.` : 'Удалять нечего: этот запуск ничего не создал.',
  notRemoved: (resources) => `осталось в кластере, удалите сами: ${resources}`,
  cleanupInterrupted: (resources) => `очистка прервана; в кластере могли остаться: ${resources}`,

  noCaFile: (detail) => `не удалось записать файл сертификата: ${detail}`,
  wrongCredential: (flag) => `для ${flag} нужно от 1 до 1000 символов, без управляющих`,
  wrongFlag: (rule, reason) => `не понимаю --fault "${rule}".\n${reason}`,
  branchNeedsScenario: 'для --branch нужен сценарий: id урока или файл YAML',
  topicOfScenario: (topic) => `топик ${topic} уже есть в сценарии; уберите --topic ${topic}`,
  cannotListen: (port, reason, flag) =>
    `не удалось открыть порт ${port}: ${reason}; укажите другой в ${flag} или уберите эту опцию, чтобы получить свободный`,
  clusterUnavailable: (address, reason, detail) => `не удалось подключиться к Kafka ${address}: ${reason} (${detail})`,
  unavailable: {
    unreachable: 'брокер не отвечает; проверьте адрес и advertised.listeners кластера',
    tls: 'там нужен TLS; укажите listener с PLAINTEXT',
    sasl: 'там нужен SASL; укажите listener с PLAINTEXT',
    'not-kafka': 'по этому адресу работает другая программа',
    'too-old': 'нужна Kafka 3.1 или новее',
    'cannot-list': 'кластер не отдаёт список топиков и групп, и inbox-sim не сможет их защитить',
  },
  topicExists: (topic) =>
    `топик ${topic} уже есть в кластере, а serve изменяет только то, что создал сам; возьмите другое имя`,
  groupExists: (group) =>
    `группа ${group} уже есть в кластере, а serve изменяет только то, что создал сам; возьмите другое имя`,
  notLoaded: (topic, error) => `не удалось подготовить в кластере топик ${topic}: ${error}`,
} satisfies ServeWording;
