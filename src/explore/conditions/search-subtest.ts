// A subtest that is one small search. A failure counts only if the same inputs pass without the condition.

import { listUncaughtErrors } from '../../common/model/program-module.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { Derivation } from '../../simulator/scenario/generate/derivation.ts';
import { listInvariants } from '../../simulator/scenario/scenario.ts';
import { hasUndecided } from '../coverage.ts';
import { type Exploration, isFinished } from '../exploration.ts';
import { deriveScenario } from './derive.ts';
import type { PlanContext, Subtest, SubtestBound, SubtestContext, SubtestFailure, SubtestOutcome } from './subtest.ts';

const texts = {
  needsOtherSteps: (invariants: string) => ({
    en: `The inputs violate ${invariants} even without this condition, if the other steps, such as "advance", are left out.`,
    ru: `Без остальных шагов, например "advance", ${invariants} нарушается и без этого условия.`,
  }),
  nothingChecked: {
    en: 'No invariant had anything to check.',
    ru: 'Ни одному инварианту нечего было проверять.',
  },
};

/** A search without the condition, but with something else that we changed. */
export interface Control {
  readonly derivation: Derivation;
  /** Replaces the bound of the search. */
  readonly maxFaults?: 0;
  /** Says what to do if it fails. Null means that the failure still counts. */
  readonly explain?: (violated: readonly string[]) => LocalText | null;
}

export interface SearchSpec extends SubtestBound {
  readonly derivation: Derivation;
  readonly situation: readonly LocalText[];
  /** The phrase for the checklist, unless the user's options allow no fault. */
  readonly testedWithFault?: LocalText;
  readonly controls: readonly Control[];
  /** Set if the search has only some of the inputs. If they need the others, this search replaces it, or null drops it. */
  readonly fallback?: SearchSpec | null;
  /** The same search with fewer inputs. It runs only after a failure, for a shorter example. */
  readonly smaller?: SearchSpec;
}

export function createSearchSubtest(plan: PlanContext, details: Omit<Subtest, 'perform'>, spec: SearchSpec): Subtest {
  return { ...details, perform: (context) => performSearch(plan, spec, context) };
}

export async function performSearch(
  plan: PlanContext,
  spec: SearchSpec,
  context: SubtestContext,
): Promise<SubtestOutcome> {
  const outcome = await searchWithControls(plan, spec, context);
  if (outcome.kind === 'tolerated') context.onTolerated?.(outcome.failure);
  if (outcome.kind === 'failed' && spec.smaller) {
    const shorter = await searchWithControls(plan, spec.smaller, context);
    if (shorter.kind === 'failed' && shorter.failure.counterexample) return shorter;
  }
  const needsOtherInputs = outcome.kind === 'tolerated' || outcome.kind === 'untested';
  if (!needsOtherInputs || spec.fallback === undefined) return outcome;
  return spec.fallback ? performSearch(plan, spec.fallback, context) : { kind: 'held' };
}

async function searchWithControls(
  plan: PlanContext,
  spec: SearchSpec,
  context: SubtestContext,
): Promise<SubtestOutcome> {
  const { maxFaults, runsLast, faults, maxDepth, isDepthFixed, situation } = spec;
  const search = (derivation: Derivation, bound: SubtestBound) =>
    context.search(deriveScenario(plan.base, derivation), bound);
  const knownErrors = listUncaughtErrors(plan.base.scenario.processes).map(({ id }) => id);
  const exploration = await search(spec.derivation, {
    maxFaults,
    runsLast,
    ...(faults && { faults }),
    ...(maxDepth && { maxDepth }),
    ...(isDepthFixed && { isDepthFixed }),
  });
  const violated = listViolated(exploration);
  const counterexample = exploration.counterexample ?? exploration.stall ?? null;
  const failure: SubtestFailure = { base: exploration.base, counterexample, violated, situation, exploration };
  if (violated.length === 0) {
    const hasNewError = [...exploration.crashPaths.keys()].some((id) => !knownErrors.includes(id));
    return hasNewError || exploration.stall ? { kind: 'failed', failure } : judgePass(plan, spec, exploration);
  }
  for (const { derivation, explain, maxFaults: controlFaults = maxFaults } of spec.controls) {
    const control = await search(derivation, { maxFaults: faults ? 0 : controlFaults, runsLast, isControl: true });
    const violatedAnyway = listViolated(control);
    if (violatedAnyway.length === 0) {
      if (isFinished(control)) continue;
      return { kind: 'incomplete', exploration: control, hasViolation: true };
    }
    const why = explain ? explain(violatedAnyway) : texts.needsOtherSteps(violatedAnyway.join(', '));
    if (why) return { kind: 'tolerated', why, failure };
  }
  return { kind: 'failed', failure };
}

function judgePass(
  { workload }: PlanContext,
  { testedWithFault }: SearchSpec,
  exploration: Exploration,
): SubtestOutcome {
  const { coverage, fired } = exploration;
  if (!isFinished(exploration) || hasUndecided(coverage)) return { kind: 'incomplete', exploration };
  // A derived scenario also declares `drained`.
  const declared = listInvariants(workload.branch);
  const isChecked = coverage.invariants.some(({ name, isExercised }) => isExercised && declared.includes(name));
  if (!isChecked) return { kind: 'untested', why: texts.nothingChecked };
  return { kind: 'held', ...(testedWithFault && fired.length > 0 && { tested: testedWithFault }) };
}

/** Leaves out the invariants that a correct built-in variant does not guarantee. */
export function listViolated({ ends, expected, notGuaranteed }: Exploration): string[] {
  const exempt: readonly string[] = expected === 'holds' ? notGuaranteed : [];
  return [...new Set(ends.flatMap(({ violated }) => violated))].filter((name) => !exempt.includes(name));
}
