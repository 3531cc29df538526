export const settings: Readonly<Record<string, string>> = {
  'cleanup.policy':
    'Что брокер делает со старыми записями. При "delete" удаляет целыми сегментами, при "compact" оставляет последнюю запись каждого ключа.',
  'retention.ms': 'Сколько времени топик хранит записи; -1 — бессрочно.',
  'retention.bytes': 'Размер партиции, после которого брокер удаляет старые сегменты; -1 — без ограничения.',
  'segment.bytes': 'При каком размере сегмента брокер начинает новый.',
  'segment.ms': 'Через какое время брокер начинает новый сегмент.',
  'message.timestamp.type': 'Кто ставит время записи: продюсер (CreateTime) или брокер (LogAppendTime).',
  'message.timestamp.after.max.ms': 'Насколько CreateTime записи может опережать часы брокера.',
  'delete.retention.ms': 'Сколько tombstone хранится после первого compaction.',
  'min.cleanable.dirty.ratio': 'Какая доля лога должна накопиться после прошлого compaction, чтобы начался следующий.',
  'min.compaction.lag.ms': 'Сколько времени compaction не трогает запись.',
  'max.compaction.lag.ms':
    'Возраст записи, после которого compaction начнётся при любом dirty ratio. Ограничивает и segment.ms.',
  'min.insync.replicas':
    'Если синхронных реплик меньше, лидер отклоняет отправку с "acks: all", а консьюмеры не видят новых записей. Нужен ключ "replicas".',
  'unclean.leader.election.enable':
    'Разрешает отставшей реплике стать лидером, даже если пропадут подтверждённые записи. Нужен ключ "replicas".',
  'log.cleaner.backoff.ms': 'Как часто брокер ищет лог для compaction.',
  'replica.lag.time.max.ms': 'Сколько follower может отставать, прежде чем выпадет из ISR.',
  'transaction.max.timeout.ms': 'Максимальный transaction.timeout.ms, который разрешает брокер.',
  'transaction.abort.timed.out.transaction.cleanup.interval.ms':
    'Как часто брокер ищет транзакции с истёкшим таймаутом.',
  'transactional.id.expiration.ms': 'Сколько брокер помнит transactional.id, которым не пользуются.',
  'transaction.remove.expired.transaction.cleanup.interval.ms': 'Как часто брокер ищет устаревшие transactional.id.',
  'group.initial.rebalance.delay.ms': 'Сколько пустая группа ждёт других участников перед первой ребалансировкой.',
  'group.min.session.timeout.ms': 'Минимальный session.timeout.ms, который разрешает брокер.',
  'group.max.session.timeout.ms': 'Максимальный session.timeout.ms, который разрешает брокер.',
  'offsets.retention.minutes': 'Сколько брокер хранит закоммиченные offset группы без участников.',
  'offsets.retention.check.interval.ms': 'Как часто брокер ищет устаревшие offset.',
  'log.retention.check.interval.ms': 'Как часто брокер ищет сегменты, которые пора удалить.',
  'auto.create.topics.enable': 'Для "serve": создаёт ли брокер топик, когда клиент впервые к нему обращается.',
  'num.partitions': 'Для "serve": сколько партиций получит новый топик, если клиент не указал их число.',
  'group.instance.id': 'Делает участника статическим: он сохранит партиции, если перезапустится до таймаута сессии.',
  'client.id': 'Имя, под которым клиента видит брокер.',
  'session.timeout.ms': 'Сколько группа ждёт heartbeat, прежде чем исключить участника.',
  'heartbeat.interval.ms': 'Интервал между heartbeat. Из ответов на них участник узнаёт о ребалансировке.',
  'max.poll.interval.ms': 'Максимальное время между двумя poll. Если участник не успел, он выходит из группы.',
  'max.poll.records': 'Сколько записей максимум возвращает один poll.',
  'enable.auto.commit':
    'Клиент сам коммитит свою позицию, даже если записи не обработаны. В сценарии автокоммит выключен, пока вы его не включите.',
  'auto.commit.interval.ms': 'Интервал между автокоммитами offset.',
  'metadata.max.age.ms': 'Сколько времени клиент кеширует число партиций топика.',
  'partition.assignment.strategy':
    'Как группа делит партиции: блоками (range), по кругу (roundrobin) или с наименьшим числом переездов (sticky). Если указан только cooperative-sticky, участник продолжает читать во время ребалансировки. Несколько стратегий пишут через запятую, начиная с предпочтительной.',
  'group.protocol': 'Протокол ребалансировки. При "classic" партиции распределяет лидер группы.',
  'isolation.level': 'Видит ли консьюмер записи открытых и отменённых транзакций Kafka. При read_uncommitted видит.',
  acks: 'Чьего подтверждения ждёт продюсер: ничьего (0), лидера (1) или всех синхронных реплик (all, -1).',
  'enable.idempotence':
    'Брокер отбрасывает дубли от ретраев клиентской библиотеки. От повторной отправки самим приложением это не защищает.',
  'max.in.flight.requests.per.connection': 'Сколько запросов продюсер может отправить, не дожидаясь ответов.',
  'batch.size': 'Размер батча в байтах. Здесь от него зависит, когда записи без ключа пойдут в другую партицию.',
  retries: 'Сколько раз библиотека может повторить неудачную отправку. Для идемпотентности нужно больше 0.',
  'transactional.id': 'Включает для продюсера транзакции Kafka. Новый продюсер с тем же id отсекает старого.',
  'transaction.timeout.ms': 'Сколько транзакция Kafka может оставаться открытой, прежде чем брокер её отменит.',
  'partitioner.class':
    'Как продюсер выбирает партицию: по хешу ключа (murmur2 как в Java, crc32 как в librdkafka, fnv-1a, kafkajs) или по кругу (round-robin).',
};
