import type { TraceEvent } from '../../trace/event.js';
import type { Evidence } from '../invariant.js';
import { type EvidenceCode, InvariantMonitor } from '../registry.js';
import type { CheckedRun } from './checked-run.js';

type EvidenceItem = Evidence<EvidenceCode>;

/**
 * The work budget for one pass. A verdict's cost is proportional to the trace length, so a trace shorter than the
 * square root of this is checked after every event.
 */
const workPerPass = 400_000;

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
  if (name === 'drained') return pieces.map(() => trace.length - 1);
  const builtIn = branch.invariants.filter((invariant) => invariant === name);
  const data = branch.dataInvariants.filter((invariant) => invariant.name === name);
  if (builtIn.length + data.length === 0) return pieces.map((piece) => causeInStep(piece, trace));
  const intervals = pieces.map((piece): Interval => ({ piece, after: -1, upTo: trace.length - 1 }));
  for (let open = intervals; open.length > 0; open = open.filter(({ after, upTo }) => upTo - after > 1))
    narrowIntervals(open, new InvariantMonitor(builtIn, [], data), trace);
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
  const writtenAt = causeInStep(piece, trace);
  const write = trace[writtenAt];
  const newest = piece.args.newest?.split(', ').map((pair) => pair.slice(pair.indexOf('=') + 1)) ?? [];
  const replacesNewest =
    write?.kind === 'rows-committed' &&
    write.changes.some(({ before }) => before && newest.every((value) => before.includes(value)));
  return replacesNewest ? writtenAt : Math.max(writtenAt, detectedAt);
}

function narrowIntervals(
  intervals: readonly Interval[],
  monitor: InvariantMonitor,
  trace: readonly TraceEvent[],
): void {
  const samples = Math.max(8, Math.floor(workPerPass / trace.length));
  const passes = intervals.map((interval) => {
    const { after, upTo } = interval;
    return { interval, from: after, to: upTo, stride: Math.ceil((upTo - after) / samples) };
  });
  // The data invariants check only a finished run.
  monitor.observe({ kind: 'run-ended', unfinished: [], blocked: [] });
  for (const [index, event] of trace.entries()) {
    monitor.observe(event);
    const due = passes.filter(({ from, to, stride }) => index > from && index < to && (index - from) % stride === 0);
    if (due.length === 0) continue;
    const found = new Set(monitor.verdicts().flatMap(({ evidence }) => evidence.map(violationKey)));
    for (const { interval, to } of due) {
      if (!found.has(violationKey(interval.piece))) Object.assign(interval, { after: index, upTo: to });
      else interval.upTo = Math.min(interval.upTo, index);
    }
  }
}

/** Returns a key that is stable while a violation persists. Counts, offsets and even the cause of a loss may change. */
function violationKey({ code, step, args }: EvidenceItem): string {
  if (code.startsWith('lost-') || code === 'never-published')
    return JSON.stringify([args.group, args.event === '-' ? args.record : args.event]);
  if (code === 'rows-of-one-event' || code === 'marker-without-row' || code === 'row-without-marker')
    return JSON.stringify([code, args.table, args.event]);
  const subject = args.fact ?? (args.copy === undefined && args.counter === undefined ? undefined : args.key);
  return JSON.stringify(subject === undefined ? [code, step, args] : [code, subject]);
}

/** Finds the last commit in the evidence's step, or the step's last outcome if the evidence concerns an outcome. */
function causeInStep({ step, args }: EvidenceItem, trace: readonly TraceEvent[]): number {
  if (step === 0) return 0;
  const began = trace.findIndex((event) => event.kind === 'step-began' && event.step === step);
  const ended = trace.findIndex((event) => event.kind === 'step-ended' && event.step === step);
  const cause = args.process === undefined ? 'rows-committed' : 'concluded';
  const index = trace.findLastIndex(({ kind }, at) => at < ended && kind === cause);
  return Math.max(index, began);
}
