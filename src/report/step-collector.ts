import type { StepBegan, TraceEvent } from '../trace/event.js';
import type { StepEvents } from '../trace/steps.js';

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
