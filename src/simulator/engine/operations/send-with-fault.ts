import {
  type Arrival,
  effectOnRequest,
  type Fault,
  isCrash,
  isDelay,
  isError,
  isLoss,
  outlastsRetries,
} from '../../../common/model/fault.ts';
import type { ClientView } from '../../trace/event.ts';
import type { FaultPlan } from './fault-plan.ts';
import type { ResultTiming } from './operation-event.ts';
import {
  type ClientResult,
  errorOf,
  type OperationWorld,
  type PendingOperation,
  receiveNothing,
  receiveReply,
  recordOperation,
} from './pending-operation.ts';
import { receiveOrRetry, watchDelay } from './retrying-call.ts';
import type { Sender } from './sender.ts';
import { retriesLosses, type ServerCall, type ServerResult, unsentResult } from './server-call.ts';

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
  const isLocal = !clientError && call.client.sendsNothing?.(plan.hasFaultFor(call.name, sender.codeLine)) === true;
  const fault =
    clientError || isLocal ? null : (plan.take(call.name, sender.codeLine) ?? world.chooseFault?.(call) ?? null);
  const operation: PendingOperation = { world, id, sentAt: world.now(), sender, call, fault, resume };
  if (clientError) {
    recordOperation(operation, 'at-once', 'not-sent', null, clientError);
    return { kind: 'error', error: clientError };
  }
  if (isLocal) return receiveReply(operation, 'at-once', { ...(await call.apply()), isLocal });
  // An outage does not matter to a request that is not sent, and a delayed one may find the server up again.
  const requestEffect = effectOnRequest(fault?.kind);
  if (call.isServerDown() && requestEffect !== 'unsent' && requestEffect !== 'delayed') {
    const endsCall = isCrash(fault?.kind) || isError(fault?.kind) || outlastsRetries(fault);
    if (!endsCall) return receiveOrRetry(operation, 'at-once', null);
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
      if (retriesLosses(call) && !outlastsRetries(fault)) return retry(operation, result);
      traceWhenReleased(operation, 'no-reply', result);
      if (fault.connection !== 'kept' || result?.blocked) await call.loseConnection(fault.noticed);
      return receiveNothing(operation, 'at-once', result);
    }
    case 'error':
      return receiveReply(operation, 'at-once', await call.refuse(fault.code));
    case 'delay':
      recordOperation(operation, 'at-once', 'waiting', null);
      await call.setInFlight(true);
      delayRequest(operation, fault.until);
      return { kind: 'waiting' };
    case 'late-reply': {
      const result = await call.apply();
      if (result.blocked) return waitForLock(operation, 'at-once', result);
      recordOperation(operation, 'at-once', 'waiting', result);
      delayReply(operation, fault.until, result);
      return { kind: 'waiting' };
    }
    case undefined: {
      const result = await call.apply();
      return result.blocked ? waitForLock(operation, 'at-once', result) : receiveOrRetry(operation, 'at-once', result);
    }
  }
}

/** The client library sends the request again at once. The fault is over, so one retry is enough. */
async function retry(operation: PendingOperation, firstResult: ServerResult | null): Promise<ClientResult> {
  recordOperation({ ...operation, attempt: 'lost' }, 'at-once', 'waiting', firstResult ?? unsentResult);
  // A retry would meet the same rejection, to which the client has already reacted.
  const result = firstResult?.failure ? firstResult : await operation.call.apply();
  return receiveOrRetry({ ...operation, attempt: 'retry' }, 'late', result);
}

/** A client that expects no reply cannot lose one, and does not learn what happens to its request. */
async function sendOneWay(operation: PendingOperation, fault: Fault, assumed: ServerResult): Promise<ClientResult> {
  const { world, sender, call } = operation;
  if (effectOnRequest(fault.kind) === 'executed') return receiveOrRetry(operation, 'at-once', await call.apply());
  const lose = async (): Promise<ServerResult> => {
    await call.loseConnection(undefined);
    return { ...assumed, isLocal: true };
  };
  if (!('until' in fault)) return receiveReply(operation, 'at-once', await lose());
  const arrive = async () => {
    const result = call.isServerDown() ? await lose() : await call.apply();
    if (result.isRetriable) await call.loseConnection(undefined);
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

function delayRequest(operation: PendingOperation, arrival: Arrival): void {
  const { world, sender, call } = operation;
  const isStillAwaited = watchDelay(operation, { ...unsentResult, isPending: true });
  const arrive = () => (isStillAwaited() ? deliverLateRequest(operation) : deliverAbandonedRequest(operation));
  world.inFlight.add(sender.name, arrival, world.now(), arrive, call.retryPolicy?.request);
}

function delayReply(operation: PendingOperation, arrival: Arrival, result: ServerResult): void {
  const { world, sender } = operation;
  const isStillAwaited = watchDelay(operation, result);
  world.inFlight.add(sender.name, arrival, world.now(), async () => {
    if (isStillAwaited()) await deliverLateReply(operation, 'late', result);
  });
}

/** The server still executes a request whose client has timed out, and has retried or given up. */
async function deliverAbandonedRequest(operation: PendingOperation): Promise<void> {
  const { call } = operation;
  if (call.isServerDown()) return;
  const result = await (call.applyAbandoned?.() ?? call.apply());
  recordOperation({ ...operation, attempt: 'lost' }, 'late', 'no-reply', result);
}

/** Delivers a delayed request. By now the sender may be dead or frozen, and the server may be down. */
async function deliverLateRequest(operation: PendingOperation): Promise<void> {
  const { world, sender, call } = operation;
  await world.checkCommits?.();
  if (call.isServerDown()) {
    if (!call.retryPolicy) await call.loseConnection(undefined);
    await call.setInFlight(false);
    return sender.gate.deliver(async () => {
      if (!sender.isAlive()) recordOperation(operation, 'late', 'crashed', null, errorOf(call.client.noReply()));
      else if (call.retryPolicy) await resumeOrRetry(operation, 'late', null);
      else await operation.resume(receiveNothing(operation, 'late', null));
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
  const { sender } = operation;
  return sender.gate.deliver(async () => {
    if (sender.isAlive()) await resumeOrRetry(operation, timing, result);
    else recordOperation(operation, timing, 'crashed', result);
  });
}

async function resumeOrRetry(
  operation: PendingOperation,
  timing: ResultTiming,
  result: ServerResult | null,
): Promise<void> {
  const received = await receiveOrRetry(operation, timing, result);
  if (received.kind !== 'waiting') await operation.resume(received);
}
