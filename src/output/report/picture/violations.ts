import type { LocalText } from '../../../common/model/text.js';
import type { Run } from '../../../simulator/engine/run.js';
import type { LocatedViolation } from '../../../simulator/invariants/violations/locate-violations.js';
import type { TraceEvent } from '../../../simulator/trace/event.js';
import type { Moment, PictureViolation, ViolationSubject } from '../../picture/picture.js';
import type { NarratedStep } from '../narration/narrator.js';
import { describeFoundRow, describeViolation, type Violation } from '../narration/violation.js';
import { sentences } from './local-text.js';
import { verdictText } from './verdict-text.js';

const maxEvidenceItems = 2;

/** Event kinds that precede the operation that causes them in the trace. */
const earlyEventKinds: readonly TraceEvent['kind'][] = [
  'rows-committed',
  'record-appended',
  'marker-appended',
  'offset-committed',
  'effect-done',
];

export interface DrawnStep {
  readonly step: NarratedStep;
  readonly moments: readonly Moment[];
  /** The event that began each moment. */
  readonly origins: readonly TraceEvent[];
}

/**
 * Returns the moments of all steps. Each violation is attached to the moment that caused it, or to the question until
 * which it is deferred.
 */
export function attachViolations(steps: readonly DrawnStep[], run: Run): Moment[] {
  const { trace } = run;
  const moments = steps.flatMap((step) => step.moments);
  const firstOf = (drawn: DrawnStep) => moments.findIndex(({ step }) => step === drawn.step.began.step);
  const byMoment = new Map<number, PictureViolation[]>();
  for (const reported of steps) {
    for (const violation of reported.step.violations) {
      const cause = steps.find(({ step }) => step.began.step === violation.step) ?? reported;
      const first = firstOf(cause);
      const starts = cause.origins.map((event) => trace.indexOf(event));
      const causes = violation.breaches.map((breach) => first + findMomentIndex(breach, starts, trace));
      const asked = moments.findLastIndex(({ step, question }) => question && step <= reported.step.began.step);
      for (const at of new Set(causes)) {
        const pieces = { ...violation, breaches: violation.breaches.filter((_, index) => causes[index] === at) };
        const index = Math.max(at, asked);
        const breach = toPictureViolation(pieces, moments[index]?.step, run);
        const earlier = index > at && { at: at + 1, evidence: formatEvidence(pieces, violation.step) };
        byMoment.set(index, [...(byMoment.get(index) ?? []), earlier ? { ...breach, earlier } : breach]);
      }
    }
  }
  return moments.map((moment, index) => {
    const breaches = byMoment.get(index);
    return breaches ? { ...moment, breaches } : moment;
  });
}

/** Finds the index of a violation's moment within its step. `starts` holds each moment's position in the trace. */
function findMomentIndex({ at }: LocatedViolation, starts: readonly number[], trace: readonly TraceEvent[]): number {
  const next = earlyEventKinds.some((kind) => kind === trace[at]?.kind) ? starts.findIndex((start) => start >= at) : -1;
  return Math.max(0, next >= 0 ? next : starts.findLastIndex((start) => start <= at));
}

function formatEvidence({ step, breaches }: Violation, reportedAt: number | undefined): LocalText[] {
  const shown = breaches.slice(0, maxEvidenceItems);
  return sentences((format) => [
    ...shown
      .map((violation) => describeFoundRow(violation.evidence, format) ?? describeViolation(violation, format))
      .map((text) => (step === reportedAt ? text : format.wording.step.ofStep(step, text))),
    breaches.length > shown.length && format.wording.furtherItems(breaches.length - shown.length),
  ]);
}

function toPictureViolation(violation: Violation, reportedAt: number | undefined, run: Run): PictureViolation {
  const { invariant, step, breaches } = violation;
  return {
    invariant,
    step,
    text: verdictText(invariant, 'violated', run),
    evidence: formatEvidence(violation, reportedAt),
    subjects: breaches.flatMap(({ rows, records, calls }): ViolationSubject[] => [
      ...rows.map(({ database, table, values }) => ({ kind: 'row', database, table, row: values }) as const),
      ...records.map(({ topic, partition, offset }) => ({ kind: 'record', topic, partition, offset }) as const),
      ...calls.map((index) => ({ kind: 'call', index }) as const),
    ]),
  };
}
