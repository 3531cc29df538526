/** The lessons whose only program is the history consumer, ordered by subject. */
export const gradedLessons: readonly string[] = [
  'duplicate-900',
  'two-events-901',
  'crash-before-offset-commit',
  'split-transaction-bug',
  'history-first-refused',
  'storage-unavailable',
  'no-shared-transaction',
  'commit-lost-in-network',
  'commit-never-arrived',
  'unknown-holds-checkpoint',
  'offset-before-commit',
  'manual-seek-recovers',
  'new-group-replays',
  'crash-before-first-commit',
  'retention-before-restart',
  'group-position-gone',
  'select-then-insert-race',
  'concurrent-duplicate',
];

/** The test cases that `check` repeats with each fault at each statement of a branch's last step. */
export const casesWithEveryFault: readonly string[] = ['each-fault'];

/** Extra scenarios for cases that the lessons do not cover. The build copies them from `../../course/check/trials` to `dist`. */
export const testCases: readonly string[] = [
  ...casesWithEveryFault,
  'retries-run-out',
  'again-without-restart',
  'error-in-a-race',
  'long-run',
  'invalid-records',
  'same-transition',
  'unusual-values',
];
