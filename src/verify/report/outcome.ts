// Describes the outcome of one schedule.

import type { Finding, Outcome, PoisonHandling, ScheduleResult } from '../model/result.ts';
import { isRefusedSend, type Schedule } from '../model/schedule.ts';
import { isUntested, outcomeName, type Severity, scheduleSeverity } from '../verdict/severity.ts';
import { untestedText } from './evidence.ts';
import { scheduleText } from './phrases.ts';
import type { ReportView } from './view.ts';

const signBySeverity = { passed: '✓', failed: '✗', warning: '!', known: '!', inconclusive: '○' };

export function severityStyle(severity: Severity, { paint }: ReportView) {
  if (severity === 'inapplicable') return { sign: '–', color: paint.quiet };
  let color = paint.warning;
  if (severity === 'passed') color = paint.good;
  else if (severity === 'failed') color = paint.bad;
  return { sign: signBySeverity[severity], color };
}

/** Describes a schedule's outcome in one sentence. `sameAsId` is the id of an earlier schedule with the same bug. */
export function outcomeSentence(result: ScheduleResult, view: ReportView, sameAsId?: string): string {
  const { schedule, timeline } = result;
  const { words } = view;
  const name = outcomeName(result);
  if (name === 'same') return words.narration.page.same;
  const id = sameAsId === undefined ? schedule.id : `${schedule.id}, ${words.likeSchedule(sameAsId)}`;
  const description = sameAsId === undefined ? scheduleText(schedule, view, timeline) : scheduleText(schedule, view);
  return `${words.names[name]} (${id}): ${description}`;
}

export function outcomeHeading(result: ScheduleResult, view: ReportView, sameAsId?: string): string[] {
  const { sign, color } = severityStyle(scheduleSeverity(result), view);
  return view.item(`${sign} ${outcomeSentence(result, view, sameAsId)}`, 0).map(color);
}

function poisonHandlingText(poisonHandling: PoisonHandling, { faults }: Schedule, { words }: ReportView): string {
  if (poisonHandling.name === 'parks') return words.poisonHandling.parks(words.sink(poisonHandling.sink));
  if (poisonHandling.name === 'contains') return words.poisonHandling.contains;
  return isRefusedSend(faults[0]) ? words.blockedByPermanentError : words.poisonHandling[poisonHandling.name];
}

/** Explains an outcome that is neither a plain pass nor a confirmed difference. */
export function explainOutcome(
  outcome: Exclude<Outcome, { kind: 'same' | 'finding' }>,
  schedule: Schedule,
  view: ReportView,
): string {
  if (outcome.kind === 'poison') return poisonHandlingText(outcome.poisonHandling, schedule, view);
  if (outcome.kind === 'policy') return view.words.policies.observed(outcome.warning);
  return isUntested(outcome) ? untestedText(outcome, schedule, view) : view.words.warnings[outcome.kind];
}

/** Explains a diagnosis whose name alone is not enough. */
export function explainDiagnosis(
  { diagnosis, hasReadAborted, outageMilliseconds, unreclaimed }: Finding,
  { words }: ReportView,
): string | null {
  const { diagnoses } = words;
  if (unreclaimed) return diagnoses.unreclaimed(unreclaimed.join(', '));
  if (diagnosis.name === 'half-done') {
    if (diagnosis.event === 'lost') return diagnoses.lostEvent;
    return hasReadAborted ? diagnoses.aborted : diagnoses.phantom;
  }
  if (diagnosis.name === 'parked') {
    const parkedText = diagnoses.parked(words.sink(diagnosis.sink));
    if (outageMilliseconds === undefined) return parkedText;
    const outageSeconds = Math.max(1, Math.ceil(outageMilliseconds / 1000));
    return `${parkedText} ${diagnoses.parkedByOutage(outageSeconds)}`;
  }
  if (diagnosis.name === 'reordered' && diagnosis.isStale) return diagnoses.stale;
  if (diagnosis.name === 'reordered' && diagnosis.isInputOrder) return diagnoses.inputsReordered;
  if (diagnosis.name === 'reordered') return diagnosis.isForbidden ? diagnoses.orderRequired : diagnoses.reordered;
  if (diagnosis.name === 'interleaved') return diagnoses.interleaved;
  if (diagnosis.name !== 'stuck') return null;
  if (diagnosis.how === 'crash-loop') return diagnoses.crashLoop(diagnosis.process);
  if (diagnosis.how === 'before-poison') return diagnoses.beforePoison;
  if (diagnosis.how === 'not-resumed') return diagnoses.notResumed(diagnosis.topic);
  if (diagnosis.how === 'rewrites') return diagnoses.rewrites(diagnosis.table, diagnosis.count);
  if (diagnosis.how === 'slot') return diagnoses.slotLag(diagnosis.source, diagnosis.transactions);
  return diagnosis.how === 'lag'
    ? diagnoses.lag(diagnosis.group, diagnosis.topic, diagnosis.records)
    : diagnoses.noStart;
}

/** Says how often a stress schedule's inputs and faults failed, if they ran several times. */
export function reproductionText({ workload }: Schedule, { words }: ReportView): string | null {
  const reproductionRate = workload.way === 'stress' ? workload.summary?.reproduced : undefined;
  return reproductionRate ? words.stress.reproduced(reproductionRate.times, reproductionRate.runs) : null;
}
