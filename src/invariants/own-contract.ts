// The part of the repository contract that holds for any driver: the outcome matches the database's replies. An own
// program is free in the order of its calls, in retries, and in how it ends the transaction of a duplicate.

import type { Outcome } from '../model/names.js';
import type { OperationDone } from '../trace/event.js';

/** What the replies in one unit of work have told the program. `open` allows every outcome. */
export type OwnPhase = 'new' | 'duplicate' | 'commit-failed' | 'open';

export function nextOwnPhase(phase: OwnPhase, { name, client, result }: OperationDone): OwnPhase {
  const tag = client === 'ok' && result?.kind === 'sql' ? result.tag : null;
  if (name === 'commit' && tag !== 'COMMIT') return 'commit-failed';
  // A later statement may find out whether the commit went through.
  if (phase === 'commit-failed') return tag === null || name === 'rollback' || name === 'begin' ? phase : 'open';
  if (tag === null) return 'open';
  if (name === 'tryInbox') return phase === 'new' && tag === 'INSERT 0 0' ? 'duplicate' : 'open';
  return name === 'saveHistory' && tag !== 'INSERT 0 0' ? 'open' : phase;
}

export function allowsOutcome(phase: OwnPhase, outcome: Outcome): boolean {
  if (phase === 'duplicate') return outcome === 'already-applied';
  return phase !== 'commit-failed' || outcome !== 'applied';
}
