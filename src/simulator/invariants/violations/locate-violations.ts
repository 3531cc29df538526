import type { TraceEvent } from '../../trace/event.js';
import type { Evidence } from '../invariant.js';
import type { EvidenceCode } from '../registry.js';
import { locateByQueries } from './by-queries.js';
import { locateByReplay } from './by-replay.js';
import type { CheckedRun } from './checked-run.js';
import { findSecondWriteFailure } from './second-write.js';
import { type AffectedData, findAffectedData } from './subjects.js';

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
  const end = trace.findLastIndex(({ kind }) => kind === 'step-ended');
  const dated = run.invariants.flatMap(({ name, verdict, evidence: all }) => {
    if (verdict !== 'violated') return [];
    const custom = branch.customInvariants.find((invariant) => invariant.name === name);
    const indexes = custom ? locateByQueries(run, custom, all.length) : locateByReplay(run, name, all);
    return all.map((evidence, number) => {
      const index = Math.min(indexes[number] ?? end, end < 0 ? trace.length - 1 : end);
      return { invariant: name, evidence, number, at: findSecondWriteFailure(evidence, index, trace) };
    });
  });
  dated.sort((one, other) => one.at - other.at);
  const subjects = findAffectedData(dated, run);
  return dated.map(({ invariant, evidence, at }, index) => ({
    invariant,
    evidence,
    step: stepAt(trace, at),
    at,
    ...(subjects[index] ?? { rows: [], records: [], calls: [] }),
  }));
}

function stepAt(trace: readonly TraceEvent[], at: number): number {
  const began = trace.findLast((event, index) => index <= at && event.kind === 'step-began');
  return began?.kind === 'step-began' ? began.step : 0;
}
