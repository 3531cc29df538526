import type { TraceEvent } from '../../trace/event.js';
import type { Evidence } from '../invariant.js';
import type { EvidenceCode } from '../registry.js';
import { dateByQueries } from './by-queries.js';
import { dateByReplay } from './by-replay.js';
import type { JudgedRun } from './judged-run.js';
import { lastChanceOf } from './last-chance.js';
import { type Subjects, subjectsOf } from './subjects.js';

/**
 * A piece of evidence, with the point at which it became permanent and the data it concerns. Used in reports, but not
 * in stored output.
 */
export interface Breach extends Subjects {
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

const known = new WeakMap<JudgedRun['invariants'], readonly Breach[]>();

/** Locates each piece of evidence of each violated invariant in the trace. The result is in trace order. */
export function breachesOf(run: JudgedRun): readonly Breach[] {
  const breaches = known.get(run.invariants) ?? findBreaches(run);
  known.set(run.invariants, breaches);
  return breaches;
}

function findBreaches(run: JudgedRun): Breach[] {
  const { trace, branch } = run;
  const end = trace.findLastIndex(({ kind }) => kind === 'step-ended');
  const dated = run.invariants.flatMap(({ name, verdict, evidence: all }) => {
    if (verdict !== 'violated') return [];
    const custom = branch.customInvariants.find((each) => each.name === name);
    const indexes = custom ? dateByQueries(run, custom, all.length) : dateByReplay(run, name, all);
    return all.map((evidence, number) => {
      const index = Math.min(indexes[number] ?? end, end < 0 ? trace.length - 1 : end);
      return { invariant: name, evidence, number, at: lastChanceOf(evidence, index, trace) };
    });
  });
  dated.sort((one, other) => one.at - other.at);
  const subjects = subjectsOf(dated, run);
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
