import type { DatabaseServer } from '../../servers/postgres/database.ts';
import type { Run } from '../engine/run.ts';
import { acceptingInvalidSql, overallVerdict } from '../engine/run.ts';
import type { SuiteCase } from './cases.ts';
import { runAllBranches } from './run-all-branches.ts';
import { compareSnapshot, type SnapshotFile, type SnapshotPolicy, type SnapshotResult } from './snapshot.ts';

export interface ExecutedCase {
  readonly runs: readonly Run[];
  /** The snapshot text of the runs. */
  readonly text: string;
  readonly snapshot: SnapshotResult;
  /** The first difference between repeated runs, if any. */
  readonly mismatch: RepeatMismatch | null;
  /** The runs with invalid SQL that the stored snapshot accepts. In `runs`, that SQL is no failure. */
  readonly acceptedFailures?: readonly Run[];
}

interface RepeatMismatch {
  /** The number of the run that differs from the first, from 2. */
  readonly run: number;
  /** The line of the snapshot text, from 1; null if only the traces differ. */
  readonly line: number | null;
  readonly first: string;
  readonly other: string;
}

export interface CaseOptions {
  /** Renders the snapshot text. */
  readonly render: (suiteCase: SuiteCase, runs: readonly Run[]) => string | Promise<string>;
  readonly snapshotFile: SnapshotFile;
  readonly policy: SnapshotPolicy;
  /** How many times to run the case. All runs must be identical, byte for byte. */
  readonly repeat: number;
}

/** Runs a case and compares it with its snapshot. Errors from {@link runAllBranches} propagate. */
export async function executeCase(
  suiteCase: SuiteCase,
  server: DatabaseServer,
  options: CaseOptions,
): Promise<ExecutedCase> {
  const { render, snapshotFile, policy, repeat } = options;
  const runCase = () =>
    runAllBranches(suiteCase.scenario, server, { variant: suiteCase.variant ?? undefined, explainsSettings: true });
  const runs = await runCase();
  const text = await render(suiteCase, runs);
  let mismatch: RepeatMismatch | null = null;
  for (let run = 2; run <= repeat && !mismatch; run++) {
    const repeatedRuns = await runCase();
    const textDifference = firstDifference(text.split('\n'), (await render(suiteCase, repeatedRuns)).split('\n'));
    const difference = textDifference ?? firstDifference(serializeRuns(runs), serializeRuns(repeatedRuns));
    mismatch = difference && { ...difference, run, line: textDifference?.line ?? null };
  }
  const runsAcceptingSql = runs.map(acceptingInvalidSql);
  const acceptedFailures = runs.filter((run) => !runsAcceptingSql.includes(run));
  if (acceptedFailures.length > 0) {
    // Someone has reviewed the stored snapshot, so its errors may be deliberate.
    const acceptedText = await render(suiteCase, runsAcceptingSql);
    const mayWrite = false;
    const snapshot = await compareSnapshot(acceptedText, snapshotFile, policy, mayWrite);
    if (snapshot.kind === 'matched')
      return { runs: runsAcceptingSql, text: acceptedText, mismatch, snapshot, acceptedFailures };
  }
  const isAsExpected = overallVerdict(runs) === 'as-expected' && mismatch === null;
  return { runs, text, mismatch, snapshot: await compareSnapshot(text, snapshotFile, policy, isAsExpected) };
}

/**
 * All trace events and verdicts, including details that the snapshot omits. Program logs are skipped, because they may
 * hold timestamps.
 */
function serializeRuns(runs: readonly Run[]): string[] {
  return runs.flatMap(({ trace, invariants }) => {
    const events = trace.filter(({ kind }) => kind !== 'program-log' && kind !== 'program-failed');
    return [...events, ...invariants].map((entry) => JSON.stringify(entry));
  });
}

function firstDifference(
  first: readonly string[],
  other: readonly string[],
): Pick<RepeatMismatch, 'line' | 'first' | 'other'> | null {
  const longer = first.length > other.length ? first : other;
  const index = longer.findIndex((_, index) => first[index] !== other[index]);
  return index < 0 ? null : { line: index + 1, first: first[index] ?? '', other: other[index] ?? '' };
}
