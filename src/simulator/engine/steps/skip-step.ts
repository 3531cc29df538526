import type { Step } from '../../scenario/scenario.ts';
import type { StepSkipped } from '../../trace/skip-event.ts';
import type { Incarnation, Participant, ParticipantStatus } from '../participants/participant.ts';
import type { Recorder } from '../recorder.ts';
import { findReachedLimit } from './reached-limit.ts';

/** The step that started some work. After a late reply, that work continues during another step. */
export type StepOrigin = NonNullable<StepSkipped['of']>;

/** Call while `step` is the current step. */
export function currentStepOrigin(recorder: Recorder, step: Step): StepOrigin {
  return { step: recorder.monitor.world.step, line: step.line };
}

/** Records that a step could not be carried out, which makes the run inconclusive. */
export function skipStep(recorder: Recorder, skip: Omit<StepSkipped, 'kind' | 'of'>, origin?: StepOrigin): void {
  const isLate = origin !== undefined && origin.step !== recorder.monitor.world.step;
  const details = skip.details ?? (skip.why === 'endless' && findReachedLimit(recorder.events, skip.subject));
  recorder.emit({ kind: 'step-skipped', ...skip, ...(isLate && { of: origin }), ...(details && { details }) });
}

/** Records that the step's participant cannot act. */
export function skipParticipant(
  participant: Participant<Incarnation>,
  state: Exclude<ParticipantStatus, 'ready'>,
): void {
  const why = state === 'dead' && participant.isShutDown ? 'not-started' : state;
  skipStep(participant.world.recorder, { why, subject: participant.name });
}
