import { assertDefined } from '../../../common/base/assert.ts';
import { EngineBroken } from '../database.ts';
import { expiresBeforeCheck, unparkTimeouts } from '../wait-timeouts.ts';
import { offsets } from './c-definitions.ts';
import { Image } from './image.ts';
import type { Kernel } from './kernel.ts';
import type { Memory } from './memory.ts';
import type { WaitError, WakeUp } from './process.ts';
import { deliverSignal } from './signals.ts';

const events = { WL_LATCH_SET: 1, WL_TIMEOUT: 8 };
/** `PG_WAIT_LOCK`, the top byte of a wait event. */
const lockWaitClass = 0x03;
/** The `ERROR` level of `ereport()`. */
const errorLevel = 21;

/** The latest wake-ups that keep all shared memory, because comparing it takes longer than copying it. */
const maxFullCopyWakeUps = 3;

/** Thrown through PostgreSQL's frames to abandon them. */
export class Sleep {}

/** Replaces `WaitLatch()`, in which a backend sleeps until another one sets its latch. */
export function waitLatch(
  kernel: Kernel,
  latch: number,
  wakeEvents: number,
  _timeout: number,
  waitEventInfo: number,
): number {
  const { memory } = kernel;
  if (memory.read(latch) !== 0) return events.WL_LATCH_SET;
  if (wakeEvents & events.WL_TIMEOUT) return events.WL_TIMEOUT;
  const waitClass = waitEventInfo >>> 24;
  const request = assertDefined(kernel.current?.request, 'request');
  const readTimeout = (name: string) => Number(memory.readString(memory.call('GetConfigOption', name, 0, 0)));
  const timeouts = unparkTimeouts(readTimeout('lock_timeout'), readTimeout('statement_timeout'));
  const { skipsDeadlockCheck } = request.wakeUps[request.wakeUpsPassed - 1] ?? request;
  // PostgreSQL clears this flag when a lock wait begins.
  const hasTimerFired = memory.addressOf('all_timeouts[DEADLOCK_TIMEOUT]') + offsets.timeout_params.indicator;
  const isUnchecked = waitClass === lockWaitClass && memory.bytes[hasTimerFired] === 0;
  if (isUnchecked && !skipsDeadlockCheck && !expiresBeforeCheck(timeouts)) {
    // This is all that the timer of `deadlock_timeout` does. So the backend that closes a cycle finds it.
    memory.bytes[hasTimerFired] = 1;
    memory.set('got_deadlock_timeout', 1);
    return events.WL_LATCH_SET;
  }
  const { recording } = request;
  if (!recording || recording.whyNotReplayable !== null) {
    throw new EngineBroken(
      `a statement cannot wait for a lock: ${recording?.whyNotReplayable ?? 'it has no checkpoint'}`,
    );
  }
  // A replay must arrive at the same wait, through the same frames.
  recording.call({ name: 'WaitLatch', run: () => 0 }, [latch, waitEventInfo, memory.stackPointer]);
  const waitEvent = memory.get('my_wait_event_info');
  memory.write(waitEvent, waitEventInfo);
  const wakeUp = request.wakeUps[request.wakeUpsPassed];
  request.wakeUpsPassed++;
  if (!wakeUp) {
    request.wait = {
      latch,
      timeouts,
      isUnchecked,
      isInSubtransaction: memory.call('GetCurrentTransactionNestLevel') > 1,
    };
    throw new Sleep();
  }
  const isRecent = request.wakeUps.length - request.wakeUpsPassed < maxFullCopyWakeUps;
  installSharedMemory(kernel, wakeUp, isRecent);
  memory.write(waitEvent, 0);
  for (const signal of wakeUp.signals) deliverSignal(kernel, signal);
  if (wakeUp.error) raiseError(memory, wakeUp.error);
  return events.WL_LATCH_SET;
}

/** A statement may wait many times, so each earlier wake-up is reduced to what other backends changed meanwhile. */
function installSharedMemory({ memory, sharedImages }: Kernel, wakeUp: WakeUp, isRecent: boolean): void {
  const fullCopy = wakeUp.shared;
  const changes = isRecent || wakeUp.isReduced ? null : fullCopy.findChanges(memory);
  fullCopy.load(memory);
  if (!changes) return;
  wakeUp.shared = new Image().save(memory, changes);
  wakeUp.isReduced = true;
  sharedImages.release(fullCopy);
}

/** Does what `ereport(ERROR, ...)` does, and so does not return. */
function raiseError(memory: Memory, { code, message }: WaitError): void {
  memory.call('errstart', errorLevel, 0);
  memory.call('errcode', packSqlState(code));
  memory.call('errmsg_internal', message.replaceAll('%', '%%'), 0);
  memory.call('errfinish', 0, 0, 0);
}

/** Packs the characters into six bits each, as `MAKE_SQLSTATE` does. */
function packSqlState(code: string): number {
  let packed = 0;
  for (const [index, character] of [...code].entries()) {
    const sixBits = (character.charCodeAt(0) - '0'.charCodeAt(0)) & 0x3f;
    packed += sixBits << (6 * index);
  }
  return packed;
}
