import type { OperationDone, TraceEvent } from '../../trace/event.ts';
import type { Evidence } from '../invariant.ts';
import { type EvidenceCode, hasEvidenceTrait } from '../registry.ts';

/**
 * Finds where a dual write fails, given its first write at `index`. Returns the index of the failure event, or `index`
 * itself if the client failed earlier or simply moved on to other work.
 */
export function findSecondWriteFailure(
  { code, args }: Evidence<EvidenceCode>,
  index: number,
  trace: readonly TraceEvent[],
): number {
  if (!hasEvidenceTrait(code, 'partial-write')) return index;
  const writeIndex = trace.findIndex(
    ({ kind }, eventIndex) => eventIndex >= index && (kind === 'operation' || kind === 'step-began'),
  );
  const write = trace[writeIndex];
  if (write?.kind !== 'operation') return index;
  // Without a committed offset, only the consumer that just fetched the record can still process it.
  if (code === 'lost-behind-reset' && write.name !== 'fetch') return index;
  if (code === 'event-without-fact' && isRelay(write.actor, trace)) return index;
  const isOtherWork = (event: TraceEvent) => {
    if (event.kind !== 'operation' || event.actor !== write.actor) return false;
    if (event.unit !== write.unit || event.name === 'fetch') return true;
    return event.name === 'produce' && args.event !== undefined && event.subject !== args.event;
  };
  const previousWorkIndex = trace.findLastIndex((event, eventIndex) => eventIndex <= writeIndex && isOtherWork(event));
  const eventsBeforeWrite = trace.slice(previousWorkIndex + 1, writeIndex);
  if (eventsBeforeWrite.some((event) => isFailureOf(write, event))) return index;
  const endIndex = trace.findIndex(
    (event, eventIndex) => eventIndex > writeIndex && (isOtherWork(event) || isFailureOf(write, event)),
  );
  const endEvent = trace[endIndex];
  return endEvent && !isOtherWork(endEvent) ? endIndex : index;
}

/** Whether the participant is a relay. A relay publishes existing rows, so it has no row left to write. */
function isRelay(actor: string, [firstEvent]: readonly TraceEvent[]): boolean {
  return (
    firstEvent?.kind === 'world-began' &&
    firstEvent.processes.some(({ name, program }) => name === actor && program === 'relay')
  );
}

function isFailureOf({ actor }: OperationDone, event: TraceEvent): boolean {
  if (event.kind === 'process') return event.name === actor && event.state !== 'started';
  if (event.kind === 'concluded') return event.process === actor;
  if (event.kind === 'session-ended') return event.actor === actor;
  if (event.kind !== 'operation' || event.actor !== actor) return false;
  return event.name === 'rollback' || event.server === 'nothing' || event.server === 'refused';
}
