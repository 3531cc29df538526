import { describeOperation } from '../../programs/operations.js';
import { notExercised } from './invariants.js';
import { skipped } from './skipped-en.js';
import { traceEn } from './trace-en.js';
import type { StoredWords } from './words.js';

/** The texts of snapshots and results. Never reword them: users compare stored ones with new ones. */
export const storedWords: StoredWords = {
  ...traceEn,
  variant: 'variant',
  ofProcesses: (names) => ` (${names})`,
  wrongOnPurpose: 'wrong on purpose',
  branch: (name, number, of) => `branch ${number} of ${of}: ${name}`,
  question: (text) => `Question: ${text}`,
  end: 'end',
  parked: (group, record, event, copy) =>
    `parked by group ${group}: ${record}${event === null ? '' : ` (${event})`} in ${copy}`,
  noRows: 'no rows',
  nothingCommitted: 'nothing in the log and nothing committed',
  // Snapshots never truncate texts.
  furtherCharacters: () => '',
  furtherPartitions: (count) => `... ${count} more partitions`,
  rowsAbove: (count) => `... ${count} more above`,
  uncommitted: (session) => `not committed, seen by session ${session} alone:`,
  step: {
    drain: 'no more faults: everything works on, restarts once, and works until nothing is left to do',
    nothingToDrain: 'no more steps: what is not done by now is done by nobody',
    arrivals: 'what was still on its way arrives',
    skipped,
    ofStep: (step, text) => `step ${step}: ${text}`,
    position: (partition, offset, cause, reset) =>
      `${partition}: reads on at offset ${offset} (${{ committed: 'the committed offset', reset: `no usable offset, auto.offset.reset=${reset}`, seek: 'seek' }[cause]})`,
    clock: (iso) => `the clock says ${iso}`,
  },
  background: {
    queued: (place) => `queued for ${place}; the broker knows nothing of it yet`,
    effect: (effect, event) => `${effect}${event === null ? '' : ` for ${event}`} is done, outside the databases`,
    group: (group, state, generation, members) => `group ${group}: ${state}, generation ${generation}, ${members}`,
    noMembers: 'no members',
    removed: (member, group, why) =>
      `${member} is out of group ${group}: ${
        {
          left: 'it has left',
          'session-timeout': 'no heartbeat within session.timeout.ms',
          'rebalance-timeout': 'it did not join again in time',
          'sync-timeout': 'it did not fetch its assignment in time',
          fenced: 'another member has taken its group.instance.id',
        }[why]
      }`,
    membershipLost: (process, group, cause) => {
      if (cause === 'ILLEGAL_GENERATION')
        return `${process} learns that group ${group} has a newer generation, and has to join anew`;
      if (cause === 'max.poll.interval.ms')
        return `${process} has not polled within max.poll.interval.ms; its client takes it out of group ${group}`;
      return `${process} learns that it is out of group ${group}: ${cause}`;
    },
    assigned: (process, partitions) => `${process} is given ${partitions || 'no partition'}`,
    partitionsReleased: (process, cause) =>
      cause === 'lost' ? `${process} has lost its partitions` : `${process} gives its partitions up`,
    logStart: (partition, from, offset, cause) =>
      `${partition}: records ${from} to ${offset - 1} are deleted (${
        { 'retention-time': 'retention.ms', 'retention-size': 'retention.bytes', 'delete-records': 'DeleteRecords' }[
          cause
        ]
      }); the log starts at ${offset}`,
    truncated: (partition, offset) => `${partition}: the new leader has nothing from offset ${offset} on`,
    expired: (group, partition, offset) =>
      `group ${group}: its committed offset ${offset} of ${partition} has expired (offsets.retention.minutes)`,
    committed: (process, partition, offset) =>
      `the client of ${process} commits offset ${offset} of ${partition} of its own accord`,
    commitRefused: (process, code, exception) => `a commit of ${process} is refused: ${code} (${exception})`,
    sessionEnded: (session, timeout) =>
      `the server has ended the session of ${session}${timeout ? ` (${timeout})` : ''}, which does not know yet`,
    brokerDown: 'the broker is down',
  },
  ledger: 'effects outside the databases',
  reply: {
    noReply: 'no reply',
    crashed: 'dies',
    notSent: 'not sent',
    inFlight: 'under way',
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
    resumed: (rows) => (rows === null ? 'resumed' : `resumed with ${rows} ${rows === 1 ? 'row' : 'rows'}`),
    rolledBackInstead: 'the answer was ROLLBACK: the transaction had been aborted',
    unseenError: 'the application sees no error',
  },
  outcome: 'outcome',
  checkpointPasses: (offset) => `the program moves past it all the same, to offset ${offset}`,
  checkpointWaits: (partition) => `offset stays: the checkpoint of ${partition} waits`,
  furtherUnits: (count, outcomes) => `... ${count} more records: ${outcomes}`,
  furtherOperations: (count) => `... ${count} more operations`,
  verdict: { holds: 'holds', violated: 'violated', 'not-exercised': 'not exercised' },
  notClaimed: 'not claimed by this variant',
  asExpected: 'as announced',
  notExpected: 'not announced',
  expectedViolationMissing: 'announced as violated, and is not',
  atStep: (step) => (step === 0 ? '' : ` (step ${step})`),
  run: {
    'as-announced': 'As announced: what the scenario promises is what happened.',
    'not-as-announced': 'Not as announced: something else happened than the scenario promises.',
    inconclusive: 'Inconclusive: something that was meant to be shown never happened.',
  },
  noExpectationsFor: (variant) =>
    `The scenario announces nothing of its own for ${variant}; it was held to what it says of its own variant.`,
  again: 'Again:',
  atEnd: {
    unmetInStep: (branch, step, line, what) =>
      `${branch === null ? '' : `branch ${branch}, `}step ${step}, line ${line}: ${what}`,
    // Released snapshots do not count omitted evidence.
    furtherEvidence: () => null,
    furtherUnmet: (count) => `... ${count} more`,
    notExercised,
    stillBlocked: (names) => `still blocked: ${names}`,
    queryNeverRan: 'Its query was never asked.',
    howToExercise: 'What was not exercised: let it happen in the steps, or leave it out of the list "invariants".',
    inBranches: (verdict, names) =>
      `${{ 'not-as-announced': 'Branches that are not as announced', inconclusive: 'Branches that are inconclusive' }[verdict]}: ${names}.`,
    inBranch: (branch, what) => `branch ${branch}: ${what}`,
  },
};
