import { IMPLICIT_COMMIT } from '../../common/model/names.ts';
import type { OperationDone, StepBegan, TraceEvent } from './event.ts';
import { isFromBatch } from './fetched-records.ts';

/** A step with everything that happened in it. */
export interface StepEvents {
  readonly began: StepBegan;
  readonly events: readonly TraceEvent[];
}

/** Groups a trace by step. Omits the events before the first step and after the last. */
export function groupBySteps(trace: readonly TraceEvent[]): StepEvents[] {
  const steps: { began: StepBegan; events: TraceEvent[] }[] = [];
  let current: TraceEvent[] | null = null;
  for (const event of trace) {
    if (event.kind === 'step-began') {
      current = [];
      steps.push({ began: event, events: current });
    } else {
      current?.push(event);
      if (event.kind === 'step-ended') current = null;
    }
  }
  return steps;
}

export function eventsOf<K extends TraceEvent['kind']>(
  events: readonly TraceEvent[],
  kind: K,
): (TraceEvent & { readonly kind: K })[] {
  return events.filter((event): event is TraceEvent & { readonly kind: K } => event.kind === kind);
}

/** Whether a request has left the client, so that a fault could have hit it. */
export function isRequest(operation: OperationDone): boolean {
  const { name, client, server, result } = operation;
  const endsEmptyTransaction = result?.kind === 'transaction' && server === 'nothing';
  return client !== 'not-sent' && !endsEmptyTransaction && !isFromBatch(operation) && name !== IMPLICIT_COMMIT;
}

/** The operations that the step itself sent. */
export function operationsSentByStep({ began, events }: StepEvents): OperationDone[] {
  return eventsOf(events, 'operation').filter(({ actor, arrived }) => actor === began.actor && !arrived);
}
