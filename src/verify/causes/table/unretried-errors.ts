// Causes in which an error is not retried.

import type { CauseRules } from '../cause.ts';
import { failed, failedOrDelayed, lostForAnotherReason } from './fact-groups.ts';

/** All of these hold: the work failed, the consumer committed past the record, and the work is still missing. */
const skippedAfterError = [[...failed, 'readDuringOutage'], 'offsetAfterError', 'neverApplied'] as const;

export const unretriedErrorCauses = {
  // After an error, the consumer commits the record's offset instead of retrying until the work succeeds.
  skipped: {
    shows: skippedAfterError,
    unless: ['stillStored', 'committedPart', ...lostForAnotherReason],
    bug: 'ignored-error',
  },
  // The consumer commits part of the work, fails at a later step, and commits the record's offset anyway.
  'skipped-after-commit': {
    shows: ['committedPart', ...skippedAfterError],
    unless: ['stillStored', ...lostForAnotherReason],
    resembles: ['ignored-error', 'stops-halfway'],
  },
  // A step succeeds but its reply is lost, and the handler never runs the remaining steps.
  'stops-after-lost-reply': {
    shows: ['replyLost', 'neverApplied'],
    unless: ['stillStored', 'skippedOnRedelivery', 'inRequest', 'inRelay', 'inBackground'],
    resembles: ['ignored-error', 'stops-halfway'],
  },
  // The handler ignores a failed or timed-out request, and continues with its next step.
  'goes-on': {
    shows: ['lacksWork', failedOrDelayed, 'neverApplied', 'wentOn'],
    unless: ['stillStored', 'markedUnsent', 'awaitingResponse', 'recoveryWriteFailed', 'offsetThenExit'],
    bug: 'ignored-error',
  },
  // The consumer marks a record as processed outside its transaction, so it skips the redelivery of unfinished work.
  'marker-outside': {
    shows: ['neverApplied', 'skippedOnRedelivery'],
    unless: ['stillStored', 'committedPart', 'recoveryWriteFailed'],
    bug: 'marker-outside',
  },
  // The service treats a failed input as finished, although its dead letter or other recovery write also failed.
  'dead-letter-write': {
    shows: ['recoveryWriteFailed', ['lacksWork', 'dropped']],
    unless: ['stillStored', 'offsetBeforeWork', 'committedPart'],
    bug: 'dead-letter-write',
  },
  // The service treats a temporary error or HTTP 429 as permanent, and records a failure or another result.
  'took-for-refusal': {
    shows: [
      ['rateLimited', 'temporaryError'],
      ['storedFailure', 'changedResultWithoutRetry'],
    ],
    unless: ['timedOut'],
    bug: 'premature-failure',
  },
  // The service treats a timeout as a failure, although the call succeeded.
  'timeout-as-failure': {
    shows: ['timedOut', ['storedFailure', 'changedResultAfterTimeout']],
    bug: 'premature-failure',
  },
  // The service dead-letters valid work after a temporary error, instead of retrying until it succeeds.
  parked: { shows: ['temporaryError', 'parked'], bug: 'parked' },
} as const satisfies CauseRules;
