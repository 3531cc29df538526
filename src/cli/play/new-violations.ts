import type { Run } from '../../simulator/engine/run.ts';
import type { LocatedViolation } from '../../simulator/invariants/violations/locate-violations.ts';
import { buildLookahead, type Lookahead } from '../../simulator/report/narration/violation.ts';

/** Returns the violations first revealed by step `stepNumber`. `previousRun` is the run without that step. */
export function newViolations(run: Run, previousRun: Run | undefined, stepNumber: number): Lookahead {
  // The later steps of `previousRun` belong to its drain phase, which the user has not seen.
  const reported = new Set(
    (previousRun ? buildLookahead(previousRun).violations : [])
      .filter(({ step }) => step < stepNumber)
      .map(violationKey),
  );
  return {
    violations: buildLookahead(run).violations.filter((violation) => !reported.has(violationKey(violation))),
    questions: [],
    from: stepNumber,
  };
}

function violationKey({ invariant, step, evidence: { args } }: LocatedViolation): string {
  return JSON.stringify([invariant, step, args.event, args.record]);
}
