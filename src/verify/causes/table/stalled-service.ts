// Causes of a service that stops making progress.

import type { CauseRules } from '../cause.ts';

export const stalledServiceCauses = {
  // The handler treats the unique violation from a duplicate input as an error, and retries it forever.
  'fails-on-repeat': { shows: ['gotInputAgain', 'keepsViolatingUniqueKey'], bug: 'fails-on-repeat' },
  // The consumer stops polling after one failed fetch, but its process keeps running.
  'fetch-not-retried': { shows: ['fetchFailed', 'stoppedReading'] },
  // After retention deletes its position, the consumer neither resets its offset nor exits.
  'offset-not-reset': { shows: ['offsetExpired', 'stoppedReading'] },
  // At startup, the service waits forever for a record that retention has deleted.
  'awaits-deleted-offset': { shows: ['topicEmptiedAtStart', 'stoppedReading'] },
  // After a temporary error, the consumer does not finish the record until a restart delivers it again.
  'not-retried': { shows: ['needsRestart', 'temporaryError', 'readAgainAfterRestart'], unless: ['serverRestarted'] },
  // After a temporary error, a relay or another worker stops retrying until the service is restarted.
  'stops-trying': { shows: ['needsRestart', 'temporaryError'], unless: ['serverRestarted', 'readAgainAfterRestart'] },
  // After a server restart, the service does not reconnect and resume its work until it is restarted too.
  'no-reconnect': { shows: ['needsRestart', 'serverRestarted'] },
  // The CDC relay does not detect a dropped replication connection, and waits on it until a restart.
  'silent-stream': { shows: ['needsRestart', 'streamDropped'] },
  // A worker misses the notification for work that arrives while it is busy, and leaves it pending until a restart.
  'missed-wake-up': { shows: ['needsRestart', 'overlapped'], unless: ['longBacklog'] },
} as const satisfies CauseRules;
