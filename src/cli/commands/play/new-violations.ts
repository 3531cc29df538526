import { type Foresight, foresightOf } from '../../../output/report/narration/violation.js';
import type { Run } from '../../../simulator/engine/run.js';
import type { Breach } from '../../../simulator/invariants/breaches/breaches.js';

/** The violations that typed step `number` has brought to light. `before` is the run without that step. */
export function newViolations(run: Run, before: Run | undefined, number: number): Foresight {
  // The later steps of that run are its drain, which the user has not seen.
  const told = new Set((before ? foresightOf(before).breaches : []).filter(({ step }) => step < number).map(keyOf));
  return { breaches: foresightOf(run).breaches.filter((each) => !told.has(keyOf(each))), questions: [], from: number };
}

function keyOf({ invariant, step, evidence: { args } }: Breach): string {
  return JSON.stringify([invariant, step, args.event, args.record]);
}
