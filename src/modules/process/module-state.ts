import type { UnitRunResult } from '../../simulator/engine/participants/process.js';
import type { PendingCall, ProgramInstance } from '../instance/instance.js';
import type { WorkLoop } from '../loops/work-loop.js';
import type { TimerActivity } from './timer-activity.js';

/** Everything that a crash discards. */
export interface ModuleState {
  readonly instance: ProgramInstance;
  readonly work: WorkLoop;
  readonly timers: TimerActivity;
  /** The calls that wait for a lock or a late reply, each with what the server has done so far. */
  readonly waitingCalls: Map<PendingCall, unknown>;
  hasTouchedRows: boolean;
  /** Continues the `run` step that had to wait. */
  resume: (() => Promise<UnitRunResult>) | null;
  onResumed: ((end: UnitRunResult) => Promise<void>) | null;
  /** The call before which a step has paused. */
  pausedBefore: PendingCall | null;
}
