import type { LocalText } from '../../../common/model/text.js';
import type { Run } from '../../../simulator/engine/run.js';
import type { Breach } from '../../../simulator/invariants/breaches/breaches.js';
import type { TraceEvent } from '../../../simulator/trace/event.js';
import type { BreachSubject, Moment, PictureBreach } from '../../picture/picture.js';
import type { NarratedStep } from '../narration/narrator.js';
import { breachText, type Violation } from '../narration/violation.js';
import { sentences } from './local-text.js';
import { verdictText } from './verdict-text.js';

const shownPieces = 2;

/** Event kinds that precede the operation that causes them in the trace. */
const early: readonly TraceEvent['kind'][] = [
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
export function withBreaches(steps: readonly DrawnStep[], run: Run): Moment[] {
  const { trace } = run;
  const moments = steps.flatMap((each) => each.moments);
  const firstOf = (drawn: DrawnStep) => moments.findIndex(({ step }) => step === drawn.step.began.step);
  const byMoment = new Map<number, PictureBreach[]>();
  for (const told of steps) {
    for (const violation of told.step.violations) {
      const cause = steps.find(({ step }) => step.began.step === violation.step) ?? told;
      const [first, starts] = [firstOf(cause), cause.origins.map((event) => trace.indexOf(event))];
      const causes = violation.breaches.map((breach) => first + momentOf(breach, starts, trace));
      const asked = moments.findLastIndex(({ step, question }) => question && step <= told.step.began.step);
      for (const at of new Set(causes)) {
        const pieces = { ...violation, breaches: violation.breaches.filter((_, index) => causes[index] === at) };
        const index = Math.max(at, asked);
        const breach = breachOf(pieces, moments[index]?.step, run);
        const earlier = index > at && { at: at + 1, evidence: evidenceOf(pieces, violation.step) };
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
function momentOf({ at }: Breach, starts: readonly number[], trace: readonly TraceEvent[]): number {
  const next = early.some((kind) => kind === trace[at]?.kind) ? starts.findIndex((start) => start >= at) : -1;
  return Math.max(0, next >= 0 ? next : starts.findLastIndex((start) => start <= at));
}

function evidenceOf({ step, breaches }: Violation, toldAt: number | undefined): LocalText[] {
  const shown = breaches.slice(0, shownPieces);
  return sentences((format) => [
    ...shown
      .map((each) => breachText(each, format))
      .map((text) => (step === toldAt ? text : format.wording.step.ofStep(step, text))),
    breaches.length > shown.length && format.wording.furtherItems(breaches.length - shown.length),
  ]);
}

function breachOf(violation: Violation, toldAt: number | undefined, run: Run): PictureBreach {
  const { invariant, step, breaches } = violation;
  return {
    invariant,
    step,
    text: verdictText(invariant, 'violated', run),
    evidence: evidenceOf(violation, toldAt),
    subjects: breaches.flatMap(({ rows, records, calls }): BreachSubject[] => [
      ...rows.map(({ database, table, values }) => ({ kind: 'row', database, table, row: values }) as const),
      ...records.map(({ topic, partition, offset }) => ({ kind: 'record', topic, partition, offset }) as const),
      ...calls.map((index) => ({ kind: 'call', index }) as const),
    ]),
  };
}
