import { formatDuration } from '../../common/base/time.ts';
import type { ScheduledStep } from '../../simulator/scenario/generate/schedule.ts';

/** A search places this step between any two operations, and counts it as no fault. For modules, see `free-run/pause.ts`. */
export function pauseStep(milliseconds: number): ScheduledStep {
  return { yaml: `advance: ${formatDuration(milliseconds)}`, isPause: true };
}
