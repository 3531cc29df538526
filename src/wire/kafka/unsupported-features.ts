import type { AnyReply } from './cluster.js';
import type { ErrorName } from './codec/error-codes.js';
import { errorReply } from './codec/error-reply.js';
import type { WireRequest } from './codec/frames.js';
import type { Refusal } from './port-event.js';

/** The `keyType` of FindCoordinator. */
const transactionCoordinator = 1;

/**
 * Answers a request that starts a feature which the port lacks. Each error is one that clients do not retry; with a
 * closed connection they would try for ever.
 */
export function unsupportedFeature(
  request: WireRequest,
): { readonly refusal: Refusal; readonly reply: AnyReply } | null {
  const refuse = (reason: 'sasl' | 'consumer-protocol' | 'transactions', error: ErrorName, message: string) => ({
    refusal: { reason },
    reply: errorReply(request, error, message),
  });
  if (request.api === 'SaslHandshake')
    return refuse('sasl', 'UNSUPPORTED_SASL_MECHANISM', 'inbox-sim has no SASL; use PLAINTEXT');
  if (request.api === 'ConsumerGroupHeartbeat')
    return refuse('consumer-protocol', 'UNSUPPORTED_VERSION', 'inbox-sim has only group.protocol=classic');
  if (isTransactional(request))
    return refuse(
      'transactions',
      'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
      'inbox-sim has no transactions; remove transactional.id',
    );
  return null;
}

function isTransactional(request: WireRequest): boolean {
  if (request.api === 'FindCoordinator') return request.body.keyType === transactionCoordinator;
  return (request.api === 'InitProducerId' || request.api === 'Produce') && Boolean(request.body.transactionalId);
}
