import type { Baseline } from '../baseline/baseline.js';
import type { Schedule } from '../model/schedule.js';
import type { Service } from '../service-file/service.js';
import type { FaultPoints } from './fault-points.js';

/** The data shared by all planning functions. */
export interface PlanningContext {
  readonly service: Service;
  readonly baseline: Baseline;
  readonly faultPoints: FaultPoints;
  /** Whether a second instance may run alongside the first. */
  readonly canAddInstance: boolean;
}

/** A schedule that has no id yet. */
export type ScheduleDraft = Pick<Schedule, 'feed' | 'faults'>;
