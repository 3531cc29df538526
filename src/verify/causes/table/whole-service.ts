// Causes that affect the whole service, whichever operation the fault hits.

import type { CauseRules } from '../cause.ts';

export const wholeServiceCauses = {
  // The service starts once, but after a restart it keeps exiting or never becomes ready.
  'cannot-restart': {
    shows: [['exitsAtEveryStart', 'neverReady']],
    unless: ['logsOutOfRange', 'topicEmptiedAtStart'],
    bug: 'cannot-restart',
  },
  // The service never stops updating a row, for example because a retry job keeps selecting it.
  'endless-rewrites': { shows: ['keepsRewriting'], bug: 'endless-rewrites' },
  // A consumer group with no committed offset starts at the latest offset, and skips unprocessed records.
  'starts-at-latest': {
    shows: ['resumedWithoutOffset'],
    unless: ['offsetExpired', 'readLaterRecordFirst', 'exitsAtEveryStart'],
    bug: 'starts-at-latest',
  },
  // A consumer without a group stores no position, so each start skips to the end of the log.
  'no-group': {
    shows: ['unreadWithoutGroup'],
    unless: ['offsetExpired', 'exitsAtEveryStart'],
    bug: 'starts-at-latest',
  },
  // After retention deletes its position, the consumer resets to the latest offset and skips the remaining records.
  'resets-to-latest': {
    shows: ['offsetExpired', 'resumedAtEnd'],
    unless: ['resumedPastOffset', 'exitsAtEveryStart'],
    bug: 'starts-at-latest',
  },
  // The consumer resumes past its committed offset, and skips the records in between.
  'ignores-offset': {
    shows: ['resumedPastOffset'],
    unless: ['readLaterRecordFirst'],
    bug: 'ignores-offset',
  },
  // The producer sets acks=0, so the broker cannot report an error. For a relay that ignores one, see `no-ack`.
  'acks-0': { shows: ['sentWithoutAcks'], bug: 'fire-and-forget' },
  // The consumer uses isolation.level=read_uncommitted, so it processes records of aborted Kafka transactions.
  'read-uncommitted': { shows: ['readAborted'], bug: 'reads-aborted' },
} as const satisfies CauseRules;
