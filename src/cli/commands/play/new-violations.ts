import { type Foresight, foresightOf } from '../../../output/report/narration/violation.js';
import type { Run } from '../../../simulator/engine/run.js';
import type { Breach } from '../../../simulator/invariants/breaches/breaches.js';

/** Returns the violations first revealed by step `number`. `before` is the run without that step. */
export function newViolations(run: Run, before: Run | undefined, number: number): Foresight {
  // The later steps of `before` belong to its drain phase, which the user has not seen.
  const told = new Set((before ? foresightOf(before).breaches : []).filter(({ step }) => step < number).map(keyOf));
  return { breaches: foresightOf(run).breaches.filter((each) => !told.has(keyOf(each))), questions: [], from: number };
}

function keyOf({ invariant, step, evidence: { args } }: Breach): string {
  return JSON.stringify([invariant, step, args.event, args.record]);
}
