import { effectOnRequest, type Fault, isCrash, isDelay, isLoss, outlastsRetries } from '../../../common/model/fault.js';
import type { ClientView } from '../../trace/event.js';
import type { ModuleWork } from '../../trace/module-work.js';
import { eventsOf } from '../../trace/steps.js';
import type { Recorder } from '../recorder.js';
import type { InFlightMessages } from '../world/in-flight.js';
import type { LockWaits } from '../world/lock-waits.js';
import type { FaultPlan } from './fault-plan.js';
import { operationEvent, type ResultTiming, type SentOperation } from './operation-event.js';
import type { Sender } from './sender.js';
import type { NoReply, ServerCall, ServerResult } from './server-call.js';

/** What the sender gets from an operation. After `waiting`, the final result comes through `resume`. */
export type ClientResult =
  | { readonly kind: 'value'; readonly value: unknown }
  | { readonly kind: 'error'; readonly error: Error }
  | { readonly kind: 'dead' }
  | { readonly kind: 'waiting' };

export type FaultChooser = (call: ServerCall) => Fault | null;

export interface OperationWorld {
  /** Set during an outage, whose faults depend on what the code sends. */
  readonly chooseFault?: FaultChooser | null;
  readonly recorder: Recorder;
  readonly inFlight: InFlightMessages;
  readonly lockWaits: LockWaits;
  now(): number;
  /** Called before a request can change the rows that the previous one committed. */
  checkCommits?(): Promise<void>;
  checkMemory?(): void;
  /** Adds the notifications that have arrived to the trace, and wakes their pollers. */
  deliverNotifications?(): void;
}

interface PendingOperation extends SentOperation {
  readonly world: OperationWorld;
  resume(result: ClientResult): Promise<void>;
}

/**
 * Runs one operation: the client sends the request, the server executes it, the client receives the reply. A fault from
 * `plan` interrupts or delays that sequence. Every fault is implemented here, once for all kinds of operation.
 */
export async function sendWithFault(
  world: OperationWorld,
  sender: Sender,
  call: ServerCall,
  plan: FaultPlan,
  resume: (result: ClientResult) => Promise<void>,
): Promise<ClientResult> {
  world.checkMemory?.();
  await world.checkCommits?.();
  const id = world.recorder.nextOperation();
  plan.operationIds.add(id);
  if (call.connection) world.recorder.sessions?.addOperation(id, call.connection);
  const clientError = call.client.prepare?.();
  const isLocal = !clientError && call.client.sendsNothing?.() === true;
  const fault =
    clientError || isLocal ? null : (plan.take(call.name, sender.codeLine) ?? world.chooseFault?.(call) ?? null);
  const operation: PendingOperation = { world, id, sender, call, fault, resume };
  if (clientError) {
    recordOperation(operation, 'at-once', 'not-sent', null, clientError);
    return { kind: 'error', error: clientError };
  }
  if (isLocal) return receiveReply(operation, 'at-once', { ...(await call.apply()), isLocal });
  // An outage does not matter to a request that is not sent, and a delayed one may find the server up again.
  const requestEffect = effectOnRequest(fault?.kind);
  if (call.isServerDown() && requestEffect !== 'unsent' && requestEffect !== 'delayed') {
    await call.loseConnection(undefined);
    if (isCrash(fault?.kind)) return crashSender(operation, null, errorOf(call.client.noReply()));
    return receiveNothing(operation, 'at-once', null);
  }
  if (fault && call.assumeSuccess && (isLoss(fault.kind) || isDelay(fault.kind)))
    return sendOneWay(operation, fault, call.assumeSuccess());
  switch (fault?.kind) {
    case 'crash-before':
      return crashSender(operation, null);
    case 'crash-after': {
      const result = await call.apply();
      traceWhenReleased(operation, 'crashed', result);
      return crashSender(operation, result);
    }
    case 'lost-request':
    case 'lost-reply': {
      const result = requestEffect === 'executed' ? await call.apply() : null;
      // A retry would meet the same rejection, or the same lagging follower.
      const mayRetry = call.retriesLosses && !outlastsRetries(fault) && !result?.failure && !result?.unanswered;
      if (mayRetry) return retry(operation, result);
      traceWhenReleased(operation, 'no-reply', result);
      if (fault.connection !== 'kept' || result?.blocked) await call.loseConnection(fault.noticed);
      return receiveNothing(operation, 'at-once', result);
    }
    case 'error':
      return receiveReply(operation, 'at-once', await call.refuse(fault.code));
    case 'delay':
      recordOperation(operation, 'at-once', 'waiting', null);
      await call.setInFlight(true);
      world.inFlight.add(sender.name, fault.until, world.now(), () => deliverLateRequest(operation));
      return { kind: 'waiting' };
    case 'late-reply': {
      const result = await call.apply();
      if (result.blocked) return waitForLock(operation, 'at-once', result);
      recordOperation(operation, 'at-once', 'waiting', result);
      world.inFlight.add(sender.name, fault.until, world.now(), () => deliverLateReply(operation, 'late', result));
      return { kind: 'waiting' };
    }
    case undefined: {
      const result = await call.apply();
      return result.blocked ? waitForLock(operation, 'at-once', result) : receiveReply(operation, 'at-once', result);
    }
  }
}

/** The client library sends the request again at once. The fault is over, so one retry is enough. */
async function retry(operation: PendingOperation, firstResult: ServerResult | null): Promise<ClientResult> {
  const lostRequest: ServerResult = { failure: null, summary: null, isLocal: true };
  recordOperation({ ...operation, attempt: 'lost' }, 'at-once', 'waiting', firstResult ?? lostRequest);
  return receiveReply({ ...operation, attempt: 'retry' }, 'late', await operation.call.apply());
}

/** A client that expects no reply cannot lose one, and does not learn what happens to its request. */
async function sendOneWay(operation: PendingOperation, fault: Fault, assumed: ServerResult): Promise<ClientResult> {
  const { world, sender, call } = operation;
  if (effectOnRequest(fault.kind) === 'executed') return receiveReply(operation, 'at-once', await call.apply());
  const lose = async (): Promise<ServerResult> => {
    await call.loseConnection(undefined);
    return { ...assumed, isLocal: true };
  };
  if (!('until' in fault)) return receiveReply(operation, 'at-once', await lose());
  const arrive = async () => {
    const result = call.isServerDown() ? await lose() : await call.apply();
    const failure = result.failure && { ...result.failure, exception: null };
    recordOperation(operation, 'late', 'ok', { ...assumed, ...result, failure });
  };
  world.inFlight.add(sender.name, fault.until, world.now(), arrive, assumed.reply);
  return receiveReply(operation, 'at-once', { ...assumed, isPending: true });
}

/** A blocked statement may still finish before the server ends its session. Only the trace shows its result. */
function traceWhenReleased(operation: PendingOperation, client: ClientView, result: ServerResult | null): void {
  result?.blocked?.whenReleased((finalResult) => {
    recordOperation(operation, 'after-waiting', client, finalResult);
    return async () => {};
  });
}

async function crashSender(
  operation: PendingOperation,
  result: ServerResult | null,
  error?: Error,
): Promise<ClientResult> {
  recordOperation(operation, 'at-once', 'crashed', result, error);
  await operation.sender.crash();
  return { kind: 'dead' };
}

function waitForLock(operation: PendingOperation, timing: ResultTiming, result: ServerResult): ClientResult {
  const { sender, resume } = operation;
  recordOperation(operation, timing, 'waiting', result);
  result.blocked?.whenReleased((finalResult) => {
    if (sender.isAlive() && !sender.gate.frozen) {
      const received = receiveReply(operation, 'after-waiting', finalResult);
      return () => resume(received);
    }
    // The server is done, but a frozen sender does not know yet.
    if (sender.gate.frozen) recordOperation(operation, 'after-waiting', 'waiting', finalResult);
    return () => deliverLateReply(operation, 'after-waiting', finalResult);
  });
  return { kind: 'waiting' };
}

/** Delivers a delayed request. By now the sender may be dead or frozen, and the server may be down. */
async function deliverLateRequest(operation: PendingOperation): Promise<void> {
  const { world, sender, call, resume } = operation;
  await world.checkCommits?.();
  if (call.isServerDown()) {
    await call.loseConnection(undefined);
    await call.setInFlight(false);
    return sender.gate.deliver(async () => {
      if (sender.isAlive()) await resume(receiveNothing(operation, 'late', null));
      else recordOperation(operation, 'late', 'crashed', null, errorOf(call.client.noReply()));
    });
  }
  const result = await call.apply();
  // The server is done, but a frozen sender does not know yet.
  if (!result.blocked && sender.gate.frozen) recordOperation(operation, 'late', 'waiting', result);
  await call.setInFlight(false);
  if (result.blocked) waitForLock(operation, 'late', result);
  else await deliverLateReply(operation, 'late', result);
}

/** A frozen sender receives the reply when it thaws. A dead one never does. */
function deliverLateReply(operation: PendingOperation, timing: ResultTiming, result: ServerResult): Promise<void> {
  const { sender, resume } = operation;
  return sender.gate.deliver(async () => {
    if (sender.isAlive()) await resume(receiveReply(operation, timing, result));
    else recordOperation(operation, timing, 'crashed', result);
  });
}

/** Turns the server's result into the value or error that the client library gives the application. */
function receiveReply(operation: PendingOperation, timing: ResultTiming, result: ServerResult): ClientResult {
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

function receiveNothing(operation: PendingOperation, timing: ResultTiming, result: ServerResult | null): ClientResult {
  const noReply = operation.call.client.noReply();
  recordOperation(operation, timing, 'no-reply', result, errorOf(noReply));
  return 'error' in noReply ? { kind: 'error', error: noReply.error } : { kind: 'value', value: noReply.value };
}

function errorOf(noReply: NoReply): Error | undefined {
  return 'error' in noReply ? noReply.error : noReply.swallowed;
}

/** Adds the operation's current state to the trace. `result` is null if the request has not reached the server. */
function recordOperation(
  operation: PendingOperation,
  timing: ResultTiming,
  client: ClientView,
  result: ServerResult | null,
  error?: Error,
): void {
  const { world, sender, id } = operation;
  const event = operationEvent(operation, timing, client, result, error);
  if (sender.codeLine) Object.defineProperty(event, 'codeLine', { value: sender.codeLine });
  if (sender.source) Object.defineProperty(event, 'source', { value: sender.source });
  if (sender.isInHandler !== undefined)
    Object.defineProperty(event, 'moduleWork', { value: describeModuleWork(world.recorder, sender.isInHandler) });
  world.recorder.emit(event);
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
