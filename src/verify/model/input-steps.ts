import type { SideEffect } from './schedule.ts';
import { isInput, toSideEffect } from './side-effect.ts';
import type { TimelineEvent } from './timeline.ts';

/** A side effect or an input record that followed an input. */
export interface InputStep {
  /** Null for a record sent by a command or a helper. */
  readonly effect: SideEffect | null;
  /** Whether the service had fetched a record since the input. */
  readonly followsFetch: boolean;
}

/** Returns the steps since the input was first sent, and whether other inputs were sent since then. */
export function stepsSince(timeline: readonly TimelineEvent[], index: number) {
  const events = timeline.slice(timeline.findIndex((event) => event.kind === 'input' && event.index === index));
  const fetchIndex = events.findIndex(({ kind }) => kind === 'fetched');
  const steps = events.flatMap((event, eventIndex): InputStep[] => {
    const effect = toSideEffect(event);
    const isRecord = event.kind === 'broker' && event.event.kind === 'batch-appended' && isInput(event.event);
    return effect || isRecord ? [{ effect, followsFetch: fetchIndex >= 0 && fetchIndex < eventIndex }] : [];
  });
  return { steps, hasOtherInputs: events.some((event) => event.kind === 'input' && event.index !== index) };
}
