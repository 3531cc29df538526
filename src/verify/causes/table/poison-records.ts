// Causes that involve poison records, rejected sends and dead letters.

import type { CauseRules } from '../cause.ts';
import { notJustPoisonRecord } from './fact-groups.ts';

export const poisonRecordCauses = {
  // The consumer never gets past a poison record, which blocks the records behind it.
  'poison-blocks': { shows: ['blocked'], unless: ['refusedSend'], bug: 'poison-blocks' },
  // The consumer discards a poison record without a dead letter.
  'poison-drops': {
    shows: ['dropped'],
    unless: notJustPoisonRecord,
    bug: 'poison-drops',
  },
  // A poison record makes the consumer lose the work of valid records too.
  'poison-spreads': {
    shows: ['poisonRecord', 'otherRecordsLost'],
    unless: notJustPoisonRecord,
    bug: 'poison-spreads',
  },
  // The service keeps retrying a send that is permanently rejected, which blocks the other inputs.
  'refusal-blocks': { shows: ['refusedSend', 'blocked'], bug: 'poison-blocks' },
  // The service discards work whose send is permanently rejected, without a dead letter or a failed status.
  'refusal-drops': { shows: ['refusedSend', 'dropped'], bug: 'poison-drops' },
  // A permanently rejected send makes the service lose the work of other inputs too.
  'refusal-spreads': { shows: ['refusedSend', 'otherInputsLost'], bug: 'poison-spreads' },
  // The consumer also dead-letters valid records after a poison record, possibly to keep the order of its key.
  'poison-parks-key': { shows: ['poisonRecord', 'parked', 'laterRecordHasSameKey'] },
  // The dead-letter replay applies messages out of their original order.
  'replay-unordered': { shows: ['replayReordered'] },
  // The dead-letter replay loses work, for example because a dead-lettered message already counts as processed.
  'replay-drops': { shows: ['replayLost'] },
  // The dead-letter replay is not idempotent, so it duplicates some of the work.
  'replay-repeats': { shows: ['replayDuplicated'] },
} as const satisfies CauseRules;
