import type { AnyReply } from '../cluster.ts';
import { errorName } from '../codec/error-codes.ts';
import type { BrokerOutcome } from '../port-event.ts';

export function classifyBrokerReply(reply: AnyReply): BrokerOutcome {
  const error = findFirstError(reply);
  return error === null ? { did: 'applied' } : { did: 'refused', error };
}

/** The name of the first error in a reply, at any depth. */
export function findFirstError(part: unknown): string | null {
  if (typeof part !== 'object' || part === null || part instanceof Uint8Array) return null;
  if ('errorCode' in part && typeof part.errorCode === 'number' && part.errorCode !== 0)
    return errorName(part.errorCode);
  for (const field of Object.values(part)) {
    const error = findFirstError(field);
    if (error !== null) return error;
  }
  return null;
}
