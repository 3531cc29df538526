// Node exits when no referenced handle is left, and the service is then restarted. A broker closes an idle connection after
// 10 minutes, so Kafka counts only while a request is in progress.

import { limits } from '../../common/base/limits.ts';
import type { EntryLoop } from '../loops/entry-loop.ts';
import type { ModuleState } from './module-state.ts';

/** Whether a handle remains however long the service stays idle. */
function hasLastingHandle({ instance, broker }: EntryLoop): boolean {
  const hasTimer = instance.timers.pending.some((timer) => timer.origin !== null && timer.hasRef());
  return hasTimer || instance.isListening || instance.calls.length > 0 || broker.polls.isWaiting;
}

export function keepsNodeRunning(loop: EntryLoop): boolean {
  const { sessions, timers } = loop.instance;
  const hasSocket = [...sessions.values()].some(({ socket }) => socket.isOpen && socket.isReferenced);
  return hasSocket || hasLastingHandle(loop) || timers.pending.some((timer) => timer.hasRef());
}

/** Call it before a restart, which a pass must mention if the service relies on it. */
export function noteExit(loop: EntryLoop): void {
  if (keepsNodeRunning(loop)) return;
  const { behaviors } = loop.instance.module;
  behaviors.add('exits');
  if (loop.broker.isConnected) behaviors.add('exits-late');
}

/**
 * Fires the idle timers of the pools, so that `keepsNodeRunning` sees only the handles that they leave. The world's clock
 * stands still, because the service may turn out to be alive.
 */
export async function expireIdleHandles(loop: EntryLoop, state: ModuleState): Promise<void> {
  if (hasLastingHandle(loop)) return;
  const { instance } = loop;
  const milliseconds = measureIdleTime(state);
  loop.idleMilliseconds = milliseconds;
  // A pool may close only a few connections each time.
  for (let sessions = Number.POSITIVE_INFINITY; instance.sessions.size < sessions;) {
    sessions = instance.sessions.size;
    const due = instance.timers.pending.filter(({ origin, delay }) => origin === null && delay <= milliseconds);
    for (const timer of due) instance.post(['idle', timer.id, milliseconds], () => instance.timers.fire(timer));
    await loop.settle();
  }
  loop.idleMilliseconds = 0;
}

/** An unreferenced timer does not keep Node running, but its queries keep a connection from becoming idle. */
function measureIdleTime({ instance, timers }: ModuleState): number {
  const working = instance.timers.pending.filter((timer) => timers.hasSentOperation(timer));
  return Math.min(limits.modules.timerMilliseconds, ...working.map(({ delay }) => delay));
}
