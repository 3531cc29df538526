import type { SideEffect } from './schedule.js';
import { isInput, toSideEffect } from './side-effect.js';
import type { TimelineEvent } from './timeline.js';

/** A side effect or an input record that followed an input. */
export interface InputStep {
  /** Null for a record sent by a command or a helper. */
  readonly change: SideEffect | null;
  /** Whether the service had fetched a record since the input. */
  readonly followsFetch: boolean;
}

/** Returns the steps since the input was first sent, and whether other inputs were sent since then. */
export function stepsSince(timeline: readonly TimelineEvent[], index: number) {
  const since = timeline.slice(timeline.findIndex((event) => event.kind === 'input' && event.index === index));
  const fetchedAt = since.findIndex(({ kind }) => kind === 'fetched');
  const steps = since.flatMap((event, at): InputStep[] => {
    const change = toSideEffect(event);
    const isRecord = event.kind === 'broker' && event.event.kind === 'batch-appended' && isInput(event.event);
    return change || isRecord ? [{ change, followsFetch: fetchedAt >= 0 && fetchedAt < at }] : [];
  });
  return { steps, hasOtherInputs: since.some((event) => event.kind === 'input' && event.index !== index) };
}
