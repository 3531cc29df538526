// Behavior under a fault that may be intended. Unless the service file declares it, it is a warning, or a failure if
// valid work ends up missing or wrong.

import type { Difference } from '../compare/difference.ts';
import { hasNoExternalState } from '../service-file/external-state.ts';
import { policies, type Service } from '../service-file/service.ts';
import type { OffsetJump } from './resumption.ts';

export type PolicyWarning =
  /** Unrelated work waited for one write or call, which stalled for `milliseconds`. */
  | { readonly name: 'head-of-line'; readonly milliseconds: number }
  /** A killed member of the group would keep its partitions for its session timeout, in `milliseconds`. */
  | { readonly name: 'long-session'; readonly group: string; readonly milliseconds: number }
  /** A record was never processed, although no table, topic or stub shows it. */
  | { readonly name: 'skips-records'; readonly jump: OffsetJump }
  /** `process` is the one that exited, or null if the service keeps running without consuming. `log` says why. */
  | { readonly name: 'stops-on-fetch-error'; readonly process: string | null; readonly log?: readonly string[] }
  | { readonly name: 'stops-after-retention'; readonly process: string | null; readonly log?: readonly string[] }
  /** After a temporary failure of a call, a status stays pending, or else only that call is missing. */
  | { readonly name: 'gives-up'; readonly isPending: boolean; readonly differences: readonly Difference[] }
  /** A refused call leaves the tables and events as a success does. */
  | { readonly name: 'ignores-refusal'; readonly differences: readonly Difference[] }
  /** The work of a refused call or event is missing, but counts as done: nothing retries it or records the failure. */
  | { readonly name: 'drops-refused'; readonly differences: readonly Difference[] }
  /** A bad input changed the result of inputs that may depend on it. */
  | { readonly name: 'affects-others'; readonly differences: readonly Difference[] }
  /** A repeat of a request with its own id had an effect. The input's `idempotent` key says whether that is a bug. */
  | { readonly name: 'not-idempotent'; readonly differences: readonly Difference[] }
  /** A late copy changed what later inputs had left. With `isRestored`, an earlier value or row is back. */
  | { readonly name: 'overwritten'; readonly isRestored: boolean; readonly differences: readonly Difference[] };

export function isPoisonHandlingAccepted(
  { poison }: Service,
  name: 'blocks' | 'drops' | 'parks' | 'contains',
): boolean {
  return (name !== 'blocks' && name !== 'drops') || poison === name || poison === 'both';
}

export function isIntended(service: Service, name: PolicyWarning['name']): boolean {
  if (name === 'drops-refused') return isPoisonHandlingAccepted(service, 'drops');
  return service.intended?.some((policy) => policy === name) ?? false;
}

/** Returns a jump past a record that was certainly not processed, unless the service file accepts that. */
export function findSkippedRecord(jumps: readonly OffsetJump[], service: Service): OffsetJump | undefined {
  if (isIntended(service, 'skips-records')) return undefined;
  const mayHideWork = service.elsewhere.offsets || !hasNoExternalState(service);
  return jumps.find(({ isDelivered, mayBeProcessed }) => !isDelivered || !(mayBeProcessed || mayHideWork));
}

/** For a run with a correct final state. A group that never commits has no position to keep, and may fill a cache. */
export function warnOfSkippedRecord(jumps: readonly OffsetJump[], service: Service): PolicyWarning | null {
  const jump = findSkippedRecord(
    jumps.filter(({ commitsOffsets }) => commitsOffsets),
    service,
  );
  return jump ? { name: 'skips-records', jump } : null;
}

/** Returns the top-level line of the service file that declares the behavior as intended, if there is one. */
export function policyLine({ name }: PolicyWarning): string | null {
  if (name === 'drops-refused') return 'on-poison: drops';
  return name === 'not-idempotent' ? null : `${policies[name].key}: ${policies[name].value}`;
}
