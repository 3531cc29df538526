import type { TraceEvent } from '../../trace/event.ts';
import type { Evidence } from '../invariant.ts';
import type { EvidenceCode } from '../registry.ts';
import { locateByQueries } from './by-queries.ts';
import { locateByReplay } from './by-replay.ts';
import type { CheckedRun } from './checked-run.ts';
import { findSecondWriteFailure } from './second-write.ts';
import { findRecordSkip } from './skipped-record.ts';
import { type AffectedData, findAffectedData } from './subjects.ts';

/**
 * A piece of evidence, with the point at which it became permanent and the data it concerns. Used in reports, but not
 * in stored output.
 */
export interface LocatedViolation extends AffectedData {
  readonly invariant: string;
  readonly evidence: Evidence<EvidenceCode>;
  /**
   * The 1-based step; 0 if the initial state violates the invariant. It may differ from `evidence.step`, which is what
   * stored output uses.
   */
  readonly step: number;
  /** The index of the event in the trace. Rows, records and offsets precede the event of their operation. */
  readonly at: number;
}

const cache = new WeakMap<CheckedRun['invariants'], readonly LocatedViolation[]>();

/** Locates each piece of evidence of each violated invariant in the trace. The result is in trace order. */
export function locateViolations(run: CheckedRun): readonly LocatedViolation[] {
  const violations = cache.get(run.invariants) ?? computeLocations(run);
  cache.set(run.invariants, violations);
  return violations;
}

function computeLocations(run: CheckedRun): LocatedViolation[] {
  const { trace, branch } = run;
  const lastStepEndIndex = trace.findLastIndex(({ kind }) => kind === 'step-ended');
  const maxIndex = lastStepEndIndex < 0 ? trace.length - 1 : lastStepEndIndex;
  const located = run.invariants.flatMap(({ name, verdict, evidence: pieces }) => {
    if (verdict !== 'violated') return [];
    const custom = branch.customInvariants.find((invariant) => invariant.name === name);
    const indexes = custom ? locateByQueries(run, custom, pieces.length) : locateByReplay(run, name, pieces);
    return pieces.map((evidence, evidenceIndex) => {
      const index = Math.min(indexes[evidenceIndex] ?? lastStepEndIndex, maxIndex);
      const traceIndex = findRecordSkip(evidence, index, trace) ?? findSecondWriteFailure(evidence, index, trace);
      return { invariant: name, evidence, evidenceIndex, traceIndex };
    });
  });
  located.sort((one, other) => one.traceIndex - other.traceIndex);
  const affectedData = findAffectedData(located, run);
  return located.map(({ invariant, evidence, traceIndex }, index) => ({
    invariant,
    evidence,
    step: stepAt(trace, traceIndex),
    at: traceIndex,
    ...(affectedData[index] ?? { rows: [], records: [], calls: [] }),
  }));
}

function stepAt(trace: readonly TraceEvent[], traceIndex: number): number {
  const began = trace.findLast((event, index) => index <= traceIndex && event.kind === 'step-began');
  return began?.kind === 'step-began' ? began.step : 0;
}
