import type { EngineRefusal } from '../../../servers/postgres/database.js';
import { pluralize } from './pluralize.js';
import { statelessSearch } from './stateless-search.js';

/** Texts of `explore`. Callers format the numbers that they pass as strings. */
export const exploration = {
  /** The limits of the search. `crashes` is null unless it is lower than `faults`. */
  bound: (faults: number, kinds: string, crashes: number | null) =>
    `At most ${pluralize(faults, 'fault')} in a schedule (${kinds})${crashes === null ? '' : `, at most ${pluralize(crashes, 'crash', 'crashes')} among them`}.`,
  noFaults: 'No faults: only the order of the operations varies.',
  complete: (schedules: string, states: string, played: string, queries: string) =>
    `Complete. Schedules: ${schedules}; states: ${states}; schedules played: ${played}; queries: ${queries}.`,
  incomplete: (schedules: string, states: string, played: string, queries: string) =>
    `Not complete. Schedules so far: ${schedules}; states: ${states}; schedules played: ${played}; queries: ${queries}.`,
  stateLimitReached: (states: string) =>
    `The search stopped at its limit of ${states} states. Try fewer faults, processes or events.`,
  refused: (count: number, reasons: readonly EngineRefusal['reason'][]) =>
    `In ${pluralize(count, 'case')} the embedded PostgreSQL could not continue like a real server (${reasons.join(', ')}), so the result there is unknown. Run it on a real server: --postgres local.`,
  endless: (count: number) =>
    `The search gave up on ${pluralize(count, 'schedule')} in which a process keeps repeating the same work.`,
  skippedSteps: (steps: string) => `The search cannot take these steps and skipped them: ${steps}.`,
  withoutFaults: (names: string) => `No faults were tried in the steps of ${names}.`,
  lagNotJudged: (names: string) =>
    `A group with scripted members (${names}) may keep a lag: drained does not count it.`,
  withoutElections: (topics: string) =>
    `No leader elections were tried: all replicas of ${topics} stayed running and in sync.`,
  otherBranches: (names: string) => `Branches not explored: ${names}.`,
  time: {
    explored: 'Each "advance" happens once, in its order, between any two operations.',
    unread: 'No operation here reads the clock, so "advance" gives the same result at any point.',
  },
  noRebalances: 'A process that subscribes reads every partition all the time, as if each rebalance left a zombie.',
  unavoidable: (invariants: string) =>
    `Unavoidable, and not counted: ${invariants} in the schedules where Kafka's retention deletes an unread record, or where the group's offset has expired or is not committed yet.`,
  unavoidableIn: (count: string) => `Schedules with an unavoidable violation, which the tables do not count: ${count}.`,
  inapplicableFaults: (kinds: string) => `These faults apply to no operation here: ${kinds}.`,
  /** What actors do after a fault. */
  recovery: {
    writer: (names: string) => `After a fault, a writer (${names}) restarts and does not retry.`,
    relay: (names: string) => `After a fault, a relay (${names}) restarts and queries its outbox again.`,
    consumer: (names: string) => `After a fault, a consumer (${names}) restarts and fetches again.`,
    none: (names: string) => `Actors without faults: ${names}.`,
  },
  /** Steps that fit only the author's own schedule. */
  hints: {
    fixedOffset: (line: number) =>
      `Line ${line} commits a fixed offset, whatever was fetched; \${batch.last.next} fits any batch.`,
    ignoredConflict: (line: number) =>
      `The step after line ${line} runs for a duplicate too; to skip it, use RETURNING with "as" and "each".`,
  },
  stateless: statelessSearch,
  nothingExplored: 'Nothing was explored.',

  statistics: 'Statistics',
  schedules: 'schedules',
  violated: 'violated',
  nothing: 'nothing',

  /** Above the matrix of operations and faults. */
  oneFault: 'What one fault does at each operation',
  operation: 'operation',
  /** Explains the number in a row such as `begin 2`. */
  repeated: (operation: string) => `${operation} 2: the second ${operation} for the same record, batch or request`,
  stepLine: (actor: string, row: string, line: number) => `${row} of ${actor}: line ${line}`,
  cell: { held: 'ok', masked: 'masked', unknown: '?' },
  cellNotes: {
    masked: 'masked: the same invariants are violated even without this fault',
    unknown: '?: not all schedules with this fault were tried',
  },
  allMasked:
    'It breaks even without an added fault, and no single fault violates a further invariant. Fix that first: it hides what the faults do.',

  shortest: (faults: number, steps: number) =>
    `The shortest way to break it: ${faults === 0 ? 'no fault' : pluralize(faults, 'fault')}, ${pluralize(steps, 'step')}`,
  /** These two stand instead of `shortest` and `noFault` if the scenario's own steps have a crash. */
  shortestWithCrash: (steps: number) =>
    `The shortest way to break it: the scenario's own crash, ${pluralize(steps, 'step')}`,
  ownCrash: 'The crash that the scenario already has is enough: the search added no fault.',
  drained: 'Then every process restarts and runs until idle.',
  /** Follows a violation that appears only after the final restart. */
  afterRestart: ' (after the restart)',
  noFault: 'This happens without any fault.',
  notFound: 'The search found no short example of the violation. Try a larger --budget.',

  outcome: {
    holds: 'It holds: no schedule within the limits below violates an invariant.',
    /** The first lines go on to say what was not tried. */
    holdsInPart: 'Nothing is violated in the schedules that were tried.',
    onlyUnavoidable: 'Nothing that a program can prevent is violated within the limits below.',
    holdsSoFar: 'Nothing is violated so far.',
    /** Only invariants that no variant of the program can keep are violated. */
    holdsBut: (invariants: string) =>
      `It holds, except for ${invariants}: no transaction can roll back an action outside the database.`,
    onlyExempt: (invariants: string) =>
      `Only ${invariants} is violated: no transaction can roll back an action outside the database.`,
    breaks: 'It breaks, although the variant is supposed to be correct.',
    breaksAsExpected: 'It breaks, as expected: the variant has a deliberate bug.',
    holdsThoughWrong:
      'Nothing is violated within the limits below, although the variant has a deliberate bug. Try more --faults, --max-faults or --processes.',
    notBrokenYet: 'Nothing is violated so far, although the variant has a deliberate bug.',
    actorsHold: "It holds in every order of the actors' steps.",
    actorsBreak: "It breaks in at least one order of the actors' steps.",
    actorFaultBreaks: "It breaks when a fault hits an actor's step.",
    /** These two follow one of the sentences above. */
    violated: (invariants: string) => `Violated: ${invariants}.`,
    incomplete: 'The search is not complete; a larger --budget may find more.',
  },
  /** A page shows these instead of the sentences that name a flag. */
  inPage: {
    notFound: 'The search found no short example of the violation.',
    holdsThoughWrong:
      'Nothing is violated within the limits below, although the variant has a deliberate bug. Try more faults or processes.',
    incomplete: 'The search is not complete.',
  },
  /** Precedes the command that replays the schedule. */
  replay: 'Replay:',
  saved: (file: string) => `Saved as ${file}. Use it with "inbox-sim run" or "inbox-sim test".`,
  progress: (played: string, states: string, rate: string, found: boolean) =>
    `${played} schedules played, ${states} states, ${rate} a second${found ? ', violation found' : ''}`,
};
