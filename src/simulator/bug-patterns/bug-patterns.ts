// Identifies bug patterns in a history consumer. A pattern only explains a violation; the invariants decide the
// verdict.

import type { CheckedInvariant } from '../engine/run.ts';
import type { EvidenceCode } from '../invariants/registry.ts';
import type { TraceEvent } from '../trace/event.ts';
import { type Delivery, extractDeliveries } from './deliveries.ts';
import { type DeliveryBug, detectBug } from './detectors.ts';

/** Bugs that can be detected only from a violated invariant, keyed by evidence code. */
const bugsByEvidence = {
  'row-differs': 'wrong-values',
  'row-without-event': 'wrong-values',
  'valid-rejected': 'rejects-valid',
  'contract-wrong-outcome': 'wrong-answer',
  'contract-no-clean-up': 'transaction-left-open',
  'record-unresolved': 'never-stored',
} as const satisfies Partial<Record<EvidenceCode, string>>;

/** The invariant used by the test cases that allow no restart. */
const testCaseInvariant = 'valid-events-stored';

/** Bugs that store incorrect values as a side effect, so `wrong-values` is not reported beside them. */
const causesOfWrongValues: readonly BugPatternKind[] = [
  'offset-as-key',
  'ticket-as-key',
  'other-key',
  'exits-on-invalid',
  'accepts-invalid',
  'overwrites-duplicate',
];

export type BugPatternKind = DeliveryBug | (typeof bugsByEvidence)[keyof typeof bugsByEvidence];

export interface BugPattern {
  readonly kind: BugPatternKind;
  readonly process: string;
  /** The step at which the bug first appears. */
  readonly step: number;
}

interface CheckedRun {
  readonly trace: readonly TraceEvent[];
  readonly invariants?: readonly CheckedInvariant[];
}

/** Returns the first occurrence of each kind of bug, in delivery order. */
export function findBugPatterns({ trace, invariants = [] }: CheckedRun): BugPattern[] {
  const bugsByKind = new Map<BugPatternKind, BugPattern>();
  const previousDeliveries = new Map<string, Delivery>();
  const deliveries = extractDeliveries(trace);
  for (const delivery of deliveries) {
    const kind = detectBug(delivery, previousDeliveries.get(delivery.process));
    previousDeliveries.set(delivery.process, delivery);
    if (kind && !bugsByKind.has(kind)) bugsByKind.set(kind, { kind, process: delivery.process, step: delivery.step });
  }
  // These are symptoms of most other bugs.
  for (const kind of ['nothing-stored', 'other-duplicate-test'] as const)
    if (bugsByKind.size > 1) bugsByKind.delete(kind);
  const fromDeliveries = [...bugsByKind.values()];
  const [fromInvariants] = bugsFromInvariants(invariants, deliveries);
  if (!fromInvariants) return fromDeliveries;
  const isIndependentBug =
    fromInvariants.kind === 'wrong-values' && !fromDeliveries.some(({ kind }) => causesOfWrongValues.includes(kind));
  return fromDeliveries.length === 0 || isIndependentBug ? [fromInvariants, ...fromDeliveries] : fromDeliveries;
}

function bugsFromInvariants(invariants: readonly CheckedInvariant[], deliveries: readonly Delivery[]): BugPattern[] {
  const evidence = invariants.flatMap((invariant) =>
    invariant.verdict === 'violated' && !invariant.expectsViolation ? invariant.evidence : [],
  );
  const patterns = Object.entries(bugsByEvidence).flatMap(([code, kind]) => {
    const piece = evidence.find((candidate) => candidate.code === code);
    if (!piece) return [];
    const { step, args } = piece;
    const process = args.process ?? deliveries.findLast((delivery) => delivery.step <= step)?.process;
    return process === undefined ? [] : { kind, process, step };
  });
  const stuckDelivery = deliveries.findLast(({ outcome, isInvalid }) => outcome === 'unknown' && !isInvalid);
  const isStuck =
    stuckDelivery && invariants.some(({ name, verdict }) => name === testCaseInvariant && verdict === 'violated');
  return isStuck
    ? [...patterns, { kind: 'never-stored', process: stuckDelivery.process, step: stuckDelivery.step }]
    : patterns;
}
