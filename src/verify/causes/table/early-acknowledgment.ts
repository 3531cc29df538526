// Causes in which an offset commit or a response precedes the work.

import type { CauseRules } from '../cause.ts';
import { failed, partlyApplied } from './fact-groups.ts';

export const earlyAcknowledgmentCauses = {
  // The consumer commits the offset before it processes the record, so a failure in between loses the work.
  'offset-first': {
    shows: ['offsetBeforeWork', 'neverApplied'],
    unless: ['stillStored', 'inBackground'],
    bug: 'early-offset',
  },
  // The consumer commits the offset while the record's work is still pending, as auto-commit does.
  'auto-commit': {
    shows: ['lacksWork', 'delayed', 'offsetWhileDelayed'],
    unless: ['stillStored', 'finishedLaterRecord', 'offsetBeforeWork', 'wentOn'],
    bug: 'early-offset',
  },
  // The consumer processes records concurrently, and commits the offset of a later one past an unfinished one.
  'highest-offset': {
    shows: ['lacksWork', 'delayed', 'finishedLaterRecord', 'offsetWhileDelayed'],
    unless: ['stillStored', 'wentOn'],
    bug: 'early-offset',
  },
  // After an error, the consumer commits the failed record's offset as it exits, as close() does with auto-commit.
  'commits-on-exit': {
    shows: [failed, 'offsetThenExit', 'neverApplied'],
    unless: ['stillStored'],
    bug: 'early-offset',
  },
  // On SIGTERM or a rebalance, the consumer commits the offsets of records that it has not finished.
  'commits-unfinished': {
    shows: ['lacksWork', ['terminated', 'rebalanced'], 'offsetDuringHandover'],
    unless: ['stillStored', 'offsetBeforeWork'],
  },
  // The request handler responds with success, although its work was neither done nor durably stored.
  'false-success': {
    shows: ['inRequest', 'neverApplied', 'respondedWithSuccess'],
    unless: ['stillStored', ...partlyApplied],
    bug: 'ignored-error',
  },
  // An input command exits with code 0, although the work was not done: the command or the service ignores an error.
  'command-ignores-error': {
    shows: ['inRequest', 'neverApplied', 'commandSucceeded'],
    unless: ['stillStored', ...partlyApplied],
    bug: 'ignored-error',
  },
} as const satisfies CauseRules;
