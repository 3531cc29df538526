import { limits } from '../../common/base/limits.js';
import type { Instant } from '../../common/base/time.js';
import type { UnitRunResult } from '../../simulator/engine/participants/process.js';
import { nextTimeout } from '../../simulator/engine/world/timeouts.js';
import type { PendingCall, ProgramInstance } from '../instance/instance.js';
import type { WorkLoop } from '../loops/work-loop.js';
import { movesClock, type TimerActivity } from './timer-activity.js';

/** Everything that a crash discards. */
export interface ModuleState {
  readonly instance: ProgramInstance;
  readonly work: WorkLoop;
  readonly timers: TimerActivity;
  /** The calls that wait for a lock or a late reply, each with what the server has done so far. */
  readonly waitingCalls: Map<PendingCall, unknown>;
  hasTouchedRows: boolean;
  /** The lock waits that a timeout has ended. */
  timeouts: number;
  /** Continues the `run` step that had to wait. */
  resume: (() => Promise<UnitRunResult>) | null;
  onResumed: ((end: UnitRunResult) => Promise<void>) | null;
  /** The call before which a step has paused. */
  pausedBefore: PendingCall | null;
}

/** While the process waits for a lock: when PostgreSQL next cancels one of its statements or ends one of its sessions. */
export function findSessionTimeout({ instance, timers }: ModuleState): Instant | null {
  const connections = [...instance.sessions.values()].flatMap(({ connection }) => connection ?? []);
  if (timers.timeoutStops >= limits.modules.timeoutStops || !connections.some(({ blocked }) => blocked)) return null;
  return nextTimeout(connections, Number.MAX_SAFE_INTEGER);
}

export function awaitsClock(state: ModuleState): boolean {
  return state.instance.timers.pending.some(movesClock) || findSessionTimeout(state) !== null;
}
