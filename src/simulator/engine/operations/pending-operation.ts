// An operation between its request and its result, and the ways in which it ends for its sender.

import type { Instant } from '../../../common/base/time.ts';
import type { Fault } from '../../../common/model/fault.ts';
import type { ClientView } from '../../trace/event.ts';
import type { ModuleWork } from '../../trace/module-work.ts';
import { eventsOf } from '../../trace/steps.ts';
import type { Recorder } from '../recorder.ts';
import type { InFlightMessages } from '../world/in-flight.ts';
import type { LockWaits } from '../world/lock-waits.ts';
import type { WaitingCalls } from '../world/waiting-calls.ts';
import { operationEvent, type ResultTiming, type SentOperation } from './operation-event.ts';
import type { NoReply, ServerCall, ServerResult } from './server-call.ts';

/** What the sender gets from an operation. After `waiting`, the final result comes through `resume`. */
export type ClientResult =
  | { readonly kind: 'value'; readonly value: unknown }
  | { readonly kind: 'error'; readonly error: Error }
  | { readonly kind: 'dead' }
  /** `isRetrying` is set if a Kafka client waits for the broker, and not for a delayed message. */
  | { readonly kind: 'waiting'; readonly isRetrying?: true };

export type FaultChooser = (call: ServerCall) => Fault | null;

export interface OperationWorld {
  /** Set during an outage, whose faults depend on what the code sends. */
  readonly chooseFault?: FaultChooser | null;
  readonly recorder: Recorder;
  readonly inFlight: InFlightMessages;
  readonly lockWaits: LockWaits;
  readonly waitingCalls: WaitingCalls;
  now(): number;
  /** Called before a request can change the rows that the previous one committed. */
  checkCommits?(): Promise<void>;
  checkMemory?(): void;
  /** Adds the notifications that have arrived to the trace, and wakes their pollers. */
  deliverNotifications?(): void;
}

export interface PendingOperation extends SentOperation {
  readonly world: OperationWorld;
  readonly sentAt: Instant;
  resume(result: ClientResult): Promise<void>;
}

/** Turns the server's result into the value or error that the client library gives the application. */
export function receiveReply(operation: PendingOperation, timing: ResultTiming, result: ServerResult): ClientResult {
  const { failure, reply } = result;
  const { client } = operation.call;
  const clientThrows = failure && failure.exception !== null;
  if (clientThrows) {
    const error = client.errorFor(failure);
    recordOperation(operation, timing, failure.sent === false ? 'not-sent' : 'error', result, error);
    return { kind: 'error', error };
  }
  if (result.unanswered) return receiveNothing(operation, timing, result);
  const value = client.receive ? client.receive(reply) : reply;
  if (value instanceof Error) {
    recordOperation(operation, timing, 'error', result, value);
    return { kind: 'error', error: value };
  }
  recordOperation(operation, timing, 'ok', result);
  client.afterReply?.();
  return { kind: 'value', value };
}

export function receiveNothing(
  operation: PendingOperation,
  timing: ResultTiming,
  result: ServerResult | null,
): ClientResult {
  const noReply = operation.call.client.noReply();
  recordOperation(operation, timing, 'no-reply', result, errorOf(noReply));
  return 'error' in noReply ? { kind: 'error', error: noReply.error } : { kind: 'value', value: noReply.value };
}

export function errorOf(noReply: NoReply): Error | undefined {
  return 'error' in noReply ? noReply.error : noReply.swallowed;
}

/** Adds the operation's current state to the trace. `result` is null if the request has not reached the server. */
export function recordOperation(
  operation: PendingOperation,
  timing: ResultTiming,
  client: ClientView,
  result: ServerResult | null,
  error?: Error,
): void {
  const { world, sender, id } = operation;
  const { codeLine, source, isInHandler } = sender;
  world.recorder.emit({
    ...operationEvent(operation, timing, client, result, error),
    ...(codeLine && { codeLine }),
    ...(source && { source }),
    ...(isInHandler !== undefined && { moduleWork: describeModuleWork(world.recorder, isInHandler) }),
    ...(result?.rebalanceTime && { rebalanceTime: result.rebalanceTime }),
  });
  if (result?.failure) world.recorder.serverMessages.set(id, result.failure.message);
  if (result?.failure?.isRaised) world.recorder.raisedErrors.add(id);
  if (error) sender.onError?.(error, id);
  // Statements that this request unblocked follow it directly in the trace.
  world.lockWaits.recordResults();
  world.deliverNotifications?.();
}

/** An operation follows its commit in the trace. */
function describeModuleWork({ events }: Recorder, isInHandler: boolean): ModuleWork {
  const start = events.findLastIndex(({ kind }) => kind === 'operation' || kind === 'process' || kind === 'step-began');
  return { isInHandler, commits: eventsOf(events.slice(start + 1), 'rows-committed') };
}
