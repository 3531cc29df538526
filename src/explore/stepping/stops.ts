import { countAtSite, type OperationSite } from '../../common/model/operation-site.ts';
import type { OperationOccurrence } from '../../simulator/scenario/generate/schedule.ts';
import type { OperationDone, TraceEvent } from '../../simulator/trace/event.ts';
import { isRequest } from '../../simulator/trace/steps.ts';

/** A point at which the user can pause a run: before a step, or before an operation within a `run` step. */
export interface Stop {
  /** The number of trace events before this stop. */
  readonly at: number;
  /** The index of the step in its branch. */
  readonly step: number;
  /** The participant that acts next, if any. */
  readonly actor: string | null;
  /** The step's next operation, if any. */
  readonly next: OperationOccurrence | null;
  /** The operations that the step has already sent. */
  readonly sentOperations: readonly OperationSite[];
  /** The line of inline code that sends `next`. */
  readonly nextLine: number | undefined;
  /** Whether the step resumes a unit of work that an earlier step paused. */
  readonly resumesUnit: boolean;
}

/** Every stop of a run, in order. */
export function findStops(trace: readonly TraceEvent[]): Stop[] {
  const stops: Stop[] = [];
  for (const [index, began] of trace.entries()) {
    if (began.kind !== 'step-began' || began.line === null) continue;
    const { actor, action, step } = began;
    const end = trace.findIndex((event, eventIndex) => eventIndex > index && event.kind === 'step-ended');
    const sentRequests = trace
      .slice(index, end < 0 ? trace.length : end)
      .flatMap((event, offset) =>
        isSentBy(event, actor) ? [{ site: toSite(event), unit: event.unit, at: index + offset }] : [],
      );
    const sites = sentRequests.map(({ site }) => site);
    const resumesUnit = trace
      .slice(0, index)
      .some((event) => isSentBy(event, actor) && event.unit === sentRequests[0]?.unit);
    const addStop = (sentCount: number, at: number) => {
      const { operation, codeLine: nextLine } = sites[sentCount] ?? {};
      const sentOperations = sites.slice(0, sentCount);
      const next = operation && {
        operation,
        occurrence: countAtSite({ operation }, sentOperations) + 1,
      };
      stops.push({ at, step: step - 1, actor, next: next ?? null, nextLine, sentOperations, resumesUnit });
    };
    addStop(0, index);
    if (action !== 'run') continue;
    // There is a stop right after each operation except the last.
    for (const [sentIndex, { at }] of sentRequests.slice(0, -1).entries()) addStop(sentIndex + 1, at + 1);
  }
  return stops;
}

export function toSite({ name, codeLine }: OperationDone): OperationSite {
  return { operation: name, codeLine };
}

function isSentBy(event: TraceEvent, actor: string | null): event is OperationDone {
  return event.kind === 'operation' && event.actor === actor && !event.arrived && isRequest(event);
}
