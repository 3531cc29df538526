import { pluralize } from '../../common/messages/pluralize.en.ts';
import type { Operation } from '../../common/model/names.ts';
import { describeOperation } from '../programs/operations.ts';
import { sides } from './broker.en.ts';

/** Messages for the `run` report, which `src/simulator/report/run-report` lays out. */
export const runReport = {
  topic: (name: string) => `topic ${name}`,
  database: (name: string) => `database ${name}`,
  replica: (name: string) => `replica ${name}`,
  variant: (processes: string, name: string, isCorrect: boolean, summary: string) =>
    `${processes}: variant ${name}${isCorrect ? '' : ', deliberate bug'}: ${summary}`,

  recordAt: (event: string | null, place: string) => (event === null ? place : `${event} at ${place}`),
  inPartition: (partition: number) => `in partition ${partition}`,
  ofGroup: (group: string) => `group ${group}`,
  inTopic: (topic: string) => `in topic ${topic}`,
  inLog: (log: string) => `in ${log}`,
  repeatsEventId: (offset: number, hasSameContent: boolean) =>
    `the same event_id as at offset ${offset}, ${hasSameContent ? 'and the same' : 'but different'} content`,
  rows: (count: number) => (count === 0 ? 'no rows' : pluralize(count, 'row')),
  nothingChanged: 'no rows changed',
  newEvent: 'true: new event',
  duplicateEvent: 'false: already seen',
  outcome: { applied: 'applied', 'already-applied': 'already applied', unknown: 'unknown', rejected: 'rejected' },
  rejects: (process: string, reason: string | null) => `${process} rejects the record${reason ? `: ${reason}` : ''}`,
  missingIds: (topic: string, place: string, example: string) =>
    `No record of ${topic} has an event id in ${place}. Set its location on the topic, as in "event-id: ${example}".`,
  maybeDeadLettered: (event: string, topic: string, group: string) =>
    `${event} is also in ${topic}. If that is the dead-letter topic of ${group}, write "dead-letter: ${topic}" in the group.`,
  deadLettered: (group: string, record: string, copy: string) => `Group ${group} dead-lettered ${record} as ${copy}.`,
  returnsUnknown: (process: string, error: string | null) =>
    `${process} returns unknown${error === null ? '' : ` with ${error}`}`,
  errorOf: (operation: string, error: string) => `the ${operation} error, ${error}`,
  programError: (message: string) => `an application error: "${message}"`,
  offsetStays: 'the committed offset does not change',
  mayBeRedelivered: (isCommitInDoubt: boolean) =>
    `no confirmed ${isCommitInDoubt ? 'COMMIT' : 'success'} and no offset commit: the record can be redelivered`,

  timedOut: 'the client times out; the connection stays open',
  deliveryTimedOut: 'the delivery timeout expires',
  /** The result next to a step's heading, keyed by what the client saw. */
  failed: {
    /** The client saw no error, for example because its COMMIT returned ROLLBACK. */
    ok: 'failed',
    error: 'failed',
    'no-reply': 'no reply',
    crashed: 'crashed',
    'not-sent': 'not sent',
    waiting: 'waits',
  },
  /** With acks=0, for a record that the broker does not have. */
  onlySent: 'sent',
  notReplicated: 'no ack, because the record is not replicated',
  rolledBackInstead: 'the reply was ROLLBACK: the transaction had been aborted',
  connectionGone: 'the connection is closed',
  refusedByClient: (call: string, reason: string) => `${call} fails: ${reason}`,
  crashesBeforeCall: 'the process crashes just before this call',
  crashesAfterCall: 'the process crashes just after this call',
  notSent: (operation: string, reason: string) => `${operation} is not sent: ${reason}`,
  waitsFor: (operation: string, sessions: string) => `${operation} waits for ${sessions}`,
  resumes: (operation: string) => `${operation} stops waiting`,
  ...sides,
  server: {
    ...sides.server,
    done: (server: string, operation: Operation) => `${server} ${describeOperation(operation).done.en}`,
  },

  skippedBy: { each: 'a step above returned nothing', unless: 'skipped: already found' },
  furtherColumns: (count: number) => `... ${pluralize(count, 'more column')}`,
  updated: (columns: string) => `updated ${columns}`,
  /** Follows a count or an offset that has just changed. */
  previousValue: (value: number | null) => `was ${value ?? 'none'}`,
  unchanged: 'unchanged',
  tables: 'tables',
  groups: 'consumer groups',
  size: (table: string, rows: number) => `${table} ${rows === 0 ? 'empty' : pluralize(rows, 'row')}`,
  sizeWithUncommitted: (table: string, rows: number, inserted: number, isLowerBound: boolean) =>
    `${table} ${pluralize(rows, 'row')} + ${isLowerBound ? 'at least ' : ''}${inserted} uncommitted`,
  /** `topic` and `partition` are null if there is only one. */
  logTitle: (topic: string | null, partition: number | null): string => {
    if (partition === null) return topic === null ? 'Kafka log' : `Kafka topic ${topic}`;
    return topic === null ? `Kafka partition ${partition}` : `Kafka ${topic} partition ${partition}`;
  },
  emptyLog: 'empty',
  deletedRecords: 'deleted',
  committedOffset: (offset: number, group: string | null) =>
    `committed offset ${offset}${group === null ? '' : ` (group ${group})`}`,
  logSize: (log: string, records: number) => `${log} ${records === 0 ? 'empty' : pluralize(records, 'record')}`,
  effects: (count: number) => (count === 0 ? 'no external call' : pluralize(count, 'external call')),
  inKafka: (records: number) => `${pluralize(records, 'record')} in Kafka`,
  committed: (offset: number | null) => (offset === null ? 'no offset committed' : `group at offset ${offset}`),
  externalCallColumns: ['call', 'event', 'called by'],
  initialKafka: 'Kafka at the start',
  awaitsGap: (relay: string, seq: string) => `${relay} waits for the missing seq ${seq} until gap-timeout expires`,
  awaitsReplication: (record: string) => `${record} is not replicated yet`,
  groupAt: (group: string, offset: number | null) =>
    `group ${group} ${offset === null ? 'has no offset' : `at offset ${offset}`}`,
  replicaLag: (replica: string, commits: number) => `${replica} is ${pluralize(commits, 'commit')} behind`,
  openTransaction: (session: string, tables: string) =>
    `${session} still has a transaction open${tables === '' ? '' : `; not committed: ${tables}`}`,

  answer: (text: string) => `Answer: ${text}`,
  sharedSteps: (count: number) =>
    `${count === 1 ? 'Step 1 is' : `Steps 1 to ${count} are`} the same as in the previous branch.`,
  routine: (actor: string, event: string | null, facts: { changesRows: boolean; commitsOffset: boolean }) => {
    const conjunction = facts.commitsOffset ? ',' : ' and';
    const readClause = event === null ? '' : `reads ${event}${conjunction} `;
    const writeClause = facts.changesRows ? 'saves its changes' : 'changes no rows';
    return `${actor} ${readClause}${writeClause}${facts.commitsOffset ? ' and commits the offset' : ''}`;
  },
  skippedInRoutine: (operation: string) => `${operation}: skipped`,
  expandRoutines: 'To see these steps one by one, add --sql.',
  allBranches: 'All branches',
  branchColumns: ['branch', 'at the end', 'invariants'],
  invariantsHold: 'hold',
  branchVerdict: { 'not-as-expected': 'not as expected', inconclusive: 'inconclusive', refused: 'not run' },
  branchStopped: (step: number | null) =>
    `This branch stopped ${step === null ? 'after the steps' : `at step ${step}`} and was not checked.`,
  whatYouSaw: 'What you saw',
  violated: (name: string, isExpected: boolean) => `Invariant ${name} is violated${isExpected ? ', as expected' : ''}:`,
  /** Reports an invariant violation. `step` is null if the current step caused it. */
  invariantFails: (name: string, step: number | null, evidence: string) =>
    `Invariant ${name} ${step === null ? 'fails here' : `failed at step ${step}`}: ${evidence}`,
  foundRow: (row: string) => `the invariant's query returned ${row || 'a row'}`,
  isLost: (event: string) => `${event} is lost.`,
  newTerms: (command: string, count: number) => `New ${count === 1 ? 'term' : 'terms'}? ${command}`,
  comparedColumns: (name: string, compared: string) => `${name} compared: ${compared}.`,
  skippedColumns: (skipped: string) => `Skipped, because the source lacks them: ${skipped}.`,
  holdingNames: (names: string, count: number) =>
    count === 1 ? `Invariant ${names} holds.` : `Invariants ${names} hold.`,
  allHolding: (firstName: string, otherCount: number) => `${firstName} and ${otherCount} other invariants hold.`,
  othersHolding: (count: number) => `${count} other invariants hold.`,
  notExercised: (names: string) => `Not exercised: ${names}.`,
  expectedToHold: (name: string) => `${name}: expected to hold, found violated.`,
  expectedViolated: (name: string) => `${name}: expected a violation, found none.`,
  tryNext: 'Try next',
  suggestions: {
    compare: (name: string, isCorrect: boolean, summary: string) =>
      `the ${isCorrect ? 'correct' : 'buggy'} variant ${name} ${summary}`,
    pairedLesson: (isNext: boolean) =>
      `${isNext ? 'the next lesson, paired with this one' : 'the paired lesson'}: compare the two`,
    next: 'the next lesson',
    newScenario: 'the course ends here; write a scenario of your own',
    step: 'step through it one operation at a time',
  },
  pager: {
    running: (step: number) => `running step ${step} …`,
  },
  unknownBranch: (requested: string, knownNames: string) =>
    `there is no branch "${requested}"; ${knownNames === '' ? 'this scenario has no branches' : `choose ${knownNames} or all`}`,
};

export type RunReportWording = typeof runReport;
