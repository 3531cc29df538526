import { exercisedNothing, hasUndecided } from '../coverage.js';
import { type Exploration, isFinished } from '../exploration.js';
import type { WrittenViolation } from '../written-steps.js';
import { type CheckedExploration, listFailures, listOpenConditions } from './checked.js';
import { hasUncaughtError } from './uncaught.js';

/**
 * Whether the result is as expected: correct variants satisfy the invariants, and buggy variants violate at least one.
 */
export type ExplorationVerdict = 'as-expected' | 'not-as-expected' | 'inconclusive';

export function evaluateExploration(exploration: CheckedExploration): ExplorationVerdict {
  const verdict = evaluateSearch(exploration);
  if (!exploration.checklist || hasUncaughtError(exploration)) return verdict;
  const failures = listFailures(exploration);
  if (failures.length > 0) {
    const isDeliberate = exploration.expected === 'breaks' && failures.every(({ uncaught }) => uncaught.length === 0);
    return isDeliberate ? 'as-expected' : 'not-as-expected';
  }
  const isSettled = exploration.expected === 'breaks' ? verdict === 'as-expected' : verdict === 'not-as-expected';
  // Unless somebody asked for the conditions, the ordinary search may pass at the depth that it has finished.
  const mustFinish = exploration.checklist.source !== 'default';
  const isOpen = (mustFinish && !isFinished(exploration)) || listOpenConditions(exploration).length > 0;
  return isOpen && !isSettled ? 'inconclusive' : verdict;
}

function evaluateSearch(exploration: CheckedExploration): ExplorationVerdict {
  const { ends, expected, coverage } = exploration;
  if (hasUncaughtError(exploration)) return 'not-as-expected';
  const hasViolation = violatedInvariants(exploration).length > 0;
  const testedNothing = ends.length === 0 || exercisedNothing(coverage) || coverage.ranNoWrite;
  const hasUnknownEnds =
    exploration.refused.size > 0 || Boolean(exploration.stateless?.divergence) || hasUndecided(coverage);
  // A module's schedule that never ends may be an endless loop.
  const mayLoop = exploration.endless > 0 && exploration.scenario.processes.some(({ module }) => module);
  const endedEarly = exploration.exceededLimit || exploration.isTooShallow;
  if (!hasViolation && (testedNothing || hasUnknownEnds || mayLoop || endedEarly)) return 'inconclusive';
  if (expected === null) return 'as-expected';
  if (expected === 'breaks') return hasViolation ? 'as-expected' : 'not-as-expected';
  const hasUndeclared = violatedOnlyAsWritten(exploration).some(({ isDeclared }) => !isDeclared);
  if (hasUndeclared || violatedInSchedules(exploration).length > 0) return 'not-as-expected';
  return ends.length === 0 ? 'inconclusive' : 'as-expected';
}

/** Whether a search without a violation tested enough to say that the invariants hold. */
export function isConclusive(exploration: CheckedExploration): boolean {
  return isSearchConclusive(exploration) && listOpenConditions(exploration).length === 0;
}

/** Like {@link isConclusive}, without the conditions. */
export function isSearchConclusive(exploration: Exploration): boolean {
  const { coverage } = exploration;
  const isExercised = coverage.invariants.some(({ isDeclared, isExercised }) => isDeclared && isExercised);
  return isFinished(exploration) && isExercised && !coverage.ranNoWrite && !hasUndecided(coverage);
}

/** The invariants that a schedule or the written steps violate. For a correct variant, only the guaranteed ones count. */
export function violatedInvariants(exploration: Exploration): string[] {
  return [...violatedInSchedules(exploration), ...violatedOnlyAsWritten(exploration).map(({ invariant }) => invariant)];
}

export function violatedInSchedules(exploration: Exploration): string[] {
  const allViolated = new Set(exploration.ends.flatMap(({ violated }) => violated));
  return [...allViolated].filter((name) => isGuaranteed(name, exploration));
}

/** The violations of the written steps that count, and that no schedule has. */
export function violatedOnlyAsWritten(exploration: Exploration): WrittenViolation[] {
  const inSchedules = violatedInSchedules(exploration);
  return (exploration.written?.violations ?? []).filter(
    ({ invariant, excuse }) => !excuse && isGuaranteed(invariant, exploration) && !inSchedules.includes(invariant),
  );
}

export function isGuaranteed(name: string, { expected, notGuaranteed }: Exploration): boolean {
  return expected !== 'holds' || !notGuaranteed.some((invariant) => invariant === name);
}
