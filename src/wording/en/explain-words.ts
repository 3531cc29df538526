import { FAULT_KINDS } from '../../model/fault.js';
import { basics } from './explain-basics.js';

/** Terms of messaging and of the simulator, in the order in which `explain` lists them. */
export const words = {
  event: {
    name: 'event',
    text: 'A fact such as "ticket-42 was resolved". The service that stores the fact gives it an event_id, which never changes. Several records with the same event_id are still one event.',
  },
  record: {
    name: 'record',
    text: 'One message in a partition, with an offset, a key, a value and headers. Topic, partition and offset identify it: tickets.status.v1-1@0. Two records can contain the same event.',
  },
  'committed offset': {
    name: 'committed offset',
    text: 'The next offset that a group will read in a partition: last processed + 1. The broker stores it, so it survives crashes. It claims that all earlier records are processed, but the broker does not check that: a commit just overwrites the number. It expires after offsets.retention.minutes (7 days). If the consumers subscribe, that time starts when the group becomes empty; if they assign partitions themselves, it starts at the last commit.',
  },
  position: {
    name: 'position',
    text: 'The next offset that this consumer will fetch. The consumer keeps it in memory and advances it with every fetch. A crash loses the position, so a restarted consumer continues from the committed offset.',
  },
  checkpoint: {
    name: 'checkpoint',
    text: 'The point in a partition up to which every record is processed, with no gaps. It is the highest offset that is safe to commit. One record with an unknown outcome stops the checkpoint, even if later records are processed.',
  },
  lag: {
    name: 'lag',
    text: 'The end of the log minus the committed offset (not the position). A lag of 0 only means that the offset has reached the end. It does not prove that the events were processed.',
  },
  redelivery: {
    name: 'redelivery',
    text: 'A consumer receives the same event again. This happens when it restarts from the committed offset, when it seeks back, or when the relay publishes twice. Redelivery is normal, and an inbox makes it harmless.',
  },
  process: {
    name: 'process',
    text: 'A simulated OS process that runs a program. A crash clears its memory and closes its database sessions. The step "run" lets it work, and faults hit its operations.',
  },
  actor: {
    name: 'actor',
    text: 'A client without a program. The scenario lists its operations one by one: SQL, produce, fetch, commit-offset and so on. With actors you can show any service in any order of operations without writing code.',
  },
  program: {
    name: 'program',
    text: 'The code that a process runs, such as the history consumer. Each "run" step does one unit of work. A program has several variants.',
  },
  operation: {
    name: 'operation',
    text: 'One request from a process to another system: an SQL statement, a commit, a fetch, a produce or an offset commit. The client sends it, the server executes it, and the client receives the reply. A fault can happen between any two of these stages.',
  },
  fault: {
    name: 'fault',
    text: `A failure that a scenario injects into one operation: ${FAULT_KINDS.join(', ')}. If the step sends that operation several times, the occurrences are numbered from 1.`,
  },
  outcome: {
    name: 'outcome',
    text: 'The result that a handler returns for one record: applied, already-applied, unknown or rejected.',
  },
  invariant: {
    name: 'invariant',
    text: 'A rule that must hold under any failure. inbox-sim checks it against the trace. A scenario lists the invariants to check and says which of them it expects to be violated. It can add its own: SQL queries that must return no rows.',
  },
  verdict: {
    name: 'verdict',
    text: 'The result of a check. An invariant holds, is violated (with evidence), or is not-exercised if the run gave it nothing to check. A whole run ended as the scenario says (as-announced), ended differently (not-as-announced), or is inconclusive because something planned never happened.',
  },
  variant: {
    name: 'variant',
    text: 'One implementation of a program, either correct or wrong on purpose: inbox, no-inbox, split-inbox-first and so on. Try one with "inbox-sim run <scenario> --variant no-inbox".',
  },
  schedule: {
    name: 'schedule',
    text: 'The order of a run: which process goes next and which faults happen. The steps of a scenario describe one schedule. In verify, a schedule is the whole input with one fault.',
  },
  verify: {
    name: 'verify',
    text: 'The command that starts your whole service, unchanged, and breaks it at every lasting change: a COMMIT, a produce, an offset commit or an outside call. With a fault, the service must end where it ends without one. If it does not, its work is lost, doubled or half done, or it is stuck. Start with "inbox-sim verify --help".',
  },
  trace: {
    name: 'trace',
    text: 'The ordered list of everything that happened in a run. Checks and reports use only the trace.',
  },
  inbox: {
    name: 'inbox',
    text: 'A table with the ids of processed events. The consumer inserts the id (the marker) with ON CONFLICT DO NOTHING, in the same transaction as its business data. The database stores both or neither, and a second delivery finds the marker.',
  },
  outbox: {
    name: 'outbox',
    text: 'A table of events to publish. The service writes the event in the same transaction as its business data, and a relay sends it later. So every change has its event, and every event has its change.',
  },
  relay: {
    name: 'relay',
    text: 'The publisher of an outbox: a process that reads its rows, sends them to Kafka and marks them as published. If it crashes between sending and marking, it sends the row again. That is why consumers need an inbox. The built-in relay reads the table outbox: the key from ticket_id or aggregate_id, the event id from event_id or id, and the value from payload and event_type. By default it orders rows by seq and sets published_at.',
  },
  'consumer group': {
    name: 'consumer group',
    text: 'Consumers that divide the partitions of a topic among themselves. The group has one committed offset per partition.',
  },
  rebalance: {
    name: 'rebalance',
    text: 'When a consumer joins, leaves or is too slow, the members rejoin the group and the partitions are reassigned. The new owner of a partition starts from the committed offset. The old owner may still be processing the same records.',
  },
  replica: {
    name: 'replica',
    text: 'A copy of a database (a hot standby) that replays the commits of the primary in order, with some lag. It rejects writes (25006) and shows slightly old data. To see the lag, compare pg_last_wal_replay_lsn() on the replica with pg_current_wal_lsn() on the primary.',
  },
  'auto.offset.reset': {
    name: 'auto.offset.reset',
    text: "The setting that says where a group starts reading if it has no valid committed offset for a partition: earliest, latest (Kafka's default), none (an error) or by_duration. With latest, a consumer that starts before the group's first commit skips all existing records.",
  },
  drain: {
    name: 'drain',
    text: 'The last phase of a run that checks the invariant drained. Faults stop, and every process finishes, restarts once and runs until idle.',
  },
  offset: {
    name: 'offset',
    text: "The number of a record in its partition. The broker assigns it, starting from 0. An offset says where a record is, not whether it was processed. Even a committed offset is only the group's claim, not proof.",
  },
  retention: {
    name: 'retention',
    text: 'The time or size limit for records in a log. Kafka deletes the oldest records even if a group has not read them. A deleted record cannot be delivered again.',
  },
  'at-least-once': {
    name: 'at-least-once',
    text: 'Every event is delivered one or more times: a sender that gets no confirmation sends it again. Duplicates are part of this guarantee, not a failure. The consumer must make sure that a second delivery changes nothing.',
  },
  'at-most-once': {
    name: 'at-most-once',
    text: 'Every event is delivered once or not at all. The consumer commits the offset, or the relay marks the row, before doing the work. A crash in between loses the event.',
  },
  'exactly-once': {
    name: 'exactly-once',
    text: 'Each event takes effect exactly once. Kafka provides this from topic to topic: one transaction writes the records and commits the offsets. PostgreSQL and Kafka share no transaction, so there you need at-least-once delivery and an idempotent consumer.',
  },
  duplicate: {
    name: 'duplicate',
    text: 'An event that arrives again, either in a second record or because the same record is redelivered. Only the event_id identifies a duplicate.',
  },
  'dedup key': {
    name: 'dedup key',
    text: 'The value that a consumer uses to recognize an event it has already processed. Only the event_id works. The record key and ticket_id say what a record is about, and partition and offset say where it is.',
  },
  marker: {
    name: 'marker',
    text: 'An inbox row that says an event was processed. You can trust it only if it is committed in the same transaction as the business data.',
  },
  'idempotent consumer': {
    name: 'idempotent consumer',
    text: 'A consumer that produces the same result however often an event is delivered. It stores the event_id in the same transaction that processes the event.',
  },
  'lost event': {
    name: 'lost event',
    text: 'The source service has stored a change, but the consumer will never receive or never process its event.',
  },
  'phantom event': {
    name: 'phantom event',
    text: 'An event about a change that never happened. The service published the event, and then its database transaction was rolled back.',
  },
  'dual write': {
    name: 'dual write',
    text: 'A service writes to a database and to a broker, one after the other. The two writes are not atomic, so there are four results: both succeed, neither does, only the database has the change (a lost event), or only the broker has it (a phantom event). Retries cannot fix all of them.',
  },
  'transactional outbox': {
    name: 'transactional outbox',
    text: 'The pattern that replaces a dual write. The service changes its data and inserts the event into an outbox in one transaction. A relay then publishes the event at least once.',
  },
  cdc: {
    name: 'CDC',
    text: 'With change data capture, a relay reads the stream of commits from a database instead of polling its tables. It receives changes in commit order and confirms its position. After a crash it receives the unconfirmed changes again.',
  },
  'replication slot': {
    name: 'replication slot',
    text: 'The place where PostgreSQL stores the position that one CDC client has confirmed. The slot survives a crash of the client. A new slot starts at the moment of its creation and has no earlier changes.',
  },
  projection: {
    name: 'projection',
    text: 'A table that a consumer builds from events. Clients read it instead of the tables of the service that owns the data. A change appears there only after its event arrives.',
  },
  'eventual consistency': {
    name: 'eventual consistency',
    text: 'Once writes stop, all copies of the data eventually agree. The delay has no upper bound, and until then a client that reads a copy sees old data.',
  },
  'optimistic ui': {
    name: 'optimistic UI',
    text: "The UI shows the user's change before the server replies, and undoes it if the server rejects the request.",
  },
  'sticky session': {
    name: 'sticky session',
    text: 'After a write, the client keeps reading from the node that accepted it, until a replica has replayed that WAL position. This does not help with a projection: the WAL position says nothing about its progress.',
  },
  zombie: {
    name: 'zombie',
    text: 'A consumer that the group has removed but that does not know it yet. It keeps processing its records, and its database accepts the writes. Only its offset commits fail.',
  },
  deadlock: {
    name: 'deadlock',
    text: 'Transactions wait for each other in a cycle. PostgreSQL aborts one of them with 40P01 and rolls back its work, so that consumer must not commit its offsets. On a real server the victim depends on timing (deadlock_timeout). In inbox-sim it is always the transaction that closes the cycle.',
  },
  ...basics,
};

export type Word = keyof typeof words;
export const WORDS = Object.keys(words) as readonly Word[];
