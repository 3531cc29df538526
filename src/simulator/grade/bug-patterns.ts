// Identifies bug patterns in a history consumer. A pattern only explains a violation; the invariants decide the
// verdict.

import type { CheckedInvariant } from '../engine/run.js';
import type { EvidenceCode } from '../invariants/registry.js';
import type { TraceEvent } from '../trace/event.js';
import { type Delivery, extractDeliveries } from './deliveries.js';
import { type DeliveryBug, detectBug } from './detectors.js';

/** Bugs that can be detected only from a violated invariant, keyed by evidence code. */
const bugsByEvidence = {
  'row-differs': 'wrong-values',
  'row-without-event': 'wrong-values',
  'valid-rejected': 'rejects-valid',
  'contract-wrong-outcome': 'wrong-answer',
  'contract-no-clean-up': 'transaction-left-open',
  'record-unresolved': 'never-stored',
} as const satisfies Partial<Record<EvidenceCode, string>>;

/** The invariant used by the trials that allow no restart. */
const trialInvariant = 'valid-events-stored';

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
  const mistakes = new Map<BugPatternKind, BugPattern>();
  const latest = new Map<string, Delivery>();
  const deliveries = extractDeliveries(trace);
  for (const delivery of deliveries) {
    const kind = detectBug(delivery, latest.get(delivery.process));
    latest.set(delivery.process, delivery);
    if (kind && !mistakes.has(kind)) mistakes.set(kind, { kind, process: delivery.process, step: delivery.step });
  }
  // These are symptoms of most other bugs.
  for (const kind of ['nothing-stored', 'other-duplicate-test'] as const) if (mistakes.size > 1) mistakes.delete(kind);
  const found = [...mistakes.values()];
  const [shown] = bugsFromInvariants(invariants, deliveries);
  // An incorrect value is a separate bug, unless that value is the key or the record is invalid.
  const isSeparate = shown?.kind === 'wrong-values' && !found.some(({ kind }) => /key$|invalid|overwrites/.test(kind));
  return shown && (found.length === 0 || isSeparate) ? [shown, ...found] : found;
}

function bugsFromInvariants(invariants: readonly CheckedInvariant[], deliveries: readonly Delivery[]): BugPattern[] {
  const evidence = invariants.flatMap((invariant) =>
    invariant.verdict === 'violated' && !invariant.announced ? invariant.evidence : [],
  );
  const named = Object.entries(bugsByEvidence).flatMap(([code, kind]) => {
    const { step, args } = evidence.find((candidate) => candidate.code === code) ?? {};
    const process = args?.process ?? deliveries.findLast((delivery) => delivery.step <= (step ?? 0))?.process;
    return step === undefined || process === undefined ? [] : { kind, process, step };
  });
  const stuck = deliveries.findLast(({ outcome, isInvalid }) => outcome === 'unknown' && !isInvalid);
  const isStuck = stuck && invariants.some(({ name, verdict }) => name === trialInvariant && verdict === 'violated');
  return isStuck ? [...named, { kind: 'never-stored', process: stuck.process, step: stuck.step }] : named;
}
