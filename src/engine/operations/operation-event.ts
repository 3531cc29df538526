import type { Fault } from '../../model/fault.js';
import { KafkaError } from '../../programs/ports.js';
import type { ClientView, OperationDone, ServerView } from '../../trace/event.js';
import { accessed } from './item-access.js';
import type { Sender } from './sender.js';
import type { Effect, ServerCall } from './server-call.js';

/** When a request took effect: with its step, late, or once another session let it. */
export type EffectTiming = 'at-once' | 'late' | 'after-waiting';

/** One operation as the trace has it. */
export function operationEvent(
  about: {
    readonly id: number;
    readonly sender: Sender;
    readonly call: ServerCall;
    readonly fault: Fault | null;
    readonly client: ClientView;
    readonly server: ServerView;
    readonly came: EffectTiming;
  },
  effect: Effect | undefined,
  seen: Error | undefined,
): OperationDone {
  const { id, sender, call, fault, client, server, came } = about;
  const code = seen && 'code' in seen ? String(seen.code) : effect?.failure?.code;
  const exception = effect?.failure ? effect.failure.exception : exceptionOf(seen);
  return {
    kind: 'operation',
    id,
    arrived: came !== 'at-once',
    ...(effect?.blocked ? { blockedBy: effect.blocked.by } : {}),
    ...(came === 'after-waiting' ? { resumed: call.session ?? '' } : {}),
    actor: sender.name,
    unit: sender.unit,
    name: call.name,
    subject: call.subject,
    ...(call.values && call.values.length > 0 ? { values: call.values } : {}),
    ...(call.sql ? { sql: call.sql } : {}),
    ...(sender.items ? accessed(sender.items, client, server, effect) : {}),
    fault,
    client,
    server,
    result: effect?.result ?? null,
    error:
      code === undefined
        ? null
        : {
            code,
            constraint: effect?.failure?.constraint ?? null,
            position: effect?.failure?.position ?? null,
            ...(exception === undefined ? {} : { exception }),
          },
  };
}

/** The exception of an error for which no answer of a server stands, where it has another name than the error. */
function exceptionOf(seen: Error | undefined): string | null | undefined {
  return seen instanceof KafkaError && seen.exception !== seen.code ? seen.exception : undefined;
}
