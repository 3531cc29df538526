// An outage repeats one attempt many times, and a backlog has up to a thousand inputs.

import type { ExploreWording } from '../messages/explore-wordings.ts';
import type { StepSummary } from './counterexample.ts';
import { maskRowCounts } from './statement-results.ts';

const cycleLengths = [1, 2, 3, 4, 5, 6];
const minRepeats = 3;
const wordWithDigit = /\S*\d\S*/g;

/** Keeps the first round of steps that repeat with other numbers, and replaces the later rounds with one line. */
export function foldSteps(steps: readonly StepSummary[], { exploration }: ExploreWording): StepSummary[] {
  const shapes = steps.map(({ heading, operations, faults }) =>
    [heading.replaceAll(wordWithDigit, '#'), maskRowCounts(operations), ...faults].join('\n'),
  );
  const numbered = steps.map((step, index) => ({ ...step, number: index + 1 }));
  const folded: StepSummary[] = [];
  let start = 0;
  while (start < steps.length) {
    const cycle = cycleLengths.find((length) => countRepeats(shapes, start, length) >= minRepeats);
    const next = start + (cycle ?? 1);
    const end = cycle ? next + cycle * countRepeats(shapes, start, cycle) : next;
    folded.push(...numbered.slice(start, next));
    if (cycle)
      folded.push({ number: next + 1, heading: exploration.conditions.andSoOn(end), operations: '', faults: [] });
    start = end;
  }
  return folded;
}

function countRepeats(shapes: readonly string[], start: number, length: number): number {
  let end = start + length;
  while (end < shapes.length && shapes[end] === shapes[end - length]) end++;
  return Math.floor((end - start) / length) - 1;
}
