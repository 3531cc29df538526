import { FAULT_KINDS } from '../../common/model/fault.ts';
import { glossary } from '../../simulator/messages/glossary.en.ts';
import { basics } from './basics.en.ts';
import { patterns } from './patterns.en.ts';
import { postgresWords } from './postgres.en.ts';

/** Messaging and simulator terms, in the order in which `explain` lists them. */
export const words = {
  ...glossary,
  process: {
    name: 'process',
    text: 'A simulated OS process that runs a program. A crash clears its memory and closes its database sessions. A "run" step executes it, and can inject faults into its operations.',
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
  verdict: {
    name: 'verdict',
    text: 'The result of a check. An invariant holds, is violated (with evidence), or is not-exercised if the run gave it nothing to check. A whole run ended as expected (as-expected), ended differently (not-as-expected), or is inconclusive because something planned never happened.',
  },
  branch: {
    name: 'branch',
    text: 'One of several endings of a scenario. All branches begin with the same steps, and then diverge. "run" shows the first one, and --branch chooses another.',
  },
  batch: {
    name: 'batch',
    text: 'Several records that are sent or processed together. A producer sends records to Kafka in batches, a consumer gets a batch with one fetch, and a relay takes a batch of rows from the outbox. A crash in the middle of a batch can repeat all of it.',
  },
  handler: {
    name: 'handler',
    text: 'The code that a consumer runs for each record. It does the work, such as storing a payment. In the lessons about the support desk it is ProcessHistoryOnce.',
  },
  variant: {
    name: 'variant',
    text: 'One implementation of a program, either correct or intentionally buggy: inbox, no-inbox, split-inbox-first and so on. Try one with "inbox-sim run <scenario> --variant no-inbox".',
  },
  schedule: {
    name: 'schedule',
    text: 'One test run with its order of operations and its faults. The steps of a scenario describe one schedule. In verify, a schedule defines the input order and the faults to inject.',
  },
  verify: {
    name: 'verify',
    text: 'The command that runs your unmodified service and injects faults at every side effect: a COMMIT, a produce, an offset commit or an external call. The final state must match a run without faults. Otherwise verify reports a finding, such as lost, duplicated or half-done work, or a stuck service. Start with "inbox-sim verify --help".',
  },
  trace: {
    name: 'trace',
    text: 'The ordered list of everything that happened in a run. Checks and reports use only the trace.',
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
    text: 'The last phase of a run that checks the "drained" invariant. Faults stop, and every process finishes, restarts once and runs until idle.',
  },
  'at-least-once': {
    name: 'at-least-once',
    text: 'Every event is delivered one or more times: a sender that gets no confirmation sends it again. Duplicates are part of this guarantee, not a failure. The consumer must make sure that a second delivery changes nothing.',
  },
  'at-most-once': {
    name: 'at-most-once',
    text: 'Every event is delivered once or not at all. The consumer commits the offset, or the relay marks the row, before doing the work. A crash in between loses the event.',
  },
  'dedup key': {
    name: 'dedup key',
    text: 'The value that a consumer uses to recognize an event it has already processed. Only the event_id works. The record key and ticket_id say what a record is about, and partition and offset say where it is.',
  },
  'idempotent consumer': {
    name: 'idempotent consumer',
    text: 'A consumer that produces the same result however often an event is delivered. It stores the event_id in the same transaction that processes the event.',
  },
  'lost event': {
    name: 'lost event',
    text: 'The source service stored a change, but the consumer will never receive or never process its event.',
  },
  'phantom event': {
    name: 'phantom event',
    text: 'An event about a change that never happened. The service published the event, and then its database transaction was rolled back.',
  },
  'transactional outbox': {
    name: 'transactional outbox',
    text: 'The pattern that replaces a dual write. The service changes its data and inserts the event into an outbox in one transaction. A relay then publishes the event at least once.',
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
  ...patterns,
  ...basics,
  ...postgresWords,
};

export type Word = keyof typeof words;
export const WORDS = Object.keys(words) as readonly Word[];
