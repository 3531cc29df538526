import { formatLocation } from '../../common/model/place-text.ts';
import { notExercisedSentences } from '../invariants/registry.ts';

/** Subjects of expectations that have no keyword in the scenario language. */
export const subjects = {
  offset: (group: string, partition: string) => `offset of ${group} in ${formatLocation(partition, 'en', 'inside')}`,
  lag: (group: string, partition: string) => `lag of ${group} in ${formatLocation(partition, 'en', 'inside')}`,
  lsn: (database: string) => `LSN of ${database}`,
  members: (group: string) => `members of ${group}`,
  /** `key` is a key of the scenario language. */
  keyOf: (key: string, name: string) => `${key} of ${name}`,
  keyOfPartition: (key: string, partition: string) => `${key} of ${formatLocation(partition, 'en', 'inside')}`,
  violatesFor: (variant: string) => `violates, ${variant}`,
};

/** Messages at the end of a report, other than the verdicts. */
export const end = {
  /** A failed step expectation; `branch` is null in a scenario without branches. */
  unmetInStep: (branch: string | null, step: number, line: number, problem: string) =>
    `${branch === null ? '' : `branch ${branch}, `}step ${step}, line ${line}: ${problem}`,
  /** Counts the omitted evidence of a violation. */
  furtherEvidence: (count: number) => `... ${count} more`,
  evidenceTruncated: (shownCount: number, omittedCount: number) =>
    `showing ${shownCount} violations; ${omittedCount} more omitted`,
  /** For each invariant, why the run did not exercise it. */
  notExercised: notExercisedSentences('en'),
  /** Names the server above a report, such as `PostgreSQL 18.4`. */
  ranOnServer: (server: string) => `on ${server} (--postgres)`,
  /** Lists the sessions that are still blocked at the end of a run. */
  stillBlocked: (names: string) => `still blocked: ${names}`,
  /** Why the run did not exercise a custom SQL invariant. */
  queryNeverRan: 'Its query never ran.',
  howToExercise: 'Add steps that exercise the invariant, or remove it from "invariants".',
  /** The last line of an aborted report; `step` is null if all steps had finished. */
  aborted: (step: number | null) =>
    `The run stopped ${step === null ? 'after the steps' : `at step ${step}`}; nothing was checked.`,
  /** Adds the branch name to a problem that is shown outside its branch. */
  inBranch: (branch: string, problem: string) => `branch ${branch}: ${problem}`,
};

export type SubjectWording = typeof subjects;
