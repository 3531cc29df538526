import { notExercised } from './invariants.ts';
import { skipped } from './skipped-en.ts';
import { type TraceWords, traceEn } from './trace-en.ts';

/** The texts of snapshots and results. They keep older terms: "announced" means expected, and "parked" dead-lettered. */
export const storedWords = {
  ...traceEn,
  variant: 'variant',
  ofProcesses: (names: string) => ` (${names})`,
  wrongOnPurpose: 'wrong on purpose',
  branch: (name: string, number: number, total: number) => `branch ${number} of ${total}: ${name}`,
  question: (text: string) => `Question: ${text}`,
  end: 'end',
  parked: (group: string, record: string, event: string | null, copy: string) =>
    `parked by group ${group}: ${record}${event === null ? '' : ` (${event})`} in ${copy}`,
  noRows: 'no rows',
  nothingCommitted: 'nothing in the log and nothing committed',
  furtherPartitions: (count: number) => `... ${count} more partitions`,
  rowsAbove: (count: number) => `... ${count} more above`,
  uncommitted: (session: string) => `not committed, seen by session ${session} alone:`,
  step: {
    skipped,
    ofStep: (step: number, text: string) => `step ${step}: ${text}`,
    clock: (iso: string) => `the clock says ${iso}`,
  },
  ledger: 'effects outside the databases',
  late: 'arrives late',
  retried: 'retried by the client',
  timedOut: 'timed out',
  fault: (text: string) => `fault: ${text}`,
  resumed: (rows: number | null) => (rows === null ? 'resumed' : `resumed with ${rows} ${rows === 1 ? 'row' : 'rows'}`),
  outcome: 'outcome',
  checkpointPasses: (offset: number) => `the program moves past it all the same, to offset ${offset}`,
  checkpointWaits: (partition: string) => `offset stays: the checkpoint of ${partition} waits`,
  furtherUnits: (count: number, outcomes: string) => `... ${count} more records: ${outcomes}`,
  furtherOperations: (count: number) => `... ${count} more operations`,
  verdict: { holds: 'holds', violated: 'violated', 'not-exercised': 'not exercised' },
  notClaimed: 'not claimed by this variant',
  asExpected: 'as announced',
  notExpected: 'not announced',
  expectedViolationMissing: 'announced as violated, and is not',
  atStep: (step: number) => (step === 0 ? '' : ` (step ${step})`),
  run: {
    'as-expected': 'As announced: what the scenario promises is what happened.',
    'not-as-expected': 'Not as announced: something else happened than the scenario promises.',
    inconclusive: 'Inconclusive: something that was meant to be shown never happened.',
  },
  noExpectationsFor: (variant: string) =>
    `The scenario announces nothing of its own for ${variant}; it was held to what it says of its own variant.`,
  again: 'Again:',
  atEnd: {
    unmetInStep: (branch: string | null, step: number, line: number, text: string) =>
      `${branch === null ? '' : `branch ${branch}, `}step ${step}, line ${line}: ${text}`,
    // Released snapshots do not count omitted evidence.
    furtherEvidence: (_count: number): string | null => null,
    furtherUnmet: (count: number) => `... ${count} more`,
    notExercised,
    stillBlocked: (names: string) => `still blocked: ${names}`,
    queryNeverRan: 'Its query was never asked.',
    howToExercise: 'What was not exercised: let it happen in the steps, or leave it out of the list "invariants".',
    inBranches: (verdict: 'not-as-expected' | 'inconclusive', names: string) =>
      `${{ 'not-as-expected': 'Branches that are not as announced', inconclusive: 'Branches that are inconclusive' }[verdict]}: ${names}.`,
    inBranch: (branch: string, text: string) => `branch ${branch}: ${text}`,
  },
};

/** The words that {@link TraceWords} lacks for naming a run's problems. */
export type ProblemWords = TraceWords &
  Pick<typeof storedWords, 'atStep' | 'expectedViolationMissing' | 'notExpected' | 'verdict'> & {
    readonly atEnd: Omit<typeof storedWords.atEnd, 'furtherUnmet' | 'inBranches'>;
  };
