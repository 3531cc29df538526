import { pluralize } from '../../common/messages/pluralize.en.ts';
import { conditions } from './conditions.en.ts';
import { depth } from './depth.en.ts';
import { statelessSearch } from './stateless-search.en.ts';

/** Messages for `explore`. Callers format the numbers that they pass as strings. */
export const exploration = {
  /** The limits of the search. `crashes` is null unless it is lower than `faults`. */
  bound: (faults: number, kinds: string, crashes: number | null) => {
    const crashNote = crashes === null ? '' : `, at most ${pluralize(crashes, 'crash', 'crashes')} among them`;
    return `At most ${pluralize(faults, 'fault')} per schedule (${kinds})${crashNote}.`;
  },
  noFaults: 'No faults: only the order of the operations varies.',
  complete: (schedules: string, states: string, executedCount: string, queries: string) =>
    `Complete. Schedules: ${schedules}; states: ${states}; schedules run: ${executedCount}; queries: ${queries}.`,
  incomplete: (schedules: string, states: string, executedCount: string, queries: string) =>
    `Incomplete. Schedules so far: ${schedules}; states: ${states}; schedules run: ${executedCount}; queries: ${queries}.`,
  stateLimitReached: (states: string) =>
    `The search stopped at its limit of ${states} states. Try fewer faults, processes or events.`,
  /** Each reason is a sentence that says what to do. */
  refused: (count: number, reasons: readonly string[]) =>
    `In ${pluralize(count, 'case')} the search could not continue, so the result there is unknown. ${reasons.join(' ')}`,
  retries:
    'For a producer without idempotence, each lost reply is tried twice: with a retry that succeeds, and with "retries: fail".',
  batches:
    'A poll returns all records that have arrived, up to max.poll.records. Not tried: a poll that returns only some of them.',
  innerRaces:
    'Not tried: another session running in the middle of a statement that is not blocked. This can matter here, because a statement runs a function or a trigger, or reads rows and takes a lock without waiting.',
  endless: (count: number) =>
    `The search gave up on ${pluralize(count, 'schedule')} in which a process keeps repeating the same work.`,
  skippedSteps: (steps: string) => `The search skipped these unsupported steps: ${steps}.`,
  replacedSteps: (steps: string) => `The search has its own faults and checks, so it ignores these steps: ${steps}.`,
  /** The result of the scenario's own steps, where it differs from that of the search. */
  written: {
    title: (steps: number) => `Counterexample: the written steps (${steps})`,
    undeclared: (names: string) => `The written steps violate ${names}; the search found no such schedule.`,
    declared: (names: string) =>
      `The written steps violate ${names}, as "violates" declares; the search found no such schedule.`,
    unavoidable: (names: string) => `The written steps violate ${names}, which the program cannot prevent.`,
    'excluded-fault': (names: string) => `The written steps violate ${names}, with a fault that your options exclude.`,
    failsOtherwise: 'The written steps do not end as expected; run the scenario to see why.',
  },
  shutdown: {
    sentence: (name: string) => `${name} shuts down gracefully and closes its Kafka clients.`,
    meaning:
      'A shutdown closes the Kafka clients, even in the middle of a record: auto-commit commits what was read, and an open Kafka transaction is aborted.',
    assumption:
      'This assumes a graceful shutdown in the middle of a record: closing the consumer auto-commits everything that it has read.',
    exclude: (faults: string) => `If your service first finishes all that it has read, use --faults ${faults}`,
  },
  missedRebalance: (first: string, second: string) =>
    `This assumes a consumer that missed a rebalance: ${first} and ${second} read the same partition. To test without one, run one instance, or give each process its own "partitions".`,
  settings: {
    reset: (group: string, reset: string, isDefault: boolean) =>
      `The cause is "reset: ${reset}" of group ${group}${isDefault ? ', which is only the default' : ''}: it applies whenever the group has no valid offset. Set "reset: earliest" (auto.offset.reset), and deduplicate what is read again.`,
    added: (settings: string) => `The search runs consumers with ${settings}, and a saved counterexample keeps that.`,
  },
  /** The lines of inline code that a pass did not test. */
  untested: {
    warning: 'Warning:',
    note: 'Note:',
    line: (line: number | null, label: string) => (line === null ? label : `line ${line} (${label})`),
    sentences: {
      'never-ran': (lines: string) => `${lines} never ran.`,
      'changed-no-row': (lines: string) => `${lines} never changed a row.`,
      'only-in-recovery': (lines: string) => `${lines} took effect only after the final restart, without faults.`,
    },
    marks: { 'never-ran': 'never ran', 'changed-no-row': '0 rows', 'only-in-recovery': 'only in recovery' },
  },
  withoutFaults: (names: string) => `No faults were injected into the steps of ${names}.`,
  lagNotChecked: (names: string) => `The drained invariant ignores the lag of groups with scripted members (${names}).`,
  withoutElections: (topics: string) =>
    `No leader elections were tried: all replicas of ${topics} stayed running and in sync.`,
  otherBranches: (names: string) => `Branches not explored: ${names}.`,
  time: {
    explored: 'Each "advance" happens once, in the order written, between any two operations.',
    unread: 'No operation here reads the clock, so "advance" gives the same result at any point.',
    late: 'Some work starts only later. Once everybody was idle, the search moved the clock to that point and continued.',
  },
  noRebalances: 'A member always reads every partition, as if each rebalance left a zombie consumer.',
  unavoidable: (invariants: string) =>
    `Ignored as unavoidable: ${invariants} in schedules where Kafka's retention deletes an unread record, or where no setting of the consumer would help.`,
  unavoidableIn: (count: string) => `Schedules with an unavoidable violation (excluded from the tables): ${count}.`,
  inapplicableFaults: (kinds: string) => `These faults apply to no operation here: ${kinds}.`,
  /** What actors do after a fault. */
  recovery: {
    writer: (names: string) => `After a fault, a writer (${names}) restarts and does not retry.`,
    relay: (names: string) => `After a fault, a relay (${names}) restarts and queries its outbox again.`,
    consumer: (names: string) => `After a fault, a consumer (${names}) restarts and fetches again.`,
    none: (names: string) => `Actors without faults: ${names}.`,
  },
  /** Hints about steps that work only in the order that the author wrote. */
  hints: {
    fixedOffset: (line: number) =>
      `Line ${line} commits a fixed offset regardless of what was fetched; \${batch.last.next} works for any batch.`,
    ignoredConflict: (line: number) =>
      `The step after line ${line} runs for a duplicate too; to skip it, use RETURNING with "as" and "each".`,
  },
  stateless: statelessSearch,
  conditions,
  depth,
  nothingExplored: 'Nothing was explored.',

  statistics: 'Statistics',
  schedules: 'schedules',
  violated: 'violated',
  nothing: 'nothing',

  /** The heading of the fault matrix. */
  singleFaultHeading: 'Effect of a single fault at each operation',
  operation: 'operation',
  /** Explains the number in a row such as `begin 2`. */
  repeated: (operation: string) => `${operation} 2: the second ${operation} for the same record, batch or request`,
  codeLines: 'A number before an operation is its line in the scenario file.',
  stepLine: (actor: string, row: string, line: number) => `${row} of ${actor}: line ${line}`,
  cell: { held: 'ok', masked: 'masked', unknown: '?' },
  cellNotes: {
    masked: 'masked: the same invariants are violated even without this fault',
    unknown: '?: not all schedules with this fault were tried',
  },
  allMasked:
    'An invariant is violated even without an injected fault, and no single fault violates another one. Fix that first: it masks the effects of the faults.',

  firstCounterexample: 'A first counterexample, not yet shortened. The search goes on.',
  shortest: (faults: number, steps: number) =>
    `Shortest counterexample: ${faults === 0 ? 'no fault' : pluralize(faults, 'fault')}, ${pluralize(steps, 'step')}`,
  /** This message and the next replace `shortest` and `noFault` if the scenario's own steps include a crash. */
  shortestWithCrash: (steps: number) =>
    `Shortest counterexample: the scenario's own crash, ${pluralize(steps, 'step')}`,
  scenarioCrashSuffices: 'The crash in the scenario is enough: the search injected no fault.',
  drained: 'Then every process restarts and runs until idle.',
  asleep: (names: string) => `Still waiting for a notification: ${names}.`,
  recovered: (duration: string) => `Then every process restarts and runs for ${duration}.`,
  /** Replaces `drained` and `recovered` after a sentence about the processes that do not restart. */
  othersDrained: (duration: string | null) =>
    `Every other process restarts and runs ${duration ? `for ${duration}` : 'until idle'}.`,
  furtherUnits: (count: number) => `and ${count} more`,
  implicitTransaction: 'the implicit transaction of its next statement, which runs in autocommit mode',
  suggestEventually: (names: string) =>
    `The search did not wait for ${names}. If later work may repair that, add "when: eventually".`,
  /** What a pass covered. */
  coverage: {
    instances: (list: string) => `Instances: ${list}.`,
    checked: (groups: string) => `Checked ${groups}.`,
    times: { always: 'throughout', end: 'only at the end', eventually: 'after a final restart and recovery' },
    suggestAlways: 'To check a query after every commit, add "when: always".',
    notExercised: (names: string) => `Nothing to check for ${names}.`,
    noPendingWork:
      'drained sees no pending work in the tables. To find a stranded job, add a query for unfinished jobs with "when: eventually".',
    toTestMore: (option: string) => `To test more, ${option}.`,
    options: {
      processes: (count: number) => `use --processes ${count}`,
      advance: 'add an "advance" step, so that time passes between operations',
      faults: 'allow faults',
      racesWithFaults: 'try every race with every fault: use --processes 2',
      request: (endpoint: string) => `send ${endpoint} a second request`,
      branch: (name: string) => `use --branch ${name}`,
      maxFaults: (count: number) => `use --max-faults ${count}`,
    },
  },
  /** Errors that no fault caused. */
  errors: {
    title: (kind: string, faults: number, steps: number) =>
      `Warning: ${kind} (${faults === 0 ? 'no fault' : pluralize(faults, 'fault')}, ${pluralize(steps, 'step')})`,
    kinds: { deadlock: 'a deadlock is possible', 'failed-request': 'a request fails in some interleavings' },
    operationFails: (actor: string, operation: string, code: string) => `${actor} gets error ${code} at ${operation}.`,
    succeedsOtherwise: (request: string) => `The request (${request}) fails here, but succeeds in another order.`,
  },
  /** Follows a violation that appears only after the final restart. */
  afterRestart: ' (after the restart)',
  noFault: 'This happens without any fault.',
  notFound: 'The search found no short example of the violation. Try a larger --budget.',

  outcome: {
    holds: 'No schedule within the limits below violates an invariant.',
    /** Followed by a description of what the search did not cover. */
    holdsInPart: 'No violations in the schedules that were tried.',
    onlyUnavoidable: 'No preventable violations within the limits below.',
    nothingExercised: 'Inconclusive: no schedule gave any invariant something to check. Add rows, records or requests.',
    noWriteRan: 'Inconclusive: no write in the code ever ran. Add the rows, records or requests that reach one.',
    /** A line of YAML follows. */
    noInvariants:
      'Inconclusive: the scenario has no invariant, so a search would have nothing to check. Add one, such as this, and check that it says what your code promises:',
    endless:
      'Inconclusive: in some schedules, a process never runs out of work. Check that each loop and each retry ends.',
    holdsSoFar: 'No violations so far.',
    /** Used if the only violated invariants are those that no variant of the program can guarantee. */
    holdsExceptExempt: (invariants: string) =>
      `All invariants hold except ${invariants}: no transaction can roll back an external call.`,
    onlyExempt: (invariants: string) =>
      `Only ${invariants} is violated: no transaction can roll back an external call.`,
    violatedUnexpectedly: 'Violation found, although the variant is supposed to be correct.',
    violatedBySetting: 'Violation found, caused by a setting of the consumer.',
    violatedByCode: 'Violation found in the code of this scenario.',
    violatedAsWritten: 'Violation found.',
    actorsExitCode: 'The exit code is still 0, because a scenario with only actors has no program to check.',
    violatedAsExpected: 'Violation found, as expected: the variant has a deliberate bug.',
    holdsDespiteBug:
      'No violations within the limits below, although the variant has a deliberate bug. Try more --faults, --max-faults or --processes.',
    holdsSoFarDespiteBug: 'No violations so far, although the variant has a deliberate bug.',
    actorsHold: "No violations in any order of the actors' steps.",
    violatedByActorOrder: "Violation found in at least one order of the actors' steps.",
    violatedByActorFault: "Violation found when a fault is injected into an actor's step.",
    /** This message and the next are appended to one of the messages above. */
    violated: (invariants: string) => `Violated: ${invariants}.`,
    refused: 'No verdict: some schedules could not run to their end. The statistics give the reason.',
    exceededLimit: (reason: string) => `The search is incomplete: ${reason}.`,
    tooManyStates: 'The search is incomplete, because it reached its limit of states.',
    incomplete: 'The search is incomplete; a larger --budget may find more.',
  },
  /** Browser replacements for the messages that mention a command-line flag. */
  inPage: {
    conditions: {
      shortRow: (status: string) => `${status}; "Thorough search" says why`,
      excludeWithoutFlag: (condition: string) =>
        `To exclude ${condition}, clear "Thorough search" and write this in the scenario:`,
      unrequested: (names: string) => `Not tested: ${names}. To test them, select "Thorough search".`,
    },
    options: {
      racesWithFaults: 'run 2 processes, which tries every race with every fault',
      processes: (count: number) => `run ${count} processes`,
      branch: (name: string) => `search the branch ${name}`,
      maxFaults: (count: number) => `allow ${count} faults`,
    },
    notFound: 'The search found no short example of the violation.',
    excludeShutdown: (_faults: string) =>
      'If the service first finishes all that it has read, clear "shutdown" under Options.',
    actorsExitCode: '',
    holdsDespiteBug:
      'No violations within the limits below, although the variant has a deliberate bug. Try more faults or processes.',
    incomplete: 'The search is incomplete.',
  },
  /** Precedes the command that replays the schedule. */
  replay: 'Replay:',
  saved: (file: string) => `Saved as ${file}. Use it with "inbox-sim run" or "inbox-sim test".`,
  savedWithModule: (file: string, command: string) => `Saved as ${file}. Run it with: ${command}`,
  progress: (executedCount: string, states: string, rate: string, hasViolation: boolean) =>
    `${executedCount} schedules run, ${states} states, ${rate} per second${hasViolation ? ', violation found' : ''}`,
};
