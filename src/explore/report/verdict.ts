import { decideVerdict, type Verdict } from '../../common/model/verdict.ts';
import { hasUndecided } from '../coverage.ts';
import { type Exploration, isFinished } from '../exploration.ts';
import { violatedInvariants } from '../violations.ts';
import { type CheckedExploration, listFailures, listOpenConditions } from './checked.ts';
import { hasUncaughtError } from './uncaught.ts';

/**
 * Whether the invariants hold. The command, the library and the page all start from this. `alsoViolated` has the
 * violations that the caller counts although the exit code excuses them.
 */
export function judgeExploration(exploration: CheckedExploration, alsoViolated: readonly string[] = []): Verdict {
  const violated = [...violatedInvariants(exploration), ...alsoViolated];
  return decideVerdict({
    hasFailure: violated.length + listFailures(exploration).length > 0 || hasUncaughtError(exploration),
    wasCutShort: !hasSearchedEnough(exploration) || listOpenConditions(exploration).length > 0,
    hasChecked: hasCheckedInvariant(exploration),
  });
}

/** The verdict behind the exit code. A buggy variant declares its violation, and actors have no program to blame. */
export function evaluateExploration(exploration: CheckedExploration): Verdict {
  const verdict = judgeExploration(exploration);
  const { expected } = exploration;
  const hasCrashed =
    hasUncaughtError(exploration) || listFailures(exploration).some(({ uncaught }) => uncaught.length > 0);
  if (expected === 'holds' || hasCrashed || verdict === 'inconclusive') return verdict;
  return expected === 'breaks' && verdict === 'as-expected' ? 'not-as-expected' : 'as-expected';
}

/** Whether the ordinary search tested enough to say that the invariants hold, if it found no violation. */
export function isSearchConclusive(exploration: CheckedExploration): boolean {
  return hasSearchedEnough(exploration) && hasCheckedInvariant(exploration);
}

/** Unless somebody asked for the conditions, a search may end at its budget once it has finished depth 1. */
function hasSearchedEnough(exploration: CheckedExploration): boolean {
  const { checklist, depth = 0, exceededLimit, refused, endless, stateless, isSampled, wasStopped } = exploration;
  if (exceededLimit || refused.size > 0 || endless > 0 || stateless?.divergence) return false;
  if (isFinished(exploration)) return true;
  const mustFinish = checklist !== undefined && checklist.source !== 'default';
  return !mustFinish && !wasStopped && (depth >= 1 || isSampled === true);
}

function hasCheckedInvariant({ coverage }: Exploration): boolean {
  const isExercised = coverage.invariants.some(({ isDeclared, isExercised }) => isDeclared && isExercised);
  return isExercised && !coverage.ranNoWrite && !hasUndecided(coverage);
}
