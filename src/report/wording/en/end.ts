import { notExercisedSentences } from '../../../invariants/registry.js';

/** What an expectation is about, where that is no word of the scenario language. */
export const subjects = {
  offset: (group: string, partition: string) => `offset of ${group} in ${partition}`,
  lag: (group: string, partition: string) => `lag of ${group} in ${partition}`,
  lsn: (database: string) => `LSN of ${database}`,
  members: (group: string) => `members of ${group}`,
  violatesFor: (variant: string) => `violates, ${variant}`,
};

/** What the end of a report says besides the verdicts. */
export const end = {
  /** An expectation of a step that was not met; `branch` is null in a scenario without branches. */
  unmetInStep: (branch: string | null, step: number, line: number, what: string) =>
    `${branch === null ? '' : `branch ${branch}, `}step ${step}, line ${line}: ${what}`,
  /** Below the evidence of one violated invariant, of which only a part is shown; null where that is not said. */
  furtherEvidence: (count: number): string | null => `... ${count} more`,
  /** Why an invariant was not judged: what never happened that it speaks of. */
  notExercised: notExercisedSentences('en'),
  /** Above a report: the server, such as `PostgreSQL 18.4`. */
  playedOn: (about: string) => `on ${about} (--postgres)`,
  /** At the end of a run; `names` are sessions. */
  stillBlocked: (names: string) => `still blocked: ${names}`,
  /** An invariant of the scenario's own. */
  notAsked: 'Its query never ran.',
  /** What the author can do about it. */
  exerciseThem: 'Add steps that exercise the invariant, or remove it from "invariants".',
  /** The last line of a report that breaks off; `step` is null after the steps. */
  brokenOff: (step: number | null) =>
    `The run stopped ${step === null ? 'after the steps' : `at step ${step}`}; nothing was judged.`,
  /** `what` has kept a run from being as announced; it stands by itself. */
  inBranch: (branch: string, what: string) => `branch ${branch}: ${what}`,
};

export type EndWording = typeof end;

export type SubjectWording = typeof subjects;
