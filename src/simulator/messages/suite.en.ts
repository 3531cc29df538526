import { sum } from '../../common/base/sum.ts';
import { CASE_STATUSES, type CaseStatus } from '../../common/model/case-status.ts';

export type StatusCounts = Readonly<Record<CaseStatus, number>>;

const status: Readonly<Record<CaseStatus, string>> = {
  passed: 'passed',
  failed: 'failed',
  inconclusive: 'inconclusive',
  invalid: 'invalid',
  bug: 'stopped by an internal error',
};

/** Keyed by the JSON code for why a run ended early. `obstacle` is a setup error. */
const notRun: Readonly<
  Record<'interrupted' | 'bail' | 'no-start' | 'not-written' | 'obstacle', (count: number) => string>
> = {
  interrupted: (count) => (count > 0 ? `Interrupted: ${count} did not run.` : 'Interrupted.'),
  'not-written': (count) => `The handler is not written yet, so ${count} did not run.`,
  'no-start': (count) => `The program did not answer its first record, so ${count} did not run.`,
  obstacle: (count) => `The service cannot be verified, so ${count} did not run.`,
  bail: (count) => `Stopped at the first case that did not pass (--bail): ${count} did not run.`,
};

const unusedSnapshots = (count: number) => (count === 1 ? 'an unused snapshot' : `${count} unused snapshots`);

/** Messages for `test`. Callers must escape the names that they pass. */
export const suite = {
  status,
  written: 'snapshot written',
  updated: 'snapshot updated',

  /** `name` is the name of the snapshot file. */
  differs: (name: string) => `${name} does not match (- stored, + this run):`,
  alsoDiffers: (name: string) => `${name} does not match`,
  /** The labels of a snapshot diff's hunks. */
  diff: {
    header: 'header',
    branch: (number: number, title: string) => `branch ${number} (${title})`,
    branches: (numbers: string) => `branches ${numbers}`,
    addedBranch: 'added',
    removedBranch: 'removed',
    title: 'title',
    step: (number: number) => `step ${number}`,
    movedStep: (number: number, storedNumber: number) => `step ${number} (was ${storedNumber})`,
    addedStep: (number: number) => `step ${number} added`,
    removedStep: (number: number) => `old step ${number} removed`,
    end: 'end',
    verdict: 'verdict',
    truncated: (count: number) => `... ${count} more ${count === 1 ? 'line' : 'lines'}; add --full-diff to see all`,
  },
  /** A command follows this text and `missing`. */
  toUpdate: 'If this run is correct, update the snapshots:',
  missing: (name: string) =>
    `${name} is missing, and snapshots are not written in CI. Run this on your machine and commit the new files:`,
  conflict: (name: string, line: number) => `${name}:${line} has merge conflict markers; resolve the conflict.`,
  unreadable: (name: string, reason: string) => `${name} cannot be read: ${reason}`,
  unwritable: (name: string, reason: string) => `${name} cannot be written: ${reason}`,

  /** `run` is the number of the repetition that differs, from 2. */
  repeatDiffers: (run: number) => `run ${run} differs from the first (- run 1, + run ${run}):`,
  sameId: (id: string, otherFile: string) =>
    `the id "${id}" is already used by ${otherFile}; change one of them, because results are named by id`,

  /** Printed between a cause and the findings grouped with it. */
  consequences: 'Probably for the same reason:',
  invalidSqlAccepted: (line: number, message: string, code: string) =>
    `line ${line}: PostgreSQL says: ${message}. The test passes only because its snapshot has this error. Fix the SQL, or declare the error with "expected-errors: ${code}" on the process or "expect: {error: ${code}}" on the step.`,
  violatesHint: (yaml: string) =>
    `If the scenario is meant to show this violation, list it in end.violates, as in "${yaml}".`,
  failures: 'not passed',
  totals: (counts: StatusCounts, notRun: number) => {
    const runCount = sum(Object.values(counts));
    const total = runCount + notRun;
    const parts = CASE_STATUSES.toReversed().flatMap((caseStatus) =>
      counts[caseStatus] > 0 ? [`${counts[caseStatus]} ${status[caseStatus]}`] : [],
    );
    if (notRun > 0) parts.push(`${notRun} not run`);
    return `${total} ${total === 1 ? 'case' : 'cases'}: ${parts.join(', ')}`;
  },
  snapshots: (written: number, updated: number) => {
    const parts: string[] = [];
    if (written > 0) parts.push(`${written} written`);
    if (updated > 0) parts.push(`${updated} updated`);
    return `snapshots: ${parts.join(', ')}`;
  },
  /** Printed above the names of unused snapshots. */
  obsolete: (count: number) => `${unusedSnapshots(count)}; --prune removes ${count === 1 ? 'it' : 'them'}:`,
  pruned: (count: number) => `removed ${unusedSnapshots(count)}:`,
  isObsolete: 'no scenario uses this snapshot; --prune removes it',
  /** A command follows this text. */
  obsoleteInCi:
    'No scenario uses this snapshot. If a scenario was renamed or deleted by mistake, restore it. Otherwise, run this on your machine and commit the change:',
  notRun,
};
