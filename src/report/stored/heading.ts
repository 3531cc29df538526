import { sessionName } from '../../model/session-name.js';
import { stepWord } from '../../scenario/steps/registry.js';
import type { StepEvents } from '../../trace/steps.js';
import { storedWords } from '../stored-words/en.js';

/** The line above a step in a snapshot. */
export function stepHeading(step: StepEvents): string {
  const { actor, subject, action } = step.began;
  if (action === 'arrivals') return storedWords.step.arrivals;
  if (action === 'drain') return subject.count === 0 ? storedWords.step.nothingToDrain : storedWords.step.drain;
  const text = stepWord(action).storedHeading(subject, step);
  return actor === null ? text : `${sessionName(actor, subject.session ?? '')} · ${text}`;
}
