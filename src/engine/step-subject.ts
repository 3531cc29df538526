import { type StepAction, stepWord } from '../scenario/steps/registry.js';
import type { StepSubject } from '../trace/event.js';

export { brokerText } from '../scenario/steps/world/broker.js';

export function subjectOf(action: StepAction): StepSubject {
  return stepWord(action.action).subject?.(action) ?? {};
}
