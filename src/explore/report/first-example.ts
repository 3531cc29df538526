// What a search shows of its first failure while it goes on.

import { assertDefined } from '../../common/base/assert.ts';
import type { ExploreWording } from '../messages/explore-wordings.ts';
import { type CheckedExploration, listFailures } from './checked.ts';
import { summarizeFailure } from './checklist.ts';
import { type StepSummary, summarizeSteps, violationTexts } from './counterexample.ts';

export interface CounterexampleView {
  readonly title: string;
  readonly steps: readonly StepSummary[];
  readonly findings: readonly string[];
}

export function summarizeFirstExample(soFar: CheckedExploration, wording: ExploreWording): CounterexampleView {
  const [failure] = listFailures(soFar);
  if (failure) {
    const { situation, steps, findings } = summarizeFailure(failure, soFar, wording);
    const title = `${wording.exploration.conditions.firstFailure(failure.condition)} ${situation}`;
    return { title, steps, findings };
  }
  const counterexample = assertDefined(soFar.counterexample, 'counterexample');
  return {
    title: wording.exploration.firstCounterexample,
    steps: summarizeSteps(counterexample, soFar, wording, wording.language),
    findings: violationTexts(counterexample, soFar, wording),
  };
}
