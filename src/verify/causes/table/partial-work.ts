// Causes of work that stops halfway.

import type { CauseRules } from '../cause.ts';
import { neverFinished } from './fact-groups.ts';

export const partialWorkCauses = {
  // The handler splits its writes over two transactions, and nothing finishes the second after a failure.
  'split-transaction': {
    shows: ['isWrite', 'committedPart', 'neverApplied', neverFinished],
    unless: ['stillStored', 'committedOutboxRow', 'inBackground'],
    bug: 'stops-halfway',
  },
  // The handler commits the outbox row before the data, so it publishes an event for data that was never stored.
  'outbox-first': {
    shows: ['isWrite', 'committedOutboxRow', 'neverApplied', neverFinished],
    unless: ['stillStored'],
    bug: 'stops-halfway',
  },
  // Dual write: the handler commits and then sends without an outbox, so a failure in between loses the message.
  'dual-write': {
    shows: ['isSend', 'committedPart', 'neverApplied', neverFinished],
    unless: ['stillStored', 'inBackground', 'inRelay'],
    bug: 'stops-halfway',
  },
  // Dual write: the request handler sends before it commits, so a failure leaves a message without its data.
  'send-before-commit': {
    shows: ['inRequest', 'isWrite', 'sentFirst', 'neverApplied'],
    unless: ['stillStored', 'committedPart'],
    bug: 'stops-halfway',
  },
} as const satisfies CauseRules;
