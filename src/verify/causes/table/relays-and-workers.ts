// Causes in a relay or a worker.

import type { CauseRules } from '../cause.ts';
import { failedOrDelayed, recordedOtherResult } from './fact-groups.ts';

export const relayAndWorkerCauses = {
  // The relay marks an outbox row as sent before it sends the message, so a failure in between loses the message.
  'marks-first': {
    shows: ['markedBeforeSend'],
    unless: ['committedAfterLaterRow'],
    bug: 'early-mark',
  },
  // The relay marks a row as sent without checking the result of the send. For the producer setting, see `acks-0`.
  'no-ack': { shows: [failedOrDelayed, 'markedUnsent'], bug: 'early-mark' },
  // A worker claims a row or gives it an interim status, and nothing selects the row again after a failure.
  'claim-stays': {
    shows: [['updatedUnfinishedRow', 'leftClaim', 'keepsInterimValue']],
    unless: recordedOtherResult,
    bug: 'stale-claim',
  },
  // The relay reads the outbox with a cursor on an id or timestamp, and skips a row that commits after a later one.
  cursor: { shows: ['committedAfterLaterRow'], unless: ['marksRows'], bug: 'cursor' },
  // The CDC relay confirms its replication slot position before the receiver acknowledges the message.
  'confirms-first': { shows: ['confirmedUnsent'], bug: 'early-mark' },
  // After a restart, the CDC relay does not resume from its replication slot position, and skips unsent changes.
  'starts-ahead': {
    shows: ['notDecodedAfterRestart'],
    unless: ['confirmedUnsent'],
    bug: 'slot-position',
  },
} as const satisfies CauseRules;
