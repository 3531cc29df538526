import type { Language } from '../../common/model/text.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { operationName } from '../../simulator/report/narration/reply.ts';
import { requestText } from '../../simulator/scenario/steps/world/run.ts';
import { eventsOf } from '../../simulator/trace/steps.ts';
import type { Exploration } from '../exploration.ts';
import { deadlockDetected } from '../free-run/failures.ts';
import type { ExploreWording } from '../messages/explore-wordings.ts';
import { type StepSummary, summarizeSteps } from './counterexample.ts';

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
