import type { Run } from '../../engine/run.js';
import type { Expectation } from '../../trace/event.js';
import { eventsOf } from '../../trace/steps.js';
import type { TraceWords } from '../stored-words/words.js';

/** Explains an `assignment` that is unmet during a rebalance. Null for other expectations, and in stored output. */
export function rebalancingText(
  { rebalancing, expected, found, met }: Expectation,
  wording: TraceWords,
): string | null {
  if (met || rebalancing === undefined || !wording.unmetInRebalance) return null;
  const owners = found.filter((member) => !member.endsWith(': -'));
  return wording.unmetInRebalance(rebalancing, expected.join('; ') || '-', owners.join('; '));
}

/** One line for each such expectation. Branches that share a step share its line. */
export function rebalancingNotes(runs: readonly Run[], file: string, wording: TraceWords): string {
  const notes = runs
    .flatMap(({ trace }) => eventsOf(trace, 'expectation'))
    .flatMap((expectation) => {
      const text = rebalancingText(expectation, wording);
      return text === null ? [] : [`${file}:${expectation.line}: ${text}\n`];
    });
  return [...new Set(notes)].join('');
}
