/** What each simulated Kafka setting does. */
export const settings: Readonly<Record<string, string>> = {
  'cleanup.policy':
    'What the broker does with old records. "delete" removes whole segments, and "compact" keeps the latest record of each key.',
  'retention.ms': 'How long the topic keeps records; -1 means forever.',
  'retention.bytes': 'The size of a partition above which the broker deletes old segments; -1 means no limit.',
  'segment.bytes':
    'The size at which the broker starts a new segment. Kafka requires at least 1 MiB; a scenario may use less, so that a few records fill one.',
  'segment.ms': 'The age at which the broker starts a new segment.',
  'message.timestamp.type':
    'Whether a record gets its time from the producer (CreateTime) or the broker (LogAppendTime).',
  'message.timestamp.after.max.ms': 'How far in the future the CreateTime of a record may be.',
  'delete.retention.ms': 'How long a tombstone is retained after it is first compacted.',
  'min.cleanable.dirty.ratio': 'The minimum fraction of a log that must be uncompacted for compaction to start.',
  'min.compaction.lag.ms': 'The minimum time that a record remains uncompacted.',
  'max.compaction.lag.ms':
    'The age at which a record is due for compaction, regardless of the dirty ratio. It also limits segment.ms.',
  'min.insync.replicas':
    'With fewer in-sync replicas, the leader rejects sends with "acks: all", and consumers get no new records. Needs "replicas".',
  'unclean.leader.election.enable':
    'Lets a replica that is out of sync become the leader, which can lose acknowledged records. Needs "replicas".',
  'log.cleaner.backoff.ms': 'How often the broker looks for a log to compact.',
  'replica.lag.time.max.ms': 'How long a follower may lag before it leaves the in-sync set.',
  'transaction.max.timeout.ms': 'The highest transaction.timeout.ms that the broker allows.',
  'transaction.abort.timed.out.transaction.cleanup.interval.ms':
    'How often the broker looks for transactions that have timed out.',
  'transactional.id.expiration.ms': 'How long the broker remembers a transactional.id that is not in use.',
  'transaction.remove.expired.transaction.cleanup.interval.ms':
    'How often the broker looks for expired transactional ids.',
  'group.initial.rebalance.delay.ms': 'How long the first rebalance of an empty group waits for more members.',
  'group.min.session.timeout.ms': 'The lowest session.timeout.ms that the broker allows.',
  'group.max.session.timeout.ms': 'The highest session.timeout.ms that the broker allows.',
  'group.consumer.session.timeout.ms':
    'With "group.protocol: consumer", how long the group waits for a heartbeat before it removes a member.',
  'group.consumer.heartbeat.interval.ms':
    'With "group.protocol: consumer", the time between heartbeats. A member gets its assignment in their replies.',
  'group.consumer.assignment.interval.ms':
    'With "group.protocol: consumer", the shortest time between two new assignments of a group.',
  'offsets.retention.minutes': 'How long the broker keeps the committed offsets of a group without members.',
  'offsets.retention.check.interval.ms': 'How often the broker looks for expired offsets.',
  'log.retention.check.interval.ms': 'How often the broker looks for segments to delete.',
  'auto.create.topics.enable': 'For "serve": whether the broker creates a topic when a client first asks for it.',
  'default.replication.factor':
    'For "serve": how many replicas a new topic gets if the client does not specify a count.',
  'node.id': 'For "serve": the id of the first broker. Further brokers get the following ids.',
  'log.retention.ms': 'How long a topic without its own retention.ms keeps records; -1 means forever.',
  'num.partitions': 'For "serve": how many partitions a new topic gets if the client does not specify a count.',
  'group.instance.id': 'Makes the member static: it keeps its partitions if it restarts within the session timeout.',
  'client.id': 'The name that identifies the client to the broker.',
  'session.timeout.ms': 'How long the group waits for a heartbeat before it removes the member.',
  'heartbeat.interval.ms': 'The time between heartbeats. A member learns of a rebalance from their replies.',
  'max.poll.interval.ms': 'The longest time between two polls. A slower member leaves its group.',
  'max.poll.records': 'The maximum number of records that one poll returns.',
  'enable.auto.commit':
    'The client commits its position automatically, whether or not the records are processed. In a scenario, this is the default only for inline code without "commit offset".',
  'auto.commit.interval.ms': 'The time between automatic offset commits.',
  'metadata.max.age.ms': 'How long the client caches the partition count of a topic.',
  'partition.assignment.strategy':
    'How the group divides the partitions: in blocks (range), in turn (roundrobin), or moving as few as possible (sticky). With cooperative-sticky alone, a member keeps reading during a rebalance. Separate several with commas, the preferred one first.',
  'group.protocol':
    'The rebalance protocol. With "classic", the leader of the group assigns the partitions. With "consumer" (KIP-848), the broker does, and only the partitions that move are interrupted.',
  'group.remote.assignor': 'With "group.protocol: consumer", the assignor that the member asks the broker to use.',
  'isolation.level':
    'Whether the consumer sees records of open and aborted Kafka transactions. With read_uncommitted, it does.',
  acks: 'Which replicas must have a record before it counts as sent: none (0), the leader (1) or all in-sync replicas (all, -1).',
  'enable.idempotence':
    'The broker drops duplicates caused by retries of the client library. It does not drop a record that the application sends again.',
  'max.in.flight.requests.per.connection': 'How many requests the producer may send without waiting for their replies.',
  'batch.size': 'The size of a batch in bytes. Here it decides when records without a key switch partitions.',
  retries: 'How many times the client library may retry a failed send. Idempotence needs more than 0.',
  'request.timeout.ms':
    'How long the client waits for the reply to a send, a synchronous commit or a transaction call before it retries.',
  'default.api.timeout.ms': 'How long a synchronous commit waits and retries before it times out.',
  'delivery.timeout.ms': 'How long a send waits and retries before it times out.',
  'max.block.ms':
    'How long a transactional call, or a send without the metadata of its topic, waits for a broker that is down.',
  'transactional.id': 'Lets the producer use Kafka transactions. A new producer with the same id fences the old one.',
  'transaction.timeout.ms': 'How long a Kafka transaction may stay open before the broker aborts it.',
  'partitioner.class':
    'How the producer picks a partition: by a hash of the key (murmur2 as in Java, crc32 as in librdkafka, fnv-1a, kafkajs), or in turn (round-robin).',
};
