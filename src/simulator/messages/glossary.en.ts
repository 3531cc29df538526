export interface GlossaryEntry {
  readonly name: string;
  /** The word forms of the term. `*` matches a noun or adjective ending. */
  readonly forms: readonly string[];
  /** A definition for a beginner, who may know none of the other terms. */
  readonly text: string;
  /** Additional text that only `explain` shows. */
  readonly more?: string;
}

/** The terms that are explained where they first appear. */
export const glossary = {
  kafka: {
    name: 'Kafka',
    forms: ['Kafka'],
    text: 'A system that passes messages between services. One service writes them, Kafka stores them in order, and other services read them at their own pace.',
  },
  broker: {
    name: 'broker',
    forms: ['broker*'],
    text: 'A Kafka server. It stores records and serves them to consumers.',
    more: 'It also keeps the committed offsets. It does not know whether a consumer has processed a record.',
  },
  event: {
    name: 'event',
    forms: ['event*'],
    text: 'A message that says that something happened, such as "order 7 was placed". Each event has its own id, the event_id.',
    more: 'The service that stores the fact gives it the event_id, which never changes. Several records with the same event_id are still one event.',
  },
  record: {
    name: 'record',
    forms: ['record*'],
    text: 'One message stored in Kafka. A record carries an event, and an event that is sent twice makes two records.',
    more: 'It has an offset, a key, a value and headers. Its topic, partition and offset identify it.',
  },
  log: {
    name: 'log',
    forms: ['log*'],
    text: 'The list in which Kafka keeps records. A new record goes to the end, and reading removes nothing.',
    more: 'Each partition is one log. Only retention, compaction or an administrator removes records.',
  },
  topic: {
    name: 'topic',
    forms: ['topic*'],
    text: 'A named stream of records in Kafka, such as orders. Services write to a topic and read from it.',
    more: 'A topic is split into partitions. Reading does not remove a record, so each consumer group reads the topic independently.',
  },
  partition: {
    name: 'partition',
    forms: ['partition*'],
    text: 'One part of a topic: a list of records with its own numbering. Kafka keeps records in order only within a partition.',
    more: 'The key of a record chooses its partition, and many keys share one. In a group, one consumer at a time reads a partition.',
  },
  offset: {
    name: 'offset',
    forms: ['offset*'],
    text: 'The number of a record in its partition: 0, 1, 2 and so on. It says where the record is, not whether it was processed.',
    more: "The broker assigns it. Two offsets track a consumer's progress: its position, in memory, and the committed offset, in Kafka. Even a committed offset does not prove that the records were processed.",
  },
  position: {
    name: 'position',
    forms: ['position*'],
    text: 'The offset that a consumer will read next. It is kept only in memory, so a crash loses it.',
    more: 'Every fetch advances the position. A restarted consumer continues from the committed offset.',
  },
  'committed offset': {
    name: 'committed offset',
    forms: [
      'committed offset*',
      'offset commit*',
      'commit* offset*',
      'commit* the offset*',
      'commit* its offset*',
      'commit* an offset',
      'committing the offset',
    ],
    text: 'A bookmark that a consumer saves in Kafka ("commits"): the offset of the next record to read. After a restart the consumer continues from it.',
    more: 'A group has one for each partition: last processed + 1. It claims that all earlier records are processed, but the broker does not check that: a commit just overwrites the number. It expires after offsets.retention.minutes (7 days). If the consumers subscribe, that time starts when the group becomes empty; if they assign partitions themselves, it starts at the last commit.',
  },
  checkpoint: {
    name: 'checkpoint',
    forms: ['checkpoint*'],
    text: 'The point in a partition up to which every record is processed, with no gaps. It is the highest offset that is safe to commit.',
    more: 'One record with an unknown outcome stops the checkpoint, even if later records are processed.',
  },
  lag: {
    name: 'lag',
    forms: ['lag'],
    text: 'How far a group is behind: the end of the log minus the committed offset.',
    more: 'The position does not count. A lag of 0 only means that the offset has reached the end. It does not prove that the events were processed.',
  },
  producer: {
    name: 'producer',
    forms: ['producer*'],
    text: 'A program that sends records to Kafka.',
    more: 'The operation is called produce. The producer first puts a record into a buffer in memory. Only an ack shows that the broker has it.',
  },
  ack: {
    name: 'ack',
    forms: ['ack*'],
    text: "The broker's reply to a producer that it has stored the record.",
    more: 'An ack says nothing about consumers. Without an ack the result is unknown: the record may be in Kafka anyway.',
  },
  consumer: {
    name: 'consumer',
    forms: ['consumer*'],
    text: 'A program that reads records from Kafka and acts on them, for example by writing a row to its database.',
    more: 'It reads records (fetch), processes them and commits the offset, and it can crash between these steps. Services that consume the events of another service are called downstream services.',
  },
  'consumer group': {
    name: 'consumer group',
    forms: ['consumer group*', 'group*'],
    text: 'The consumers of one service, which share the work of reading a topic. Kafka remembers for each group how far it has read.',
    more: 'The members divide the partitions among themselves. The group has one committed offset per partition.',
  },
  redelivery: {
    name: 'redelivery',
    forms: ['redelivery', 'redeliveries', 'redeliver*', 'redelivered'],
    text: 'A consumer gets the same event again, most often because it crashed before it committed the offset.',
    more: 'It also happens when a consumer seeks back, or when the relay publishes twice. Redelivery is normal, and an inbox makes it harmless.',
  },
  duplicate: {
    name: 'duplicate',
    forms: ['duplicate*'],
    text: 'An event that arrives again, either in a second record or because the same record is redelivered.',
    more: 'Only the event_id identifies a duplicate.',
  },
  transaction: {
    name: 'transaction',
    forms: ['transaction*'],
    text: 'Several changes that are stored together or not at all. In a database, these are the statements between BEGIN and COMMIT.',
    more: 'In Go it is sql.Tx. A database transaction covers one database, and neither Kafka records nor offsets. Kafka has its own: see "Kafka transaction".',
  },
  commit: {
    name: 'commit',
    forms: ['commit*'],
    text: 'To make something final. A database COMMIT stores the changes of a transaction permanently. An offset commit is a separate operation: it saves a bookmark in Kafka.',
    more: 'After COMMIT, other sessions see the changes. If the connection breaks before the reply, the client does not know whether it succeeded. For the offset commit, see "committed offset".',
  },
  rollback: {
    name: 'rollback',
    forms: ['rollback*', 'roll* back', 'rolled back'],
    text: 'The opposite of a commit: the database discards all changes of the transaction.',
    more: 'ROLLBACK also releases the locks. A handler calls it to clean up after a duplicate or an error. It cannot undo a COMMIT that the server has executed, even if the client saw an error.',
  },
  inbox: {
    name: 'inbox',
    forms: ['inbox', 'inboxes'],
    text: 'A table in which a consumer stores the id of each event that it has processed. If an event arrives again, the consumer finds the id there and skips it.',
    more: 'The consumer inserts the id (the marker) with ON CONFLICT DO NOTHING, in the same transaction as its business data. So the database stores both or neither.',
  },
  marker: {
    name: 'marker',
    forms: ['marker*'],
    text: 'A deduplication marker: an inbox row that says "this event is already processed".',
    more: 'You can trust it only if it is committed in the same transaction as the business data. A transaction marker in Kafka is unrelated.',
  },
  outbox: {
    name: 'outbox',
    forms: ['outbox', 'outboxes'],
    text: 'A table of events that a service still has to send to Kafka. The service writes an event there in the same transaction as the change itself.',
    more: 'A relay sends the event later. So every change has its event, and every event has its change.',
  },
  relay: {
    name: 'relay',
    forms: ['relay*', 'publisher*'],
    text: 'The publisher of an outbox: a process that reads its rows, sends them to Kafka and records which of them it has sent.',
    more: 'A polling relay marks each row as sent. If it crashes between sending and marking, it sends the row again. That is why consumers need an inbox. The built-in relay reads the table outbox: the key from ticket_id or aggregate_id, the event id from event_id or id, and the value from payload and event_type. By default it orders rows by seq and sets published_at.',
  },
  wal: {
    name: 'WAL',
    forms: ['WAL', 'write-ahead log', 'WAL position*', 'position* in the WAL', 'LSN'],
    text: 'The write-ahead log: PostgreSQL records each change there before it updates the table files. A position in the WAL is called an LSN.',
    more: 'Crash recovery, replicas and CDC all use it.',
  },
  cdc: {
    name: 'CDC',
    forms: ['CDC', 'change data capture'],
    text: 'With change data capture, a relay reads the stream of commits from a database instead of polling its tables.',
    more: 'It receives changes in commit order and confirms its position. After a crash it receives the unconfirmed changes again.',
  },
  'replication slot': {
    name: 'replication slot',
    forms: ['replication slot*', 'slot*'],
    text: 'The place where PostgreSQL stores how far one reader of its changes, such as a CDC relay, has got.',
    more: 'The slot survives a crash of the client. A new slot starts at the moment of its creation and has no earlier changes.',
  },
  'confirmed position': {
    name: 'confirmed position',
    forms: ['confirmed position*', 'position*'],
    text: 'The point in the WAL up to which a relay has reported its work as done. PostgreSQL stores it in the replication slot. It is not a Kafka offset.',
    more: 'PostgreSQL shows it as confirmed_flush_lsn. After a restart, the slot delivers the transactions that were committed after it.',
  },
  'dual write': {
    name: 'dual write',
    forms: ['dual write*'],
    text: 'A service writes to its database and to Kafka, one after the other. A failure in between leaves only one of the two.',
    more: 'There are four results: both succeed, neither does, only the database has the change (a lost event), or only the broker has it (a phantom event). Retries cannot fix all of them.',
  },
  invariant: {
    name: 'invariant',
    forms: ['invariant*'],
    text: 'A rule that must stay true no matter what fails, such as "an order is paid only once". The simulator checks it and shows where it is violated.',
    more: 'inbox-sim checks it against the trace. A scenario lists the invariants to check and says which of them it expects to be violated. It can add its own: SQL queries that must return no rows.',
  },
  retention: {
    name: 'retention',
    forms: ['retention'],
    text: 'How long Kafka keeps records. It deletes older ones, even if no consumer has read them.',
    more: 'The limit is a time or a size. A deleted record cannot be delivered again.',
  },
  'poison record': {
    name: 'poison record',
    forms: ['poison record*', 'poison pill*', 'poison message*'],
    text: 'A record that a consumer fails on every time, for example because its data is broken. No retry helps.',
    more: 'It is also called a poison message or poison pill. While the consumer retries it, all later records of its partition wait (head-of-line blocking). The consumer can skip it, which loses it, or copy it to a dead-letter topic.',
  },
  'dead-letter topic': {
    name: 'dead-letter topic',
    forms: ['dead-letter topic*', 'dead letter*', 'DLQ'],
    text: 'A dead-letter queue (DLQ): a topic for records that a consumer cannot process. The consumer copies them there for a person to inspect, and continues.',
    more: 'Kafka does not do this for a plain consumer. Wait for the ack of the copy before you commit the offset, or a crash can lose the record. A crash after the ack makes a second copy.',
  },
  'retry topic': {
    name: 'retry topic',
    forms: ['retry topic*'],
    text: 'A topic for records that failed and will be retried later. Meanwhile the consumer continues with the next records.',
    more: 'Later records with the same key overtake the retried record, so their order is lost. Use it only if the order does not matter, or if the consumer can recognize an outdated event.',
  },
  rebalance: {
    name: 'rebalance',
    forms: ['rebalance*', 'rebalancing'],
    text: 'A group reassigns its partitions because a consumer joined, left or became too slow.',
    more: 'The new owner of a partition starts from the committed offset. The old owner may still be processing the same records.',
  },
  'cooperative rebalance': {
    name: 'cooperative rebalance',
    forms: ['cooperative rebalance*', 'cooperative'],
    text: 'A rebalance in which consumers give up only the partitions that move, and keep reading the others.',
    more: 'It takes two rounds: the old owner gives a partition up, and then the new one gets it. In an eager rebalance, every member first gives up all its partitions. The assignor cooperative-sticky turns it on.',
  },
  'exactly-once': {
    name: 'exactly-once',
    forms: ['exactly-once'],
    text: 'Each event takes effect exactly once: it is neither lost nor counted twice.',
    more: 'Kafka provides exactly-once semantics (EOS) only from topic to topic, as the lesson consume-transform-produce shows. The next one, exactly-once-and-a-database, shows why a database still needs an inbox.',
  },
  'kafka transaction': {
    name: 'Kafka transaction',
    forms: ['Kafka transaction*', "Kafka's transaction*"],
    text: 'Records and offset commits that take effect together or not at all. It covers only Kafka, not a database.',
    more: 'Its records enter the log at once, and stay there even if it is aborted. Only a consumer with read_committed skips them.',
  },
  'transaction marker': {
    name: 'transaction marker',
    forms: ['transaction marker*', 'commit marker*', 'abort marker*'],
    text: 'A control record with which Kafka ends a transaction in a partition: committed or aborted. It occupies an offset, but the application never receives it.',
    more: 'So the offsets that a consumer sees have gaps, and a group that has processed everything can show a lag of 1.',
  },
  'last stable offset': {
    name: 'last stable offset',
    forms: ['last stable offset*', 'LSO'],
    text: 'The offset at which the oldest open Kafka transaction of a partition begins. A consumer with read_committed reads only up to it.',
    more: 'So one open transaction also holds back the later records of other producers. Without an open transaction, it equals the high watermark: the end of what all in-sync replicas have.',
  },
  read_committed: {
    name: 'read_committed',
    forms: ['read_committed'],
    text: 'A consumer setting: skip the records of aborted Kafka transactions, and wait for open ones to end.',
    more: 'It is a value of isolation.level. The default of the Java client is read_uncommitted, which also delivers aborted records.',
  },
  fencing: {
    name: 'fencing',
    forms: ['fencing', 'fenced', 'fences'],
    text: 'Kafka rejects requests from an old producer instance once a new one starts with the same transactional.id.',
    more: "The new instance increments the producer's epoch, and the broker aborts the open transaction and rejects the old epoch. The old instance can still write to a database.",
  },
  compaction: {
    name: 'compaction',
    forms: ['compaction', 'compacted'],
    text: 'Kafka cleans a topic by keeping only the latest record of each key.',
    more: 'cleanup.policy=compact turns it on. The remaining records keep their offsets, and the segment that is being written is not cleaned. A consumer that is behind never sees the removed records.',
  },
  tombstone: {
    name: 'tombstone',
    forms: ['tombstone*'],
    text: 'A record with a key and no value. In a compacted topic it means "this key is deleted".',
    more: 'Compaction removes the earlier records of the key, and after delete.retention.ms the tombstone too. A consumer that reads the topic after that never sees the deletion.',
  },
  'in-sync replicas': {
    name: 'in-sync replicas',
    forms: ['in-sync replica*', 'in-sync set', 'replica* in sync', 'ISR'],
    text: 'The brokers that have an up-to-date copy of a partition (ISR). With acks=all, a record is acknowledged once all of them have it.',
    more: 'A follower that falls behind leaves the set, which can shrink to the leader alone. min.insync.replicas makes the broker reject acks=all writes when too few are left.',
  },
} satisfies Record<string, GlossaryEntry>;
