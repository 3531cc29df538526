import type { StepBegan, TraceEvent } from '../trace/event.js';
import type { StepEvents } from '../trace/steps.js';

/** Groups a stream of trace events into steps. */
export class StepCollector {
  #open: { readonly began: StepBegan; readonly events: TraceEvent[] } | null = null;

  /** The step in progress. */
  get open(): StepEvents | null {
    return this.#open;
  }

  /** Returns the complete step if `event` ends it, otherwise null. */
  see(event: TraceEvent): StepEvents | null {
    if (event.kind === 'step-began') this.#open = { began: event, events: [] };
    else this.#open?.events.push(event);
    if (event.kind !== 'step-ended') return null;
    const step = this.#open;
    this.#open = null;
    return step;
  }
}
