import type { TraceEvent } from '../../trace/event.ts';
import type { Evidence } from '../invariant.ts';
import { type EvidenceCode, InvariantMonitor, invariantTraits } from '../registry.ts';
import type { CheckedRun } from './checked-run.ts';

type EvidenceItem = Evidence<EvidenceCode>;

/**
 * The work budget for one pass. A verdict's cost is proportional to the trace length, so a trace shorter than the
 * square root of this is checked after every event.
 */
const workPerPass = 400_000;
const minSamplesPerPass = 8;

/** A search interval: the violation first appears at a trace index in (after, upTo]. */
interface Interval {
  readonly piece: EvidenceItem;
  after: number;
  upTo: number;
}

/**
 * For each piece of evidence, returns the index of the event from which the invariant reports it continuously, checking
 * each trace prefix as if it were a complete run. A long trace is sampled, and each pass narrows the intervals.
 */
export function locateByReplay({ trace, branch }: CheckedRun, name: string, pieces: readonly EvidenceItem[]): number[] {
  // Remaining work is a violation only after the drain.
  if (invariantTraits(name)?.isCheckedAfterDrain) return pieces.map(() => trace.length - 1);
  const builtIn = branch.invariants.filter((invariant) => invariant === name);
  const data = branch.dataInvariants.filter((invariant) => invariant.name === name);
  if (builtIn.length + data.length === 0) return pieces.map((piece) => findCauseInStep(piece, trace));
  const intervals = pieces.map((piece): Interval => ({ piece, after: -1, upTo: trace.length - 1 }));
  const noCustomInvariants: never[] = [];
  let unresolved = intervals;
  while (unresolved.length > 0) {
    narrowIntervals(unresolved, new InvariantMonitor(builtIn, noCustomInvariants, data), trace);
    unresolved = unresolved.filter(({ after, upTo }) => upTo - after > 1);
  }
  return intervals.map(({ piece, upTo }) =>
    piece.code === 'copy-differs' ? locateStaleCopy(piece, upTo, trace) : upTo,
  );
}

/**
 * Finds when a copy became stale. A copy lags after every write to its source, so it is incorrect only after the last
 * write to either. A write that overwrites the newest values is incorrect immediately, even while offsets are
 * uncommitted.
 */
function locateStaleCopy(piece: EvidenceItem, detectedAt: number, trace: readonly TraceEvent[]): number {
  const writtenAt = findCauseInStep(piece, trace);
  const write = trace[writtenAt];
  // `args.newest` looks like `status=paid, total=900`.
  const newestValues = piece.args.newest?.split(', ').map((pair) => pair.slice(pair.indexOf('=') + 1)) ?? [];
  const replacesNewest =
    write?.kind === 'rows-committed' &&
    write.changes.some(({ before }) => before && newestValues.every((value) => before.includes(value)));
  return replacesNewest ? writtenAt : Math.max(writtenAt, detectedAt);
}

function narrowIntervals(
  intervals: readonly Interval[],
  monitor: InvariantMonitor,
  trace: readonly TraceEvent[],
): void {
  const samples = Math.max(minSamplesPerPass, Math.floor(workPerPass / trace.length));
  const searches = intervals.map((interval) => {
    const { after, upTo } = interval;
    return { interval, from: after, to: upTo, stride: Math.ceil((upTo - after) / samples) };
  });
  // The data invariants check only a finished run.
  monitor.observe({ kind: 'run-ended', unfinished: [], blocked: [] });
  for (const [index, event] of trace.entries()) {
    monitor.observe(event);
    const dueSearches = searches.filter(
      ({ from, to, stride }) => index > from && index < to && (index - from) % stride === 0,
    );
    if (dueSearches.length === 0) continue;
    const reportedKeys = new Set(monitor.verdicts().flatMap(({ evidence }) => evidence.map(violationKey)));
    for (const { interval, to } of dueSearches) {
      if (reportedKeys.has(violationKey(interval.piece))) {
        interval.upTo = Math.min(interval.upTo, index);
      } else {
        // An earlier report did not last, so the search continues after this event.
        interval.after = index;
        interval.upTo = to;
      }
    }
  }
}

/** Returns a key that is stable while a violation persists. Counts, offsets and even the cause of a loss may change. */
function violationKey({ code, step, args }: EvidenceItem): string {
  if (code.startsWith('lost-') || code === 'never-published')
    return JSON.stringify([args.group, args.event === '-' ? args.record : args.event]);
  if (code === 'rows-of-one-event' || code === 'marker-without-row' || code === 'row-without-marker')
    return JSON.stringify([code, args.table, args.event]);
  if (args.fact !== undefined) return JSON.stringify([code, args.fact]);
  const isCopyOrCounter = args.copy !== undefined || args.counter !== undefined;
  if (isCopyOrCounter && args.key !== undefined) return JSON.stringify([code, args.key]);
  return JSON.stringify([code, step, args]);
}

/** Finds the last commit in the evidence's step, or the step's last outcome if the evidence concerns an outcome. */
function findCauseInStep({ step, args }: EvidenceItem, trace: readonly TraceEvent[]): number {
  if (step === 0) return 0;
  const stepStartIndex = trace.findIndex((event) => event.kind === 'step-began' && event.step === step);
  const stepEndIndex = trace.findIndex((event) => event.kind === 'step-ended' && event.step === step);
  const cause = args.process === undefined ? 'rows-committed' : 'concluded';
  const index = trace.findLastIndex(({ kind }, eventIndex) => eventIndex < stepEndIndex && kind === cause);
  return Math.max(index, stepStartIndex);
}
