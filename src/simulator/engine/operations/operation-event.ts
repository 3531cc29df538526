import type { Fault } from '../../../common/model/fault.ts';
import { KafkaError } from '../../programs/ports.ts';
import type { ClientView, OperationDone, ServerView } from '../../trace/event.ts';
import { itemAccessResult } from './item-access.ts';
import type { Sender } from './sender.ts';
import type { ServerCall, ServerResult } from './server-call.ts';

/** When an operation's event occurs: on sending, after a delay, or after a lock wait. */
export type ResultTiming = 'at-once' | 'late' | 'after-waiting';

export interface SentOperation {
  readonly id: number;
  readonly sender: Sender;
  readonly call: ServerCall;
  readonly fault: Fault | null;
  readonly attempt?: OperationDone['attempt'];
}

export function operationEvent(
  { id, sender, call, fault, attempt }: SentOperation,
  timing: ResultTiming,
  client: ClientView,
  result: ServerResult | null,
  error: Error | undefined,
): OperationDone {
  const server = toServerView(result, client);
  const session = call.session ?? '';
  const { values, sql, isPassive } = call;
  const hasValues = values !== undefined && values.length > 0;
  // Stored traces depend on the order of the keys, so the optional ones are spread in place.
  return {
    kind: 'operation',
    id,
    arrived: timing !== 'at-once',
    ...(attempt && { attempt }),
    ...(result?.blocked && { blockedBy: result.blocked.by }),
    ...(timing === 'after-waiting' && { resumed: session }),
    actor: sender.name,
    unit: sender.unit,
    name: call.name,
    subject: call.subject,
    ...(hasValues && { values }),
    ...(sql && { sql }),
    ...(isPassive !== undefined && { ofProgram: { session, isPassive } }),
    ...(sender.items && itemAccessResult(sender.items, client, server, result)),
    fault,
    client,
    server,
    result: result?.summary ?? null,
    error: toOperationError(call, result?.failure, error),
  };
}

/** Combines the server's failure with the error that the client library threw. The client's code takes precedence. */
function toOperationError(
  call: ServerCall,
  failure: ServerResult['failure'] | undefined,
  error: Error | undefined,
): OperationDone['error'] {
  const code = error && 'code' in error ? String(error.code) : failure?.code;
  if (code === undefined) return null;
  const exception = failure ? failure.exception : clientException(error);
  return {
    code,
    constraint: failure?.constraint ?? null,
    position: failure?.position ?? null,
    ...(exception === undefined ? {} : { exception }),
    ...(call.producerState && { producerState: call.producerState }),
  };
}

/** The Java exception of a client-side error, if its name differs from the error code. */
function clientException(error: Error | undefined): string | null | undefined {
  return error instanceof KafkaError && error.exception !== error.code ? error.exception : undefined;
}

function toServerView(result: ServerResult | null, client: ClientView): ServerView {
  if (!result) return client === 'waiting' ? 'pending' : 'nothing';
  if (result.isPending) return 'pending';
  if (result.blocked) return 'blocked';
  if (result.isLocal || result.failure?.sent === false) return 'nothing';
  return result.failure ? 'refused' : 'done';
}
