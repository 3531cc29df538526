import type { LocalText } from '../../../common/model/text.ts';
import type { Run } from '../../engine/run.ts';
import type { LocatedViolation } from '../../invariants/violations/locate-violations.ts';
import type { Moment, PictureViolation, ViolationSubject } from '../../picture/picture.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { NarratedStep } from '../narration/narrator.ts';
import { describeFoundRow, describeViolation, type Violation } from '../narration/violation.ts';
import { sentences } from './local-text.ts';
import { verdictText } from './verdict-text.ts';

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
  const firstMomentIndex = (drawnStep: DrawnStep) =>
    moments.findIndex(({ step }) => step === drawnStep.step.began.step);
  const byMoment = new Map<number, PictureViolation[]>();
  for (const reportingStep of steps) {
    for (const violation of reportingStep.step.violations) {
      const causingStep = steps.find(({ step }) => step.began.step === violation.step) ?? reportingStep;
      const firstIndex = firstMomentIndex(causingStep);
      const traceIndexes = causingStep.origins.map((event) => trace.indexOf(event));
      const causeIndexes = violation.occurrences.map(
        (occurrence) => firstIndex + findMomentIndex(occurrence, traceIndexes, trace),
      );
      const lastQuestionIndex = moments.findLastIndex(
        ({ step, question }) => question && step <= reportingStep.step.began.step,
      );
      for (const causeIndex of new Set(causeIndexes)) {
        const partialViolation: Violation = {
          ...violation,
          occurrences: violation.occurrences.filter((_, index) => causeIndexes[index] === causeIndex),
        };
        const index = Math.max(causeIndex, lastQuestionIndex);
        const pictureViolation = toPictureViolation(partialViolation, moments[index]?.step, run);
        const isDeferred = index > causeIndex;
        const earlier = isDeferred && {
          at: causeIndex + 1,
          evidence: formatEvidence(partialViolation, violation.step),
        };
        byMoment.set(index, [
          ...(byMoment.get(index) ?? []),
          earlier ? { ...pictureViolation, earlier } : pictureViolation,
        ]);
      }
    }
  }
  return moments.map((moment, index) => {
    const breaches = byMoment.get(index);
    return breaches ? { ...moment, breaches } : moment;
  });
}

/** Finds the index of a violation's moment within its step. `traceIndexes` holds each moment's position in the trace. */
function findMomentIndex(
  { at: causeIndex }: LocatedViolation,
  traceIndexes: readonly number[],
  trace: readonly TraceEvent[],
): number {
  const precedesItsOperation = earlyEventKinds.some((kind) => kind === trace[causeIndex]?.kind);
  const nextIndex = precedesItsOperation ? traceIndexes.findIndex((start) => start >= causeIndex) : -1;
  if (nextIndex >= 0) return nextIndex;
  const previousIndex = traceIndexes.findLastIndex((start) => start <= causeIndex);
  return Math.max(0, previousIndex);
}

function formatEvidence({ step, occurrences }: Violation, reportedAt: number | undefined): LocalText[] {
  const shownOccurrences = occurrences.slice(0, maxEvidenceItems);
  return sentences((format) => [
    ...shownOccurrences
      .map((violation) => describeFoundRow(violation.evidence, format) ?? describeViolation(violation, format))
      .map((text) => (step === reportedAt ? text : format.wording.step.ofStep(step, text))),
    occurrences.length > shownOccurrences.length &&
      format.wording.furtherItems(occurrences.length - shownOccurrences.length),
  ]);
}

function toPictureViolation(violation: Violation, reportedAt: number | undefined, run: Run): PictureViolation {
  const { invariant, step, occurrences } = violation;
  return {
    invariant,
    step,
    text: verdictText(invariant, 'violated', run),
    evidence: formatEvidence(violation, reportedAt),
    subjects: occurrences.flatMap(({ rows, records, calls }): ViolationSubject[] => [
      ...rows.map(({ database, table, values }) => ({ kind: 'row', database, table, row: values }) as const),
      ...records.map(({ topic, partition, offset }) => ({ kind: 'record', topic, partition, offset }) as const),
      ...calls.map((index) => ({ kind: 'call', index }) as const),
    ]),
  };
}
