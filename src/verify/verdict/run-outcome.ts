// What a single run shows, before any confirmation.

import { isIntended, isPoisonHandlingAccepted } from '../model/policy.ts';
import type { Finding, Outcome } from '../model/result.ts';
import type { ScheduleRun } from '../run/run-schedule.ts';
import type { Service } from '../service-file/service.ts';
import { scheduleSeverity } from './severity.ts';

/** A difference that counts only if another run shows it too, with the outcome that it then has. */
export interface Observation {
  readonly outcome: Outcome;
  readonly finding: Finding;
}

/** Returns the run's finding, or the difference behind any other outcome that would fail the verification. */
export function observe(run: ScheduleRun, service: Service): Observation | null {
  if (!run.hasFired) return null;
  if (run.end !== 'same') return { outcome: { kind: 'finding', finding: run.end.finding }, finding: run.end.finding };
  const outcome = outcomeWithoutFinding(run, service);
  const finding = run.fixedByRestart ?? run.toleratedFinding?.finding;
  return finding && scheduleSeverity({ outcome, questions: [] }) === 'failed' ? { outcome, finding } : null;
}

export function outcomeWithoutFinding(run: ScheduleRun, service: Service): Outcome {
  const { evidence, fixedByRestart, poisonHandling, questions } = run;
  if (fixedByRestart) return { kind: 'needs-restart', finding: fixedByRestart };
  if (evidence.kind !== 'tested') return evidence;
  const { warning } = evidence;
  if (warning) {
    const isAccepted = isIntended(service, warning.name);
    // Accepted behavior counts as a pass, which would hide the questions.
    return isAccepted && questions.length > 0 ? { kind: 'same' } : { kind: 'policy', warning, isAccepted };
  }
  if (!poisonHandling) return { ...evidence, kind: 'same' };
  const isAccepted = isPoisonHandlingAccepted(service, poisonHandling.name);
  return { kind: 'poison', poisonHandling, isAccepted };
}
