// Instances may elect a leader with a session lock.

import type { ModuleState } from './module-state.ts';

export function holdsSessionLock({ instance }: ModuleState): boolean {
  return [...instance.sessions.values()].some(({ holdings, socket }) => holdings.holdsLock && socket.isOpen);
}

/** Whether it has waited for a session lock since its start, before it has seen any work. */
export function awaitsLeadership(state: ModuleState): boolean {
  const { instance, work, waitingCalls, hasTouchedRows } = state;
  const hasWork = hasTouchedRows || work.uncommittedRecord !== undefined || work.role === 'endpoint';
  if (hasWork || waitingCalls.size !== 1 || holdsSessionLock(state)) return false;
  const sessions = [...instance.sessions.values()];
  const waitsForLock = sessions.some(({ connection, lockRequest }) => connection?.blocked && lockRequest === 'wait');
  return waitsForLock && sessions.every(({ transaction }) => transaction === 'none');
}
