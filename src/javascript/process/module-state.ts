import { limits } from '../../common/base/limits.ts';
import type { Instant } from '../../common/base/time.ts';
import type { UnitRunResult } from '../../simulator/engine/participants/process.ts';
import { nextTimeout } from '../../simulator/engine/world/timeouts.ts';
import type { PendingCall, ProgramInstance } from '../instance/instance.ts';
import type { WorkLoop } from '../loops/work-loop.ts';
import { movesClock, type TimerActivity } from './timer-activity.ts';

/** The statements of one process that were pending when a timer fired early, and what has happened since; see `slow-statement.ts`. */
export class SlowStatements {
  readonly calls: readonly PendingCall[];
  /** The origins of the timers that have fired. */
  readonly origins = new Set<string | null>();
  /** The sites that timers have made send an operation. */
  readonly sites = new Set<number | undefined>();
  extensions = 0;

  constructor(calls: readonly PendingCall[]) {
    this.calls = calls;
  }

  includes(call: PendingCall): boolean {
    return this.extensions < limits.modules.slowStatement.extensions && this.calls.includes(call);
  }

  /** `pending` has the calls that the process has yet to send. */
  fingerprint(pending: readonly PendingCall[]): unknown {
    const slow = pending.filter((call) => this.includes(call)).map(({ state }) => state);
    return slow.length > 0 ? [slow, [...this.origins], [...this.sites], this.extensions] : null;
  }
}

/** Everything that a crash discards. */
export interface ModuleState {
  readonly instance: ProgramInstance;
  readonly work: WorkLoop;
  readonly timers: TimerActivity;
  /** The calls that wait for a lock or a late reply, each with what the server has done so far. */
  readonly waitingCalls: Map<PendingCall, unknown>;
  /** Set once its code has begun to load. */
  isLoaded: boolean;
  hasTouchedRows: boolean;
  /** The lock waits that a timeout has ended. */
  timeouts: number;
  /** Set once a timer has fired while operations were pending. */
  slow: SlowStatements | null;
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

/** A handler that still waits for its record, or for its commit, cannot have sent the operation. */
export function isInHandler({ work, waitingCalls }: ModuleState, pending: PendingCall): boolean {
  const awaitsConsumer = [...waitingCalls.keys()].some(({ signal }) =>
    ['fetch', 'commit-offset'].includes(signal.call.name),
  );
  return work.isInHandler && !awaitsConsumer && !(pending.statement ?? pending).timerOrigin;
}
