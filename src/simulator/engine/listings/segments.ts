import { IMPLICIT_COMMIT, type Operation } from '../../../common/model/names.ts';
import type { OperationDone, ProcessChanged, RecordRef, TraceEvent } from '../../trace/event.ts';
import { fetchedRecords } from '../../trace/fetched-records.ts';
import { eventsOf } from '../../trace/steps.ts';

/** A process's unit of work, or an actor's operations from one fetch or restart to the next. */
export interface Segment {
  readonly actor: string;
  /** The last event of each operation, which has its final result. */
  readonly operations: OperationDone[];
  /** The crash or the stop that ended it. */
  end: ProcessChanged | null;
  /** Whether its participant went on to other work. */
  isFinished: boolean;
}

export function splitIntoSegments(trace: readonly TraceEvent[]): Segment[] {
  const finalEvents = new Map(eventsOf(trace, 'operation').map((event) => [event.id, event]));
  const segments: Segment[] = [];
  const openSegments = new Map<string, Segment>();
  for (const event of trace) {
    if (event.kind === 'process') {
      const open = openSegments.get(event.name);
      if (open) open.end = event;
      openSegments.delete(event.name);
    }
    if (event.kind !== 'operation' || event.arrived) continue;
    const { actor, unit, name, id } = event;
    let segment = openSegments.get(actor);
    if (segment?.operations[0]?.unit !== unit || (unit === 0 && name === 'fetch')) {
      if (segment) segment.isFinished = true;
      segment = { actor, operations: [], end: null, isFinished: false };
      segments.push(segment);
      openSegments.set(actor, segment);
    }
    segment.operations.push(finalEvents.get(id) ?? event);
  }
  return segments;
}

const uncountedOperations: readonly Operation[] = ['fetch', 'join', 'leave', IMPLICIT_COMMIT];

/** The operations that a line of code must account for. */
export function listCountedOperations({ operations }: Segment): OperationDone[] {
  return operations.filter(({ name }) => !uncountedOperations.includes(name));
}

export function listReceivedRecords({ operations }: Segment): RecordRef[] {
  return operations.flatMap((operation) => (operation.client === 'ok' ? fetchedRecords(operation) : []));
}
