import type { StepBegan, TraceEvent } from '../trace/event.js';

/** A step with everything that happened in it. */
export interface StepEvents {
  readonly began: StepBegan;
  readonly events: readonly TraceEvent[];
}

/** The steps of a trace; what comes before the first and after the last belongs to none. */
export function stepsOf(trace: readonly TraceEvent[]): StepEvents[] {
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

/** The events of one kind. */
export function eventsOf<K extends TraceEvent['kind']>(
  events: readonly TraceEvent[],
  kind: K,
): (TraceEvent & { readonly kind: K })[] {
  return events.filter((event): event is TraceEvent & { readonly kind: K } => event.kind === kind);
}

/** Gathers the events of a run that is still going on into steps. */
export class StepCollector {
  #open: { readonly began: StepBegan; readonly events: TraceEvent[] } | null = null;

  /** The step that has begun and not ended. */
  get open(): StepEvents | null {
    return this.#open;
  }

  /** Returns a step with its last event, and null before. */
  see(event: TraceEvent): StepEvents | null {
    if (event.kind === 'step-began') this.#open = { began: event, events: [] };
    else this.#open?.events.push(event);
    if (event.kind !== 'step-ended') return null;
    const step = this.#open;
    this.#open = null;
    return step;
  }
}
