import type { Run } from '../../engine/run.ts';
import { rebalancingText } from '../../stored/problems/difference.ts';
import type { TraceWords } from '../../stored/words/trace-en.ts';
import { eventsOf } from '../../trace/steps.ts';

/**
 * Returns one line for each `assignment` expectation that failed during a rebalance. A step shared by several branches
 * is reported once.
 */
export function rebalancingNotes(runs: readonly Run[], file: string, wording: TraceWords): string {
  const notes = runs
    .flatMap(({ trace }) => eventsOf(trace, 'expectation'))
    .flatMap((expectation) => {
      const text = rebalancingText(expectation, wording);
      return text === null ? [] : [`${file}:${expectation.line}: ${text}\n`];
    });
  return [...new Set(notes)].join('');
}
