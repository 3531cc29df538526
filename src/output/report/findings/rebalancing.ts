import type { Run } from '../../../simulator/engine/run.js';
import { eventsOf } from '../../../simulator/trace/steps.js';
import { rebalancingText } from '../../stored/problems/difference.js';
import type { TraceWords } from '../../stored/words/trace-en.js';

/** One line for each `assignment` that is unmet during a rebalance. Branches that share a step share its line. */
export function rebalancingNotes(runs: readonly Run[], file: string, wording: TraceWords): string {
  const notes = runs
    .flatMap(({ trace }) => eventsOf(trace, 'expectation'))
    .flatMap((expectation) => {
      const text = rebalancingText(expectation, wording);
      return text === null ? [] : [`${file}:${expectation.line}: ${text}\n`];
    });
  return [...new Set(notes)].join('');
}
