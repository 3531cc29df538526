import { sessionName } from '../../model/session-name.js';
import type { Language } from '../../model/text.js';
import type { Scenario } from '../../scenario/scenario.js';
import { stepWord } from '../../scenario/steps/registry.js';
import type { StepEvents } from '../../trace/steps.js';
import type { Wording } from '../../wording/wordings.js';

/** The first line of a report. */
export function scenarioHeading({ id, title }: Scenario, language: Language): string {
  return title[language] === id ? id : `${id} · ${title[language]}`;
}

/** The sentence above a step in the report. */
export function stepHeading(step: StepEvents, wording: Wording, language: Language): string {
  const { actor, subject, action } = step.began;
  if (action === 'arrivals') return wording.step.arrivals;
  if (action === 'drain') return subject.count === 0 ? wording.step.nothingToDrain : wording.step.drain;
  const text = stepWord(action).heading(subject, step)[language];
  return actor === null ? text : `${sessionName(actor, subject.session ?? '')} ${text}`;
}
