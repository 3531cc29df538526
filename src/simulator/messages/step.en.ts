import type { PositionMoved } from '../trace/group-event.ts';
import { skipped } from './skipped.en.ts';

/** Messages shared by steps. Each step type defines its own heading in `src/simulator/scenario/steps`. */
export const step = {
  drain: 'every process finishes, restarts once and runs until idle',
  /** Replaces `drain` if some processes are stopped. */
  drainOthers: 'the other processes finish, restart once and run until idle',
  stayStopped: (names: readonly string[]) => `${names.join(', ')} ${names.length === 1 ? 'stays' : 'stay'} stopped`,
  /** Replaces `drain` in a scenario without processes. */
  nothingToDrain: 'all steps are done',
  arrivals: 'delayed requests and replies arrive',
  skipped,
  /** Labels an event that belongs to an earlier step. */
  ofStep: (step: number, text: string) => `step ${step}: ${text}`,
  ofSteps: (steps: readonly number[], text: string) => `steps ${steps.join(', ')}: ${text}`,
  /** Reports a consumer's new position. `place` names the partition with a leading space, or is empty. */
  position: (place: string, offset: number, cause: PositionMoved['cause'], reset: string) => {
    const reasons = {
      committed: 'the committed offset',
      reset: `no usable offset, auto.offset.reset=${reset}`,
      seek: 'seek',
      skipped: 'there is nothing to deliver before it',
      truncated: 'the new leader has a shorter log',
    };
    return `continues from offset ${offset}${place} (${reasons[cause]})`;
  },
  clock: (iso: string) => `the time is ${iso}`,
};
