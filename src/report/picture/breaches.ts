import type { Breach } from '../../invariants/breaches/breaches.js';
import type { BreachSubject, Moment, PictureBreach } from '../../picture/picture.js';
import type { TraceEvent } from '../../trace/event.js';
import type { NarratedStep } from '../narration/narrator.js';
import { breachText, type Violation } from '../narration/violation.js';
import { violatedText } from './end.js';
import { sentences } from './local-text.js';

const shownPieces = 2;

/** The trace has these before the operation that causes them. */
const early: readonly TraceEvent['kind'][] = [
  'rows-committed',
  'record-appended',
  'marker-appended',
  'offset-committed',
  'effect-done',
];

/** Puts each violation that the step tells on the moment that causes it. `origins` has the event that began each moment. */
export function withBreaches(
  moments: readonly Moment[],
  origins: readonly TraceEvent[],
  { began, violations }: NarratedStep,
  trace: readonly TraceEvent[],
): readonly Moment[] {
  if (violations.length === 0) return moments;
  const starts = origins.map((event) => trace.indexOf(event));
  const asked = moments.findIndex(({ question }) => question);
  const momentOf = ({ at, step }: Breach) => {
    if (step !== began.step) return moments.length - 1;
    const next = early.some((kind) => kind === trace[at]?.kind) ? starts.findIndex((start) => start >= at) : -1;
    // Before the step's question, it would give the answer away.
    return Math.max(0, asked, next >= 0 ? next : starts.findLastIndex((start) => start <= at));
  };
  return moments.map((moment, index) => {
    const breaches = violations.flatMap((violation) => {
      const pieces = violation.breaches.filter((each) => momentOf(each) === index);
      return pieces.length > 0 ? breachOf({ ...violation, breaches: pieces }, began.step) : [];
    });
    return breaches.length > 0 ? { ...moment, breaches } : moment;
  });
}

function breachOf({ invariant, step, breaches }: Violation, toldAt: number): PictureBreach {
  const shown = breaches.slice(0, shownPieces);
  return {
    invariant,
    step,
    text: violatedText(invariant),
    evidence: sentences((format) => [
      ...shown
        .map((each) => breachText(each, format))
        .map((text) => (step === toldAt ? text : format.wording.step.ofStep(step, text))),
      breaches.length > shown.length && format.wording.furtherItems(breaches.length - shown.length),
    ]),
    subjects: breaches.flatMap(({ rows, records, calls }): BreachSubject[] => [
      ...rows.map(({ database, table, values }) => ({ kind: 'row', database, table, row: values }) as const),
      ...records.map(({ topic, partition, offset }) => ({ kind: 'record', topic, partition, offset }) as const),
      ...calls.map((index) => ({ kind: 'call', index }) as const),
    ]),
  };
}
