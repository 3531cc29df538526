import { evidenceSentences } from '../../../invariants/registry.js';
import { describeOperation } from '../../../programs/operations.js';
import type { Wording } from '../wording.js';
import { comparison } from './comparison.js';
import { end, subjects } from './end.js';
import { exploration } from './exploration.js';
import { failure } from './failure.js';
import { prediction } from './prediction.js';
import { step } from './step.js';
import { story } from './story.js';
import { suite } from './suite.js';

export const en: Wording = {
  variant: 'variant',
  wrongOnPurpose: 'wrong on purpose',
  branch: (name, number, of) => `Branch ${number} of ${of}: ${name}`,
  question: (text) => `Question: ${text}`,
  end: 'end',
  noRows: 'no rows',
  nothingCommitted: 'nothing in the log and nothing committed',
  furtherCharacters: (count) => `… (${count} more ${count === 1 ? 'character' : 'characters'})`,
  furtherPartitions: (count) => `... ${count} more partitions`,
  rowsAbove: (count) => `... ${count} more above`,
  furtherRows: (count) => `... ${count} more`,
  uncommitted: (session) => `not committed, visible only to ${session}:`,

  step,
  story,

  news: {
    queued: (place) => `queued for ${place}; not sent to the broker yet`,
    effect: (effect, event) => `${effect}${event === null ? '' : ` for ${event}`} is done, outside the databases`,
    group: (group, state, generation, members) => `group ${group}: ${state}, generation ${generation}, ${members}`,
    noMembers: 'no members',
    removed: (member, group, why) =>
      `${member} is out of group ${group}: ${
        {
          left: 'its client has sent LeaveGroup',
          'session-timeout': 'no heartbeat within session.timeout.ms',
          'rebalance-timeout': 'it did not join again in time',
          'sync-timeout': 'it did not fetch its assignment in time',
          fenced: 'another member has taken its group.instance.id',
        }[why]
      }`,
    membershipLost: (process, group, cause) => {
      if (cause === 'ILLEGAL_GENERATION')
        return `${process} learns that group ${group} has a newer generation, and has to rejoin`;
      if (cause === 'max.poll.interval.ms')
        return `${process} has not polled within max.poll.interval.ms; its client takes it out of group ${group}`;
      return `${process} learns that it is out of group ${group}: ${cause}`;
    },
    assigned: (process, partitions) => `${process} gets ${partitions || 'no partition'}`,
    givenUp: (process, cause) =>
      cause === 'lost' ? `${process} has lost its partitions` : `${process} gives up its partitions`,
    logStart: (partition, from, offset, cause) =>
      `${partition}: ${offset - from === 1 ? `record ${from} is` : `records ${from} to ${offset - 1} are`} deleted (${
        { 'retention-time': 'retention.ms', 'retention-size': 'retention.bytes', 'delete-records': 'DeleteRecords' }[
          cause
        ]
      }); the log starts at ${offset}`,
    truncated: (partition, offset) => `${partition}: the new leader has nothing from offset ${offset} on`,
    expired: (group, partition, offset) =>
      `group ${group}: its committed offset ${offset} of ${partition} has expired (offsets.retention.minutes)`,
    committed: (process, partition, offset) =>
      `the client of ${process} commits offset ${offset} of ${partition} in the background`,
    commitRefused: (process, code, exception) => `a commit of ${process} is refused: ${code} (${exception})`,
    sessionEnded: (session, timeout) =>
      `the server has ended the session of ${session}${timeout ? ` (${timeout})` : ''}; the client does not know yet`,
    brokerAway: 'the broker is down',
  },
  ledger: 'effects outside the databases',

  reply: {
    noReply: 'no reply',
    crashed: 'dies',
    notSent: 'not sent',
    underWay: 'under way',
    error: (code) => `error ${code}`,
    acked: 'acked',
    changes: (count) => `${count} ${count === 1 ? 'transaction' : 'transactions'}`,
    confirmed: (position) => `position ${position}`,
    offset: (offset) => `offset ${offset}`,
    nothingNew: 'nothing new',
    late: 'arrives late',
    blocked: (by) => `blocked (by ${by})`,
  },
  note: {
    markerNew: 'the marker is new, not yet committed',
    markerKnown: 'no row came back: the marker is there already',
    sessionGone: 'the session is gone',
    clientAndServer: (server) => `the client knows nothing; the server has: ${server}`,
    died: (server) => `the process is gone; the server has: ${server}`,
    serverHas: (operation, done) => (done ? describeOperation(operation).serverHas.en : 'nothing'),
    fault: (text) => `fault: ${text}`,
    pending: 'the server has nothing of it yet',
    rolledBackInstead: 'the answer was ROLLBACK: the transaction had been aborted',
    unseenError: 'the application sees no error',
  },
  outcome: 'outcome',
  checkpointPasses: (offset) => `the program skips the record anyway and commits offset ${offset}`,
  furtherUnits: (count, outcomes) => `... ${count} more records: ${outcomes}`,
  furtherOperations: (count) => `... ${count} more operations`,

  verdict: { holds: 'holds', violated: 'violated', 'not-exercised': 'not exercised' },
  notClaimed: 'not claimed by this variant',
  notAnnounced: 'not expected',
  announcedButHolds: 'expected a violation, found none',
  atStep: (step) => (step === 0 ? '' : ` (step ${step})`),
  evidence: evidenceSentences('en'),

  run: {
    'as-announced': 'The run ended as the scenario says.',
    'not-as-announced': 'The run did not end as the scenario says.',
    inconclusive: 'The run is inconclusive.',
  },
  unmetRows: (line, subject) => `line ${line}: ${subject} (- expected, + found):`,
  line: (line, what) => `line ${line}: ${what}`,
  subjects,
  unexpectedError: (found) => `no error expected, found ${found}`,
  unmet: (subject, expected, found) => `${subject}: expected ${expected}, found ${found}`,
  unfired: (line, step, operation, kind, occurrence) =>
    `line ${line}: the fault ${kind} of step ${step} never fired: no ${operation} number ${occurrence} was sent`,
  skippedStep: (line, step, why) =>
    why === 'transaction-open'
      ? `line ${line}: step ${step}: the scenario's own invariants could not be asked, because a transaction was open`
      : why === 'item-in-transaction' || why === 'no-column'
        ? `line ${line}: what step ${step} writes or reads could not be judged`
        : `line ${line}: step ${step} was ${why === 'endless' ? 'stopped: it would go on for ever' : 'skipped'}`,
  nothingJudged: 'nothing was judged: the scenario lists no invariant and expects nothing',
  stoppedStep: (line, step, why) =>
    line === '-' ? `stopped after the steps: ${why}` : `line ${line}: step ${step} was stopped: ${why}`,
  notNamed: (variant) => `The scenario has no expectations for ${variant}, so those of its own variant apply.`,
  atEnd: end,
  suite,
  comparison,
  exploration,
  prediction,
  failure,
  script: {
    databases: 'databases',
    builtIn: (schema) => `built-in schema ${schema}`,
    ownSql: 'SQL of the scenario',
    replicaOf: (primary) => `replica of ${primary}`,
    row: 'row of',
    topics: 'topics',
    partitions: (count) => `${count} ${count === 1 ? 'partition' : 'partitions'}`,
    broker: 'broker',
    events: 'events',
    tombstone: 'no value (a tombstone)',
    groups: 'groups',
    processes: 'processes',
    knobs: 'knobs (a key of the process; * marks the default)',
    actors: 'actors',
    subscribes: 'subscribes',
    ownInvariants: 'invariants of its own',
    steps: 'steps',
    committed: 'committed',
    expect: 'expect',
    invariants: 'invariants',
    violated: 'expected to be violated',
    end: 'at the end',
  },
};
