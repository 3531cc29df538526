import type { Place, SetAside } from '../../../verify/judge/difference.js';
import { pluralize } from './pluralize.js';
import { advice } from './verify-advice.js';
import { bug } from './verify-bug.js';
import { cures } from './verify-cures.js';
import { story } from './verify-story.js';

const schedules = (count: number) => pluralize(count, 'schedule');
const items: Readonly<Record<Place['kind'], string>> = { table: 'row', topic: 'event', stub: 'call' };

type Counts = Readonly<Record<'all' | 'failed' | 'warned' | 'passed' | 'known' | 'suspected' | 'unplayed', number>>;

/** The texts of `verify`. Each line as a whole is escaped, so callers pass names as they are. */
export const verify = {
  advice,
  bug,
  cures,
  story,

  begins: (target: string) => `Verifying ${target}. It runs without faults first.`,
  cleanRun: 'Without faults, the input causes these lasting changes:',
  noChange: 'no change',
  sameChanges: 'the same changes, which get no further faults',
  note: 'Note:',
  more: (count: number) => `and ${count} more`,
  planned: (count: number) =>
    `${schedules(count)} will play the input again: with a fault, as a backlog or in a race. An id such as 1a begins with the number of its change. The service must end where some order of its inputs ends without faults.`,
  plannedBriefly: (changes: number, count: number) =>
    `The input causes ${pluralize(changes, 'lasting change')}. ${schedules(count)} will play it again, with faults.`,
  listed: (count: number) => `${schedules(count)}, by kind. --replay takes their ids, and the name of a kind.`,
  noFailures: 'Nothing has failed last time, so all schedules are played.',
  parts: {
    quick: 'This was a quick run: one schedule of each kind. Run all before you trust a pass.',
    failed:
      'This run has played only what failed last time, and what is new among those kinds. Run all before you trust a pass.',
  },
  followUps: (count: number) =>
    `After some faults the service has made changes of its own. ${schedules(count)} more will put a second fault there.`,
  shard: (index: number, count: number) => `This is shard ${index} of ${count}.`,
  replays: (id: string, story: string) => `Schedule ${id}: ${story}`,

  names: {
    lost: 'Lost',
    doubled: 'Doubled',
    'half-done': 'Half done',
    stuck: 'Stuck',
    parked: 'Parked',
    different: 'Different',
    reordered: 'Reordered',
    blocked: 'Blocked',
    dropped: 'Dropped',
    kept: 'Kept',
    interleaved: 'Interleaved',
    'no-occasion': 'No occasion',
    'needs-restart': 'Needs a restart',
    question: 'Question',
    'not-confirmed': 'Not confirmed',
    'not-fired': 'Not fired',
    impossible: 'Impossible',
    suspected: 'Suspected',
    'out-of-time': 'Not played',
  },
  at: (input: string) => `At ${input}.`,
  afterwards: 'After the fault:',
  inOrder: 'In order:',
  fates: {
    blocks: 'The service does not get past this record within the patience, and the records behind it wait.',
    drops: 'The service skips this record and goes on, without putting it aside.',
    parks: (place: string) => `The service keeps this record in ${place}, and goes on.`,
  },
  ifMeant: 'If the service is meant to do this, say so.',
  like: (other: string) => `like ${other}`,
  meanings: {
    lostEvent: 'One part of the work is done, but an event or a call is missing.',
    phantom: 'An event or a call is out, but the tables do not have its work.',
    aborted: 'A consumer has handled a record of a Kafka transaction that was aborted.',
    parked: (place: string) => `The service has given up, and has kept the work in ${place}. This is a warning.`,
    reordered:
      'All work is done, but events of one key have changed places. This is a warning; "ordered: true" on the topic makes it a failure.',
    orderDemanded: 'Events of one key have changed places, on a topic that the service file calls ordered.',
    interleaved:
      'Each input takes several transactions, and one has seen another between them. No order of whole inputs ends like this. Only you can tell whether this end is allowed, so this is a warning.',
    crashLoop: (process: string) => `The process ${process} exits again and again.`,
    noStart: 'The service does not come up again.',
    slotLag: (source: string, transactions: number) =>
      `Even after a restart, the relay leaves ${pluralize(transactions, 'transaction')} unconfirmed in its slot (${source}).`,
    lag: (group: string, topic: string, records: number) =>
      `Even after a restart, group ${group} leaves ${pluralize(records, 'record')} of ${topic} uncommitted.`,
  },
  warnings: {
    'not-confirmed': 'It differed once, but not when it was played again. This may be a race in the service.',
    'needs-restart':
      'The service has come right only because verify restarted it after the patience. Until then it differed as shown. In production nothing may restart a process that is alive.',
    'not-fired': 'The change did not come this time, so the schedule has shown nothing.',
    'no-occasion': 'The service has ended right, but has given the fault no occasion.',
    'out-of-time': 'It differed once, but the run ended before that was confirmed. So it does not count yet.',
    impossible:
      'Two copies cannot share a fixed port. Let the service take its port from PORT, or on Linux add --isolate.',
  },

  question: {
    heading: 'Does this difference from the run without faults do harm?',
    byName: 'The runs cannot tell, and only a name suggests that it is bookkeeping.',
    byLikeness: 'The runs cannot tell: it looks like a harmless repeat or like bookkeeping, but it may be work.',
    byGrouping: 'It may only show that the service has handled several inputs in one go.',
    settle: (file: string | null) => `One line in ${file ?? 'a service file'} settles it.`,
    halfWay: (input: string) =>
      `The command of ${input} makes several changes, and has failed between them. That is harmless if they are separate requests. One line beside its "run" settles it.`,
    atomicOnPage: (input: number) =>
      `The command of input ${input} has failed between its changes. To settle it, add "atomic: false" or "atomic: true" beside its "run".`,
    harmless: 'If it is harmless:',
    work: 'If it is a bug:',
    onPage: (entry: string) => `To settle it, add "${entry}" to "ignore" or to "compare" in the service file.`,
  },

  differs: (input: number) => `After input ${input}, compared with the run without faults:`,
  differsFromOrders: 'Compared with the closest order of these inputs, one at a time and without faults:',
  place: ({ kind, name }: Place) => `${kind} ${name}`,
  count: (kind: Place['kind'], found: number, expected: number) =>
    `${pluralize(found, items[kind])} instead of ${expected}`,
  extra: 'extra',
  missing: 'missing',
  changed: (field: string, found: string, expected: string) => `${field} is ${found} instead of ${expected}`,
  early: (event: string, other: string) => `${event} has come before ${other}`,
  log: 'The last lines of its output:',
  noLog: 'The service has printed nothing.',
  lesson: 'Lesson:',
  again: 'Replay:',
  mayIgnore: 'If this difference does no harm, leave it out of the comparison.',

  renamed: 'Compared after consistent renaming:',
  leftOut: 'Not compared:',
  whys: {
    id: 'generated ids',
    sequence: 'sequence values',
    time: 'times',
    varies: 'differ even without faults',
    offset: 'offsets',
    bookkeeping: 'bookkeeping of an inbox or outbox',
    cleanup: 'the deletion of sent rows',
    transport: 'new with each send, beside a lasting id',
    retries: 'records that come again through a retry topic',
    tooling: 'of a known library, or of PostgreSQL',
    background: 'written without any input',
    login: 'repeats of a login',
    read: 'repeats of a read',
    ignored: 'listed in "ignore"',
  } satisfies Record<SetAside['why'], string>,
  unusedEntry: (entry: string, list: string) =>
    `"${entry}" in "${list}" has matched nothing in this run. Check its spelling.`,
  tableOfDatabase: (example: string) => `With several databases, a table is written as ${example}.`,
  refused: (server: 'kafka' | 'postgres', why: string) =>
    `${server === 'kafka' ? 'Kafka' : 'PostgreSQL'} has refused a request of the service: ${why}`,
  tried: (what: string) => `Tried: ${what}.`,
  kinds: {
    kill: 'a kill',
    'lost-request': 'a lost request',
    'lost-reply': 'a lost reply',
    error: 'an error',
    twice: 'the input twice',
    hold: 'a held change and a kill',
    outage: 'an outage',
    'two-copies': 'two copies',
    backlog: 'a backlog',
    race: 'a race',
    statement: 'a statement that fails',
    deploy: 'a deployment',
    rebalance: 'a rebalance',
    restart: 'a restart of a server',
    process: 'a kill of one process',
    poison: 'a record that cannot be handled',
    recovery: 'a fault in the recovery',
  },
  notTried: (kinds: string) =>
    `Not tried: ${kinds === '' ? '' : `${kinds}; `}two faults that have nothing to do with each other; three inputs in a race; faults in more than two inputs of a kind, or in more than three equal changes of an input.`,
  noRoute: (stub: string, request: string) =>
    `The stub ${stub} has no route for ${request}, and has answered 404. Add that to its "routes".`,
  helpers: (names: string) => `Helpers (${names}) have met no fault, and what they hold is not compared.`,
  notRepeated: 'A request without "idempotent: true" was sent only once.',
  reused: (count: number) =>
    `The service starts slowly, so ${schedules(count)} ran on a copy that had served another. --fresh starts it for each.`,
  simulatedBroker:
    'Kafka was simulated: a group starts without the initial delay, a dead member leaves at once, and a fetch waits at most 100 ms.',
  realBroker: 'Kafka was real, but a dead member left its group at once, and a fetch waited at most 100 ms.',
  total: ({ all, failed, warned, passed, known, suspected, unplayed }: Counts) =>
    `${[
      `${failed} failed`,
      `${warned} with a warning`,
      `${passed} passed`,
      ...(known > 0 ? [`${known} with a known bug`] : []),
      ...(suspected > 0 ? [`${suspected} suspected`] : []),
      ...(unplayed > 0 ? [`${unplayed} not played`] : []),
    ].join(', ')}, of ${schedules(all)}.`,
  otherWarnings: (count: number) => `The run itself has ${pluralize(count, 'warning')}.`,
  strict: 'With --strict, a warning fails.',
  noFaultFired: 'No fault has fired, so nothing is verified.',
  emptyShard: 'This shard has no schedule, so nothing is verified. Use fewer shards.',
  outOfTime: (budget: string) => `The budget of ${budget} has run out. Raise --budget, or split the work with --shard.`,
  outOfTimeEarly: (budget: string) =>
    `The budget of ${budget} has run out during the run without faults, so nothing is verified. Raise --budget.`,
  interrupted: (left: number) => (left > 0 ? `Interrupted: ${schedules(left)} did not end.` : 'Interrupted.'),
  /** The name of the case that stands for the whole run in a reporter. */
  wholeRun: 'the verification as a whole',

  progress: {
    setup: 'Preparing the database',
    starting: 'Starting the service',
    cleanRun: (input: number, inputs: number) => `Without faults: input ${input} of ${inputs}`,
    tail: 'Without faults: watching for late changes',
    schedules: (done: number, total: number) => `Schedules: ${done} of ${total} done`,
    left: (seconds: number) => `about ${seconds < 90 ? `${seconds} s` : `${Math.round(seconds / 60)} min`} left`,
    differing: (count: number) => `${count} to confirm`,
    waiting: (count: number) => `${count} in the patience`,
    cleaningUp: 'Cleaning up',
    elapsed: (seconds: number) => `${seconds} s`,
    longWait: (patience: string) =>
      `A schedule differs so far. The service now gets ${patience} to catch up, because a lease or a back-off may still end. If yours are shorter, save time with --patience 10s.`,
  },

  needsUnix: 'verify stops and freezes processes with Unix signals; on Windows, run it in WSL',
  unquoted: (command: string) => `put the whole command in quotes: ${command}`,
  unknownSchedule: (id: string) => `this service has no schedule "${id}"; it has these:`,
  notStored: (topic: string, error: string) => `cannot put the input into the topic ${topic}: ${error}`,
  onlyNewTopics: 'verify touches only what it has created, so the cluster must not have this topic yet.',
  pageWritten: (path: string) => `Open ${path} in a browser to step through it.`,
};

export type VerifyWording = typeof verify;
