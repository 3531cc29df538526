// Identifies bug patterns in a history consumer. A pattern only explains a violation; the invariants decide the
// verdict.

import type { CheckedInvariant } from '../engine/run.js';
import type { EvidenceCode } from '../invariants/registry.js';
import type { TraceEvent } from '../trace/event.js';
import { type Delivery, deliveriesOf } from './deliveries.js';
import { type DeliveryMistake, mistakeIn } from './detectors.js';

/** Bugs that can be detected only from a violated invariant, keyed by evidence code. */
const byEvidence = {
  'row-differs': 'wrong-values',
  'row-without-event': 'wrong-values',
  'valid-rejected': 'rejects-valid',
  'contract-wrong-outcome': 'wrong-answer',
  'contract-no-clean-up': 'transaction-left-open',
  'record-unresolved': 'never-stored',
} as const satisfies Partial<Record<EvidenceCode, string>>;

/** The invariant used by the trials that allow no restart. */
const storedInTrial = 'valid-events-stored';

export type MistakeKind = DeliveryMistake | (typeof byEvidence)[keyof typeof byEvidence];

export interface Mistake {
  readonly kind: MistakeKind;
  readonly process: string;
  /** The step at which the bug first appears. */
  readonly step: number;
}

interface JudgedRun {
  readonly trace: readonly TraceEvent[];
  readonly invariants?: readonly CheckedInvariant[];
}

/** Returns the first occurrence of each kind of bug, in delivery order. */
export function mistakesOf({ trace, invariants = [] }: JudgedRun): Mistake[] {
  const mistakes = new Map<MistakeKind, Mistake>();
  const latest = new Map<string, Delivery>();
  const deliveries = deliveriesOf(trace);
  for (const delivery of deliveries) {
    const kind = mistakeIn(delivery, latest.get(delivery.process));
    latest.set(delivery.process, delivery);
    if (kind && !mistakes.has(kind)) mistakes.set(kind, { kind, process: delivery.process, step: delivery.step });
  }
  // These are symptoms of most other bugs.
  for (const kind of ['nothing-stored', 'other-duplicate-test'] as const) if (mistakes.size > 1) mistakes.delete(kind);
  const found = [...mistakes.values()];
  const [shown] = shownByInvariants(invariants, deliveries);
  // An incorrect value is a separate bug, unless that value is the key or the record is invalid.
  const isApart = shown?.kind === 'wrong-values' && !found.some(({ kind }) => /key$|invalid|overwrites/.test(kind));
  return shown && (found.length === 0 || isApart) ? [shown, ...found] : found;
}

function shownByInvariants(invariants: readonly CheckedInvariant[], deliveries: readonly Delivery[]): Mistake[] {
  const evidence = invariants.flatMap((each) => (each.verdict === 'violated' && !each.announced ? each.evidence : []));
  const named = Object.entries(byEvidence).flatMap(([code, kind]) => {
    const { step, args } = evidence.find((each) => each.code === code) ?? {};
    const process = args?.process ?? deliveries.findLast((each) => each.step <= (step ?? 0))?.process;
    return step === undefined || process === undefined ? [] : { kind, process, step };
  });
  const stuck = deliveries.findLast(({ outcome, isInvalid }) => outcome === 'unknown' && !isInvalid);
  const isStuck = stuck && invariants.some(({ name, verdict }) => name === storedInTrial && verdict === 'violated');
  return isStuck ? [...named, { kind: 'never-stored', process: stuck.process, step: stuck.step }] : named;
}
