import { limits } from '../../common/base/limits.ts';
import type { Expected } from '../../common/model/expected.ts';
import type * as en from './diagnostic-parts.en.ts';
import { yamlParts } from './diagnostic-yaml.ru.ts';

const plainExpectations = {
  text: 'строка',
  list: 'список',
  mapping: 'словарь',
  nothing: 'пустое значение',
  boolean: 'true или false',
  duration: 'длительность, например 500ms, 2s, 10m, 3h или 8d',
  instant: 'момент времени, например 2026-10-03T09:00:00Z',
  'value-or-null': 'значение или null',
  template: `значение или выражение, например ${'${name.first.column}'}`,
  'template-or-null': `значение, выражение (например, ${'${name.first.column}'}) или null`,
  payload: 'словарь, строка или null',
  setting: 'число, длительность, true, false или слово',
  'setting-name': 'имя настройки, как в Kafka',
  name: 'имя до 100 символов из букв, цифр, ".", "_" и "-"',
  'actor-name': 'имя до 100 символов из букв, цифр, "_" и "-"',
  'database-name': 'имя до 51 символа из строчных латинских букв, цифр и "_"',
  'invariant-name': 'имя до 64 символов из строчных латинских букв, цифр и "-"',
  'scenario-id': 'id до 64 символов из строчных латинских букв, цифр и "-"',
  'topic-name': 'имя топика: до 249 латинских букв, цифр, ".", "_" и "-", но не просто "." или ".."',
  'partition-number': 'номер партиции — целое число от 0',
  offset: 'offset — целое число от 0',
  'any-offset': 'offset — целое число',
  'offset-or-end': 'offset (целое число от 0) или "end"',
  'number-or-none': 'число или "-", если offset ещё не закоммичен',
  'numbers-of-partitions': '{группа: {топик: {партиция: число}}}',
  'records-of-partitions': '{топик: {партиция: [событие, ...]}}',
  'partitions-of-members': '{группа: {участник: [партиция, ...]}}',
  'partition-beside-offset':
    'ещё и partition, например {partition: 0, offset: 1}: её можно не указывать, только если у актора одна партиция и нет "subscribe"',
  'reset-policy': 'earliest, latest, none или by_duration: с длительностью ISO 8601, например by_duration:PT1H',
  'database-table': 'база.таблица',
  violates: 'список инвариантов или по такому списку для каждого варианта',
  'local-text': 'строка или словарь с ключами en и ru',
  fault: 'сбой',
  'faults-by-operation': 'словарь «операция: сбой», например {commit: lost-reply}',
  'one-kind-of-fault': 'ровно один из ключей kind, error, delay и late-reply',
  'connection-kept': '"connection: kept" только вместе с lost-reply на commit и без "noticed"',
  'retries-fail':
    '"retries: fail" только вместе с error, lost-request или lost-reply на fetch, produce, commit-offset или вызове транзакции Kafka',
  'noticed-beside-lost':
    '"noticed" только вместе с lost-request или lost-reply: только эти сбои незаметно рвут соединение',
  step: 'шаг, например "run: history" (с двоеточием)',
  'no-cycle': 'определение, которое не ссылается само на себя',
  'smaller-expansion': `не больше ${limits.scenarioBytes / 2 ** 20} МиБ и ${limits.steps} шагов после подстановки всех определений и вариантов`,
  'fewer-variants': `не больше ${limits.variants} вариантов`,
  'some-replacement': 'вариант, который заменяет хотя бы одно определение',
  'actor-before-do': 'актор, который выполнит это определение, например C1: {do: handle}',
  'range-beside-do': '"from" или "until" в одних скобках с "do", например C1: {do: handle, until: commit}',
  'later-step': 'более поздний шаг: перед этим выполнять нечего',
  'sql-statement': 'SQL-запрос, а не пустая строка',
  'database-table-column': 'база.таблица.колонка',
  'source-or-topic': 'что-то одно: "source" или "topic"',
  'table-or-effect': 'что-то одно: "table", "effect" или "output"',
  'invariant-settings': 'имя инварианта вместе с параметрами; пример покажет "inbox-sim explain" с этим именем',
  'one-invariant-per-item': 'один инвариант в элементе списка; начните следующий с "-"',
  'name-of-second-invariant': 'другое имя в параметре "name": инвариант с таким именем уже есть',
  'invariant-query': 'запрос, который начинается с SELECT, WITH, VALUES или TABLE: инвариант не должен менять данные',
  'event-or-topic': 'ровно один из ключей "event" и "topic"',
  'offset-or-offsets': 'ровно один из ключей "offset" и "offsets"',
  'postgres-state': 'down, starting или up',
  'one-broker-change': 'ровно одно изменение брокера, например {fail-over: a-topic}',
  'partition-with-offset': '"partition" только вместе с "offset": в "offsets" партиции уже перечислены',
  'occurrence-of-operation': '"occurrence" только вместе с операцией: idle наступает один раз',
  'pending-in-source': '"pending" только в "source": строки других таблиц не публикуются',
  pending: 'колонка, в которой у неотправленной строки NULL, или колонки со значениями: {status: [new, retry]}',
  'event-id-place': 'место, где лежит id события: value.eventId, value.meta.id, header.ce_id или key',
  'group-not-in-source': '"group" только в "marker" или "effect": консьюмеры не пишут в "source"',
  'only-lag-beside-replica': 'только "lag", если задан "replica-of": схему и данные реплика получает с основной базы',
  'lag-of-replica': '"lag" только вместе с "replica-of"',
  'other-primary': 'имя другой базы: база не может быть своей репликой',
  'other-topic': 'другой топик, а не тот, который читает группа',
  'no-cascade': 'основная база, а не реплика: каскадная репликация не симулируется',
  'some-lag': 'отставание больше 0, например 500ms, или manual',
  lsn: 'LSN, например 0/2',
  'lsn-of-replica': 'реплика или её основная база: у остальных баз LSN не симулируется',
  'discovery-alone':
    '"discover-partitions" без "partitions" и "subscribe": список партиций не меняется, а при подписке новые партиции назначает группа',
  'earlier-timestamp':
    'более ранний timestamp: брокер не примет запись, которая опережает виртуальные часы больше чем на message.timestamp.after.max.ms',
  ratio: 'число от 0 до 1, например 0.5',
  'topic-or-topics': 'либо "topic", либо "topics", но не оба сразу',
  'some-topic': 'хотя бы один топик',
  'key-for-compaction': 'запись с ключом: в топик с compaction брокер других не принимает',
  'some-replicas':
    'топик с "replicas" в "topics": брокеры с номерами есть только у таких топиков; для остальных есть down, up, pause-replication и fail-over',
  'topic-with-replicas': 'топик, у которого указан ключ "replicas"',
  'topic-without-replicas':
    'топик без "replicas"; для этого топика укажите брокер: {stall: 2}, {catch-up: 2}, {stop: 1} или {start: 1}',
  'response-status': 'статус вроде 201, класс вроде 2xx или none',
  'broker-or-none': 'номер брокера или "-", если лидера нет',
  'offsets-of-partitions': '{топик: {партиция: offset}}',
  'smaller-record': 'запись не больше segment.bytes этого топика',
  'partitions-without-subscribe': 'либо "partitions", либо "subscribe": при подписке партиции назначает группа',
} satisfies typeof en.parts.plain;

function describeExpected(expected: Expected): string {
  if (typeof expected === 'string') return plainExpectations[expected];
  switch (expected.is) {
    case 'described':
      return expected.text.ru;
    case 'whole':
      return `целое число от ${expected.min} до ${expected.max}`;
    case 'whole-or-duration':
      return `длительность, например 500ms или 7d, или целое число миллисекунд, в пределах от ${expected.min} до ${expected.max}`;
    case 'words':
      return `одно из значений ${expected.words.join(', ')}`;
    case 'mapping-with':
      return `словарь с ключами ${expected.keys.join(', ')}`;
    case 'either':
      return expected.of.map(describeExpected).join(', или ');
    case 'one-or-more':
      return `${describeExpected(expected.of)}, или список таких значений`;
    case 'with-detail':
      return `{${expected.kind}: ...} со значением`;
    case 'one-for-occurrence':
      return `один сбой на каждый occurrence, а для occurrence ${expected.occurrence} их два`;
    case 'arrival':
      return `длительность, например 5s, "later" или метка более позднего шага${expected.labels.length > 0 ? ` (здесь ${expected.labels.join(', ')})` : ''}`;
    case 'topic-of-group':
      return `ещё и "topic": группа читает ${expected.topics.join(', ')}`;
    case 'by-topic':
      return `значение для каждого топика, например ${expected.example}: группа читает несколько топиков`;
    case 'answers':
      return `от 2 до ${expected.max} ответов`;
    case 'more-than':
      return `больше партиций, чем сейчас (${expected.count}): в Kafka их число нельзя уменьшить`;
    case 'value-for-columns':
      return `значение и для ${expected.columns.join(', ')}: строка слишком короткая; если значения нет, напишите null`;
    case 'at-most-databases':
      return `не больше ${expected.count} баз`;
    case 'at-most-records':
      return `не больше ${expected.count} записей в сумме по всем топикам`;
    case 'at-most-record-mebibytes':
      return `не больше ${expected.count} МиБ записей в сумме по всем топикам; уменьшите "count" или сократите значение`;
    case 'at-most-partitions':
      return `не больше ${expected.count} партиций в сумме по всем топикам`;
    case 'at-most-sent-records':
      return `не больше ${expected.count} записей в сумме по всем шагам ветки; уменьшите "count" или "times"`;
    case 'at-most-steps':
      return `не больше ${expected.count} шагов в сумме по всем веткам`;
    case 'at-most-days':
      return `не больше ${expected.count} дней в сумме по всем шагам`;
    case 'own-database':
      return `отдельная база: у варианта ${expected.variant} и варианта ${expected.other} процесса ${expected.otherProcess} разные схемы`;
    case 'actor-action':
      return `SQL-запрос или операция актора ${expected.actor}, например {produce: an-event}`;
    case 'one-operation':
      return `ровно одна операция актора ${expected.actor} с вложенными параметрами, например {produce: {event: an-event, count: 3}}`;
    case 'service':
      return `сервис, который принимает запросы, а ${expected.process} их не принимает; уберите "request"`;
    case 'process-action':
      return `операция процесса ${expected.process}, например {seek: {partition: 0, offset: 0}}; чтобы запустить его программу, напишите "run: ${expected.process}"`;
  }
}

export const parts = {
  plain: plainExpectations,
  expected: describeExpected,
  found: (found) => {
    if (typeof found !== 'string') return `«${found.text}»`;
    const kinds = {
      mapping: 'словарь',
      list: 'список',
      alias: 'alias (якоря и alias не поддерживаются; напишите значение целиком)',
      nothing: 'пустое значение',
      other: 'что-то другое',
    };
    return kinds[found];
  },
  /** These nouns are in the genitive case. */
  named: {
    topic: 'топика',
    database: 'базы',
    replica: 'реплики',
    event: 'события',
    group: 'группы',
    process: 'процесса',
    'process-or-actor': 'процесса или актора',
    program: 'программы',
    variant: 'варианта',
    schema: 'схемы',
    table: 'таблицы',
    session: 'сессии',
    invariant: 'инварианта',
    'listed-invariant': 'среди "invariants" инварианта',
    label: 'метки',
    partition: 'partition',
    'partition-of-topic': 'partition',
    'assigned-partition': 'назначенной партиции',
    member: 'участника группы',
    operation: 'операции',
    fault: 'сбоя',
    outcome: 'результата обработки',
    'knob-value': 'значения',
    definition: 'определения',
    step: 'шага',
    column: 'столбца',
    'end-of-run': 'точки остановки',
    'postgres-state': 'состояния PostgreSQL',
    'broker-change': 'изменения брокера',
    'broker-error': 'ошибки брокера',
    'client-view': 'состояния клиента',
    'server-view': 'состояния сервера',
    slot: 'слота репликации у',
    setting: 'настройки',
    lesson: 'урока',
    chapter: 'главы',
    challenge: 'задачи',
    'topic-of-group': 'у группы топика',
    broker: 'брокера',
    'transactional-id': 'продюсера с transactional.id',
  },
  ...yamlParts,
  impossible: {
    'broker-error': (detail) =>
      `брокер отклоняет такой запрос только с ошибками ${detail}; если запрос мог выполниться, используйте lost-reply`,
    sqlstate: (detail) =>
      `«${detail}» не подходит как SQLSTATE ошибки (нужно пять цифр или заглавных латинских букв, не класс 00, 01 или 02)`,
    'rollback-error': (detail) =>
      `ROLLBACK падает только при потере сессии и не может вернуть ${detail}; используйте 57P01, lost-request или lost-reply`,
    'effect-error': (detail) => `«${detail}» не подходит как имя ошибки; допустимо до 60 латинских букв, цифр и "_"`,
    'fetch-delay': () => 'fetch с задержкой не отличается от пустого poll; уберите шаг или используйте lost-request',
    'member-delay': () =>
      'участник группы заблокирован, пока не получит ответ; перенесите шаг туда, где ответ должен прийти',
    wait: () => 'ожидание не отправляет запрос; подойдёт crash-before или lost-reply, который оборвёт соединение',
    'no-request': () =>
      'она не отправляет запроса, поэтому возможны только crash-before и crash-after; перенесите сбой на первый produce или send-offsets транзакции',
    response: () => 'с ответом бывает два сбоя: lost-reply теряет его, а при crash-before он не отправляется',
    noticed: () => '"noticed" относится только к сессии PostgreSQL, а у этой операции её нет; уберите этот ключ',
  },
  notSimulated: {
    'batch-of-one':
      'каждая запись отправляется отдельным батчем; чтобы запись осталась в буфере, вызовите у актора "enqueue", а позже отправьте её через "ack"',
    'default-only': 'здесь действует значение Kafka по умолчанию',
    fetching: 'fetch возвращает доступные записи независимо от размера',
    network: 'ретрай в симуляции не занимает времени; чтобы потерять или задержать запрос, задайте сбой',
    'no-client-code': 'клиенты не загружают плагины',
    'no-deletion': 'топики здесь не удаляются',
    'no-files': 'лог не хранится в файлах',
    'no-influence': 'эта настройка здесь ни на что не влияет',
    'no-size-limit': 'такого лимита на размер здесь нет',
    'of-topic': 'задайте соответствующую настройку в "config" топика',
    'one-cluster': 'кластер здесь один, и все клиенты его знают',
    'one-topic': 'группа подписывается на топики по именам, а не по шаблону',
    repeatable: 'прогон должен быть воспроизводимым',
    'round-robin': 'напишите вместо этого "partitioner.class: round-robin"',
    'said-by-group': 'задайте это в группе: {reset: earliest}',
    'said-by-scenario':
      'это задаётся в сценарии; укажите "group" у процесса или актора, а топики перечислите в "topics"',
    'share-groups': 'это настройка для share groups (KIP-932), а здесь есть только consumer group',
    uncompressed: 'записи здесь хранятся без сжатия',
  },
  conflict: {
    'classic-protocol': 'group.remote.assignor работает только с "group.protocol: consumer"',
    'consumer-protocol':
      'при "group.protocol: consumer" нельзя задать session.timeout.ms, heartbeat.interval.ms и partition.assignment.strategy; задайте group.consumer.session.timeout.ms или group.consumer.heartbeat.interval.ms в "broker" либо group.remote.assignor здесь',
    heartbeat: 'heartbeat.interval.ms должен быть меньше session.timeout.ms',
    'session-timeout':
      'session.timeout.ms участника группы должен быть между group.min.session.timeout.ms (6s) и group.max.session.timeout.ms (30min) брокера',
    'delivery-timeout': 'delivery.timeout.ms должен быть хотя бы на 5ms больше request.timeout.ms (по умолчанию 30s)',
    'without-replicas':
      'для этой настройки нужно несколько брокеров; добавьте топику "replicas: 3" рядом с "partitions"',
    'transactions-idempotence': 'продюсер с transactional.id должен быть идемпотентным; уберите "enable.idempotence"',
    'idempotence-acks': 'идемпотентному продюсеру нужно "acks: all"',
    'idempotence-retries': 'идемпотентному продюсеру нужно retries больше 0',
    'idempotence-in-flight':
      'идемпотентный продюсер допускает не больше 5 in-flight запросов (max.in.flight.requests.per.connection)',
  },
  fileProblem: {
    outside:
      'он лежит вне проекта (это ближайшая папка с .git, иначе с package.json, иначе папка сценария); укажите относительный путь внутри проекта',
    missing: 'рядом со сценарием такого файла нет; проверьте имя',
    unreadable: 'он не читается; проверьте, что это файл, и права на него',
    'too-large': 'он больше 2 MiB; уберите то, что сценарию не нужно',
    'no-migrations': 'это папка, в которой нет миграций .sql; проверьте путь',
    'too-many-files': 'это папка, в которой больше 10 000 файлов; укажите саму папку с миграциями',
    'not-text': 'это не текст в UTF-8 или UTF-16; сохраните его в UTF-8',
    'dump-archive':
      'это архив pg_dump, а не SQL; получите из него SQL командой "pg_restore --schema-only -f schema.sql АРХИВ"',
    compressed: 'он сжат gzip; распакуйте его',
    'include-not-available': 'файлы здесь недоступны; перенесите содержимое этого файла в сценарий',
    'not-available': 'файлы здесь недоступны; напишите SQL прямо в сценарии',
  },
} satisfies typeof en.parts;
