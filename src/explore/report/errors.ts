import type { Language } from '../../common/model/text.js';
import { escapeControlChars } from '../../common/text/visible.js';
import { operationName } from '../../simulator/report/narration/reply.js';
import { requestText } from '../../simulator/scenario/steps/world/run.js';
import { eventsOf } from '../../simulator/trace/steps.js';
import type { Exploration } from '../exploration.js';
import { deadlockDetected } from '../free-run/failures.js';
import type { ExploreWording } from '../messages/explore-wordings.js';
import { type StepSummary, summarizeSteps } from './counterexample.js';

/** A warning about an error that no fault caused, with the shortest schedule that has it. */
export interface ErrorSummary {
  readonly title: string;
  readonly steps: readonly StepSummary[];
  /** Says who got the error. */
  readonly finding: string;
}

export function summarizeErrors(exploration: Exploration, wording: ExploreWording, language: Language): ErrorSummary[] {
  const texts = wording.exploration.errors;
  return exploration.errors.map(({ error, example }) => {
    const code = error.kind === 'deadlock' ? deadlockDetected : error.code;
    const operation = eventsOf(example.run.trace, 'operation').find((sent) => sent.error?.code === code);
    const sentences = [
      ...(operation ? [texts.operationFails(operation.actor, operationName(operation), code)] : []),
      ...(error.kind === 'failed-request' ? [texts.succeedsOtherwise(requestText(error.request))] : []),
    ];
    return {
      title: texts.title(texts.kinds[error.kind], example.faults, example.schedule.steps.length),
      steps: summarizeSteps(example, exploration, wording, language),
      finding: escapeControlChars(sentences.join(' ')),
    };
  });
}
