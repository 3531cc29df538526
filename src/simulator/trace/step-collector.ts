import type { StepBegan, TraceEvent } from './event.ts';
import type { StepEvents } from './steps.ts';

/** Groups a stream of trace events into steps. */
export class StepCollector {
  #current: { readonly began: StepBegan; readonly events: TraceEvent[] } | null = null;

  /** The step in progress. */
  get current(): StepEvents | null {
    return this.#current;
  }

  /** Returns the complete step if `event` ends it, otherwise null. */
  add(event: TraceEvent): StepEvents | null {
    if (event.kind === 'step-began') this.#current = { began: event, events: [] };
    else this.#current?.events.push(event);
    if (event.kind !== 'step-ended') return null;
    const step = this.#current;
    this.#current = null;
    return step;
  }
}
