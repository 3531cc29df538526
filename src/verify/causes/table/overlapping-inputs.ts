// Causes that appear when inputs overlap.

import type { CauseRules } from '../cause.ts';

export const overlappingInputCauses = {
  // Concurrent handlers read and then write the same row without a lock, so one overwrites the other's update.
  'lost-update': {
    shows: ['overlapped', 'wrongSharedRow'],
    unless: ['committedOutOfOrder', 'sameInputTwice'],
    bug: 'race',
  },
  // Concurrent handlers both pass a check and both insert a row, because no constraint or lock prevents it.
  'check-then-act': {
    shows: ['overlapped', 'bothInserted'],
    unless: ['sameInputTwice'],
    bug: 'race',
  },
  // The service reorders the records of one partition, or the events of one key, when inputs overlap.
  unordered: {
    shows: ['overlapped', ['committedOutOfOrder', 'eventsReordered']],
    unless: ['bothInserted'],
    bug: 'disorder',
  },
  // After a send fails temporarily, the service publishes a later event with the same key before it retries.
  overtakes: { shows: ['temporaryError', 'eventsReordered'], bug: 'overtaking' },
  // The service has no backpressure: it keeps accepting inputs while a request is slow, and drops some of them.
  backpressure: {
    shows: ['delayed', 'droppedWhileSlow'],
    unless: ['stillStored', 'committedOutOfOrder'],
    bug: 'overflow',
  },
  // The service mishandles a full batch or buffer, so a long backlog loses, repeats or stalls work.
  'batch-boundary': { shows: ['longBacklog', ['wrongCount', 'needsRestart']] },
} as const satisfies CauseRules;
