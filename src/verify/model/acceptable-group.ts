import type { KnownBug } from '../service-file/service.js';
import type { ScheduleResult } from './result.js';

/** The schedules that one `known` line can accept. */
export interface AcceptableGroup {
  /** In plan order. */
  readonly reproductions: readonly ScheduleResult[];
  /** The entry in the service file that accepts the group. */
  readonly known: KnownBug | null;
  /** Whether it is only a part of a group with similar symptoms, so that its line must name its origin. */
  readonly isRegrouped: boolean;
}
