import type { Reference } from '../reference.js';
import type { Schedule } from '../schedule.js';
import type { Service } from '../service-file/service.js';
import type { Sites } from './sites.js';

/** The data shared by all planning functions. */
export interface Planning {
  readonly service: Service;
  readonly reference: Reference;
  readonly sites: Sites;
  /** Whether a second instance may run alongside the first. */
  readonly mayCopy: boolean;
}

/** A schedule that has no id yet. */
export type Plan = Pick<Schedule, 'feed' | 'faults'>;
