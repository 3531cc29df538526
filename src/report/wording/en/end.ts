import { notExercisedSentences } from '../../../invariants/registry.js';
import type { EndWording, SubjectWording } from '../end.js';

export const subjects: SubjectWording = {
  offset: (group, partition) => `offset of ${group} in ${partition}`,
  lag: (group, partition) => `lag of ${group} in ${partition}`,
  lsn: (database) => `LSN of ${database}`,
  members: (group) => `members of ${group}`,
  violatesFor: (variant) => `violates, ${variant}`,
};

export const end: EndWording = {
  unmetInStep: (branch, step, line, what) =>
    `${branch === null ? '' : `branch ${branch}, `}step ${step}, line ${line}: ${what}`,
  furtherEvidence: (count) => `... ${count} more`,
  notExercised: notExercisedSentences('en'),
  playedOn: (about) => `on ${about} (--postgres)`,
  stillBlocked: (names) => `still blocked: ${names}`,
  notAsked: 'Its query never ran.',
  exerciseThem: 'Add steps that exercise the invariant, or remove it from "invariants".',
  brokenOff: (step) => `The run stopped ${step === null ? 'after the steps' : `at step ${step}`}; nothing was judged.`,
  inBranch: (branch, what) => `branch ${branch}: ${what}`,
};
