// Causes of duplicated work.

import type { CauseRules } from '../cause.ts';
import {
  hasDeduplication,
  inboxWasIneffective,
  ranAgain,
  ranConcurrently,
  recordedOtherResult,
  sentUnrecognizableCopy,
} from './fact-groups.ts';

export const duplicatedWorkCauses = {
  // The consumer is not idempotent: it has no inbox, so it repeats a write when it processes an event again.
  'no-inbox': {
    shows: ['inConsumer', ranAgain, 'repeatedWrite'],
    unless: [...hasDeduplication, ...ranConcurrently, 'inKafkaTransaction'],
    bug: 'deduplication',
  },
  // The request handler is not idempotent, so a retry repeats its write.
  'repeated-request': {
    shows: ['inRequest', ranAgain, 'repeatedWrite'],
    unless: [...inboxWasIneffective, 'skippedInsert', ...ranConcurrently, 'inBackground'],
    bug: 'deduplication',
  },
  // The handler commits an inbox row, but that row does not stop a second attempt from repeating the write.
  'inbox-ignored': {
    shows: ['inboxRowCommitted', ranAgain, 'repeatedWrite'],
    unless: ['twoInstances', 'finishesStoredRow'],
    bug: 'deduplication',
  },
  // A second attempt skips one INSERT as a duplicate, but repeats another write of the same transaction.
  'partly-deduplicated': {
    shows: [ranAgain, 'skippedInsert', 'repeatedWrite'],
    unless: [...inboxWasIneffective, ...ranConcurrently],
    bug: 'deduplication',
  },
  // The handler inserts its inbox row in a later transaction than the write, so a retry in between repeats the write.
  'marker-last': {
    shows: ['inboxWrittenLater', ranAgain, 'repeatedWrite'],
    unless: ['inboxRowCommitted'],
    bug: 'deduplication',
  },
  // The consumer relies on a Kafka transaction, which does not cover its database write, so a retry repeats the write.
  'kafka-transaction': {
    shows: ['inKafkaTransaction', ranAgain, 'repeatedWrite'],
    unless: [...hasDeduplication, ...ranConcurrently],
    bug: 'deduplication',
  },
  // Two concurrent deliveries of one input both write, because the duplicate check is missing or not atomic.
  'select-then-insert': {
    shows: [ranConcurrently, 'repeatedWrite'],
    unless: ['inboxWrittenLater', 'finishesStoredRow'],
    bug: 'deduplication',
  },
  // A worker does not lock the queued row that it processes, so two instances both finish it.
  'unlocked-worker': { shows: ['twoInstances', 'finishesStoredRow', 'repeatedWrite'], bug: 'deduplication' },
  // The service repeats an HTTP call without an idempotency key, so the receiver cannot deduplicate it.
  'no-idempotency-key': { shows: ['repeatedCallWithoutKey'], bug: 'unrecognizable-copy' },
  // The service generates a new idempotency key for each attempt, so the receiver cannot deduplicate the call.
  'new-idempotency-key': { shows: [['repeatedCallWithNewKey', 'otherKey']], bug: 'unrecognizable-copy' },
  // The service republishes an event with a new id or timestamp, so consumers cannot deduplicate it.
  'new-id': { shows: ['republishedWithNewId'], bug: 'unrecognizable-copy' },
  // A second attempt writes different values instead of reusing the result of the first.
  'not-repeatable': {
    shows: [ranAgain, 'otherValues'],
    unless: [...recordedOtherResult, ...sentUnrecognizableCopy, 'keepsInterimValue'],
    bug: 'not-repeatable',
  },
} as const satisfies CauseRules;
