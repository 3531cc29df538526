import { pluralize } from '../../common/messages/pluralize.en.ts';
import type { IgnoredItem, Sink } from '../compare/difference.ts';
import { advice } from './advice.en.ts';
import { baselineFailures, effects, expectations, keyCheck } from './baseline.en.ts';
import { bug } from './bug.en.ts';
import { causes } from './causes.en.ts';
import { evidence } from './evidence.en.ts';
import { kinds } from './kinds.en.ts';
import { policies } from './policies.en.ts';
import { stress } from './stress.en.ts';
import { narration } from './timeline.en.ts';

const countSchedules = (count: number) => pluralize(count, 'schedule');
const itemNouns: Readonly<Record<Sink['kind'], string>> = { table: 'row', topic: 'event', stub: 'call' };

type Counts = Readonly<
  Record<'all' | 'failed' | 'warned' | 'passed' | 'known' | 'notTested' | 'inapplicable' | 'undecided', number>
>;

/** Messages for `verify`. Each line is escaped as a whole, so callers pass names unescaped. */
export const verify = {
  advice,
  baselineFailures,
  bug,
  causes,
  effects,
  evidence,
  expectations,
  keyCheck,
  kinds,
  policies,
  narration,
  stress,

  opening: (target: string) => `Verifying ${target}, starting with a baseline run (no faults).`,
  baseline: 'Side effects in the baseline run:',
  noSideEffects: 'no side effects',
  sameSideEffects: 'same side effects, not tested separately',
  note: 'Note:',
  more: (count: number) => `and ${count} more`,
  planned: (count: number) =>
    `Running ${countSchedules(count)}. A schedule is one test run of the same inputs with an injected fault, a backlog or a race. In an id such as 1a, the number identifies the side effect. The final state must match a fault-free run of the inputs in some order.`,
  plannedBriefly: (sideEffectCount: number, count: number) =>
    `The baseline has ${pluralize(sideEffectCount, 'side effect')}. Running ${countSchedules(count)} (test runs with faults).`,
  listHeading: (count: number) => `${countSchedules(count)}, grouped by kind. Pass ids or kinds to --replay.`,
  noFailures: 'Nothing failed last time, so all schedules will run.',
  parts: {
    quick: 'This was a quick run with only some schedules of each kind. Run all schedules before you rely on a pass.',
    failed:
      'This run covered only the schedules that failed last time and new schedules of the same types. Run all schedules before you rely on a pass.',
  },
  followUps: (count: number) =>
    `Recovery from some faults caused new side effects. Adding ${countSchedules(count)} to inject a second fault there.`,
  shard: (index: number, count: number) => `This is shard ${index} of ${count}.`,
  scheduleHeading: (id: string, description: string) => `Schedule ${id}: ${description}`,

  /** The display name of each outcome code. The codes are stored in JSON, so some differ from their names. */
  names: {
    lost: 'Lost',
    duplicated: 'Duplicated',
    'half-done': 'Half done',
    stuck: 'Stuck',
    parked: 'Parked',
    different: 'Different',
    reordered: 'Reordered',
    blocked: 'Blocked',
    dropped: 'Dropped',
    kept: 'Kept',
    contained: 'Contained',
    'gives-up': 'Gives up on a call',
    'drops-refused': 'Drops refused work',
    'ignores-refusal': 'Ignores a refusal',
    'not-idempotent': 'Not idempotent',
    'affects-others': 'Affects other inputs',
    overwritten: 'Overwritten',
    'head-of-line': 'Head-of-line blocking',
    'long-session': 'Long session timeout',
    'skips-records': 'Skips records',
    'stops-on-fetch-error': 'Stops on a fetch error',
    'stops-after-retention': 'Stops after retention',
    interleaved: 'Interleaved',
    'no-occasion': 'Cannot apply',
    undecided: 'Undecided',
    'needs-restart': 'Needs a restart',
    question: 'Question',
    'not-confirmed': 'Not confirmed',
    'not-fired': 'Not tested',
    'not-tested': 'Not tested',
    impossible: 'Fixed port',
    suspected: 'Suspected',
    'out-of-time': 'Not tested',
  },
  atInput: (input: string) => `At ${input}.`,
  afterFault: 'After the fault:',
  timelineLabel: 'Timeline:',
  poisonHandling: {
    blocks: 'The service did not get past this record within the recovery timeout, so later records are blocked.',
    drops: 'The service skipped this record without dead-lettering it.',
    parks: (sink: string) => `The service saved this record to ${sink} and continued.`,
    contains: 'The work of the other inputs is neither missing nor duplicated.',
  },
  blockedByPermanentError:
    'The service did not finish the later inputs within the recovery timeout, or keeps crashing.',
  backingOff: (seconds: number) =>
    `The pause between its retries had grown to ${seconds} s. If it gives up after more attempts, increase --recovery-timeout.`,
  ifIntended: 'If this behavior is intended, add this setting.',
  likeSchedule: (other: string) => `like ${other}`,
  diagnoses: {
    lostEvent: 'The input was only partly processed: an event or an external call is missing.',
    phantom: 'An event or an external call was sent, but the matching database write is missing.',
    unreclaimed: (columns: string) =>
      `The work is still stored, but nothing reclaimed it after verify moved ${columns} back. verify cannot tell this from a sweeper that has not run yet. If you have one, run it more often in tests, or set --recovery-timeout above its interval.`,
    aborted: 'A consumer processed a record from an aborted Kafka transaction.',
    parked: (sink: string) => `The service set the message aside in ${sink}. This is a warning.`,
    reordered:
      'All inputs were processed, but events with the same key are out of order. This is a warning; "ordered: true" on the topic makes it a failure.',
    inputsReordered:
      'The service acknowledged these inputs one after the other, but the result matches only a different order. This is a warning, because independent jobs may be reordered.',
    parkedByOutage: (seconds: number) =>
      `This message used up its retries within ${pluralize(seconds, 'second')} of the outage.`,
    stale:
      'Events of one entity reached different partitions, and the service read the later one first. Give them the same key, or make the consumer compare versions.',
    orderRequired: 'Events with the same key are out of order in a topic that has "ordered: true".',
    interleaved:
      "Each input is processed in several transactions, and one input saw another's intermediate state. No sequential order of the inputs produces this final state. Your business rules may allow it, so this is a warning.",
    crashLoop: (process: string) => `The process ${process} is in a crash loop.`,
    notResumed: (topic: string) => `The service keeps running, but no longer consumes ${topic}.`,
    beforePoison: 'A valid record that precedes the poison record was not finished within the recovery timeout.',
    noStart: 'The service fails to restart.',
    rewrites: (table: string, count: number) =>
      `After the fault had ended, the service updated one row of ${table} ${count} times, and had not stopped by the recovery timeout. In the baseline, it becomes idle.`,
    slotLag: (source: string, transactions: number) =>
      `Even after a restart, the relay leaves ${pluralize(transactions, 'transaction')} unconfirmed in its slot (${source}).`,
    lag: (group: string, topic: string, records: number) =>
      `Even after a restart, group ${group} leaves ${pluralize(records, 'record')} in ${topic} uncommitted.`,
  },
  warnings: {
    'not-confirmed':
      'The difference appeared once, but not in the confirmation run. The service may have a race condition.',
    'needs-restart':
      'The service recovered only because verify restarted it after the recovery timeout. The difference shown is from before that restart. In production, a stalled process might never be restarted.',
    'out-of-time':
      'The difference appeared once, but verification stopped before confirming it, so it does not count as a failure.',
  },

  question: {
    heading: 'Is this difference from the baseline a bug?',
    byName: 'Judging by its name, this is internal metadata, but verify could not confirm that.',
    bySimilarity: 'It looks like a harmless duplicate or internal metadata, but it could be business data.',
    byCopies: 'This looks like a duplicate. It is harmless only if the receiver is idempotent.',
    byNewCall:
      'The baseline never makes such a call. It is harmless if it only reports the failure, or undoes earlier work.',
    byOrder:
      'Only the order of key-value pairs differs. That is harmless in a Protobuf map, but may matter in a repeated field.',
    byBookkeeping: {
      attempts:
        'This looks like an attempt log: it records when jobs are claimed or released, and has no data from the input.',
      unrelated: 'These rows look like statistics: they have no data from the input, and refer to no business row.',
      scratch: 'These look like leftover scratch rows: the baseline creates and deletes them, and their work is done.',
    },
    byGrouping: 'It may only mean that the service processed several inputs in one batch.',
    howToAnswer: (file: string | null) => `To answer, add one line to ${file ?? 'a service file'}.`,
    partialCommand: (input: string) =>
      `The command for ${input} has several side effects and failed partway through. This is harmless if they are independent requests. To answer, add one line next to its "run" key.`,
    atomicOnPage: (input: number) =>
      `The command for input ${input} failed partway through its side effects. To answer, add "atomic: false" or "atomic: true" next to its "run" key.`,
    ifHarmless: 'If it is harmless:',
    ifBug: 'If it is a bug:',
    onPage: (entry: string) => `To answer, add "${entry}" to "ignore" or to "compare" in the service file.`,
  },

  differs: (input: number) => `After input ${input}, compared with the baseline:`,
  differsFromPaced: 'Compared with a run in which the same copies arrived gradually:',
  differsFromOrders: 'Compared with the closest sequential, fault-free run of these inputs:',
  sink: ({ kind, name }: Sink) => `${kind} ${name}`,
  count: (kind: Sink['kind'], found: number, expected: number) =>
    `${pluralize(found, itemNouns[kind])} instead of ${expected}`,
  extra: 'extra',
  missing: 'missing',
  changed: (field: string, found: string, expected: string) => `${field} is ${found} instead of ${expected}`,
  arrivedEarly: (event: string, other: string) => `${event} arrived before ${other}`,
  log: 'Last lines of output:',
  noLog: 'The service printed nothing.',
  lessonLabel: 'Lesson:',
  replayLabel: 'Replay:',
  mayIgnore: 'If this difference is harmless, exclude it from the comparison.',

  normalizedHeading: 'Normalized before comparison:',
  notComparedHeading: 'Not compared:',
  ignoreReasons: {
    id: 'generated ids',
    sequence: 'sequence values',
    time: 'timestamps',
    varies: 'varies between baseline runs',
    offset: 'offsets',
    bookkeeping: 'inbox or outbox metadata',
    cleanup: 'cleanup of sent rows',
    transport: 'per-send values in messages that have a stable id',
    retries: 'redeliveries through a retry topic',
    tooling: 'internal data of a known library or PostgreSQL',
    background: 'background writes',
    startup: 'calls that are repeated at every start',
    login: 'repeated logins',
    read: 'repeated reads',
    ignored: 'listed in "ignore"',
  } satisfies Record<IgnoredItem['why'], string>,
  unusedEntry: (entry: string, list: string) =>
    `"${entry}" in "${list}" matched nothing in this run. Check its spelling.`,
  tableOfDatabase: (example: string) => `With several databases, a table is written as ${example}.`,
  refused: (server: 'kafka' | 'postgres', reason: string) =>
    `${server === 'kafka' ? 'Kafka' : 'PostgreSQL'} rejected a request from the service: ${reason}`,
  tested: (kinds: string) => `Tested: ${kinds}.`,
  notTestedKinds: (kinds: string) =>
    `${kinds === '' ? '' : `Not covered in this run: ${kinds}. `}Only stress schedules combine independent faults, or more than two inputs in a race. Other faults target only two inputs of each kind. If handling one input causes the same side effect many times, at most three of them get faults.`,
  noRoute: (stub: string, request: string) =>
    `The HTTP stub "${stub}" has no route for ${request} and returned 404. Add the route to its "routes".`,
  unsupportedByRegistry: (request: string) =>
    `The schema registry of verify does not support ${request}, and answered with 404.`,
  rejectedByRegistry: (request: string, why: string) => `The schema registry rejected ${request}: ${why}.`,
  noValue: (stub: string, request: string, name: string) =>
    `The response of the HTTP stub "${stub}" uses \${${name}}, but ${request} has no text, number or boolean there. The stub left it empty, or null in JSON.`,
  helpers: (helperNames: string) =>
    `No faults were injected into helper processes (${helperNames}), and their data is not compared.`,
  noLongBacklog:
    'To test a long backlog, add "repeat: 200" to a "send" or "http" input in the service file, and put ${n} in its id.',
  oneInstance: 'Two instances were not tested, because the service file has "instances: 1".',
  onePartition:
    'The input records share one partition, so races between partitions were not tested. To test them, give the topic "partitions: 2" in the service file, and send records to both ("partition", or "$partition" in a JSONL file).',
  exited: (process: string, ids: string) =>
    `The process ${process} exited after a fault (${ids}), and verify restarted it. Make sure that production restarts it too.`,
  requestsNotRetried: 'Requests not marked "idempotent: true" in the service file were not retried after a fault.',
  requestsSentOnce: 'Requests not marked "idempotent: true" in the service file were sent only once.',
  reusedInstances: (count: number) =>
    `The service starts slowly, so ${countSchedules(count)} reused a running instance. Use --fresh to start a new instance for each schedule.`,
  simulatedBroker:
    'Kafka was simulated: groups had no initial rebalance delay, dead members were removed immediately, and fetches waited at most 100 ms.',
  realBroker: 'Kafka was real, but dead group members were removed immediately, and fetches waited at most 100 ms.',
  total: ({ all, failed, warned, passed, known, notTested, inapplicable, undecided }: Counts) => {
    const parts = [`${passed} passed`, `${failed} failed`];
    if (known > 0) parts.push(`${known} with a known bug`);
    if (warned > 0) parts.push(`${warned} with a warning`);
    if (notTested > 0) parts.push(`${notTested} not tested`);
    if (inapplicable > 0) parts.push(`${inapplicable} cannot apply`);
    if (undecided > 0) parts.push(`${undecided} undecided`);
    return `${countSchedules(all)}: ${parts.join(', ')}.`;
  },
  otherWarnings: (count: number) => `${pluralize(count, 'other warning')}.`,
  strict: 'With --strict, warnings count as failures.',
  noFaultFired: 'No fault was injected, so nothing was verified.',
  undecoded: (topic: string, part: 'key' | 'value', why: string) =>
    `The result is inconclusive for ${topic}, because a ${part} cannot be decoded with its registered schema: ${why}. Check the serializer, or add ${topic}.${part} to "ignore".`,
  emptyShard: 'This shard has no schedules, so nothing was verified. Use fewer shards.',
  outOfTime: (budget: string) =>
    `The time budget of ${budget} ran out. Increase --budget, or split the schedules with --shard.`,
  outOfTimeEarly: (budget: string) =>
    `The time budget of ${budget} ran out during the baseline run, so nothing was verified. Increase --budget.`,
  interrupted: (unfinishedCount: number) =>
    unfinishedCount > 0 ? `Interrupted: ${countSchedules(unfinishedCount)} did not finish.` : 'Interrupted.',
  stoppedByError: (unfinishedCount: number) =>
    `The problem below stopped the verification${unfinishedCount > 0 ? `, so ${countSchedules(unfinishedCount)} did not finish` : ''}.`,
  /** The test case name that represents the whole run in a reporter. */
  wholeRun: 'overall verification',

  progress: {
    setup: 'Preparing the database',
    starting: 'Starting the service',
    baseline: (input: number, inputs: number) => `Baseline: input ${input} of ${inputs}`,
    lateSideEffects: 'Baseline: waiting for late side effects',
    schedules: (done: number, total: number) => `Schedules: ${done} of ${total} done`,
    toConfirm: (count: number) => `${count} to confirm`,
    waiting: (count: number) => `${count} recovering`,
    cleaningUp: 'Cleaning up',
    elapsed: (seconds: number) => `${seconds} s`,
    longWait: (id: string, description: string, recoveryTimeout: string) =>
      `Schedule ${id} (${description}) differs from the baseline. Waiting up to ${recoveryTimeout} for the service to recover, in case a lease or retry backoff is pending.`,
    shortenWait: 'If yours are shorter, save time with --recovery-timeout 10s.',
    recovering: (ids: string) => `${ids} recovering`,
    running: (ids: string) => `running ${ids}`,
  },

  needsUnix: 'verify stops and pauses processes with Unix signals; on Windows, run it in WSL',
  unquoted: (command: string) => `put the whole command in quotes: ${command}`,
  unknownSchedule: (id: string) => `this service has no schedule "${id}"; available schedules:`,
  cannotProduce: (topic: string, error: string) => `cannot produce the input to the topic ${topic}: ${error}`,
  onlyNewTopics: 'verify only uses topics that it creates, so this topic must not already exist in the cluster.',
  pageWritten: (path: string) => `Open ${path} in a browser to view the report.`,
};

export type VerifyWording = typeof verify;
