import { isProgress } from '../../../simulator/engine/recovery.ts';
import type { OutageTarget } from '../../../simulator/scenario/challenge.ts';
import type { TraceEvent } from '../../../simulator/trace/event.ts';

export type WriteTarget = OutageTarget | { readonly effect: string };

/** One committed row, record or external call. */
export interface Write {
  readonly target: WriteTarget;
  readonly actor: string;
  /** Null if the clock has not moved since the first event. */
  readonly clock: number | null;
}

/** A write precedes its operation in the trace. The initial rows and records have none. */
export function listWrites(events: readonly TraceEvent[]): Write[] {
  const writes: Write[] = [];
  let targets: WriteTarget[] = [];
  let clock: number | null = null;
  for (const event of events) {
    if (event.kind === 'clock-advanced') clock = event.clock;
    if (event.kind === 'operation') for (const target of targets) writes.push({ target, actor: event.actor, clock });
    if (['operation', 'step-began', 'clock-advanced'].includes(event.kind)) targets = [];
    else if (isProgress(event)) targets = targets.concat(listTargets(event));
  }
  return writes;
}

function listTargets(event: TraceEvent): WriteTarget[] {
  if (event.kind === 'rows-committed') return event.changes.map(({ table }) => ({ database: event.database, table }));
  if (event.kind === 'record-appended') return [{ topic: event.record.topic }];
  return event.kind === 'effect-done' ? [{ effect: event.effect }] : [];
}

export function nameTarget(target: WriteTarget): string {
  if ('table' in target) return `${target.database}.${target.table}`;
  return 'topic' in target ? target.topic : target.effect;
}
