import type { Run } from '../../simulator/engine/run.ts';
import { findUnreadEvents } from '../../simulator/invariants/data/in-transit.ts';
import { programOf } from '../../simulator/programs/registry.ts';
import type { ProcessSpec } from '../../simulator/scenario/setup.ts';
import type { TraceEvent } from '../../simulator/trace/event.ts';

/**
 * The consumers and pollers that an edit has left with work to do. That work may still violate an invariant, as a
 * redelivered record does. What the author's own steps leave undone does not count.
 */
export function listRecovering(processes: readonly ProcessSpec[], edited: Run, original: Run): string[] {
  const unread = listUnread(edited);
  const unreadBefore = new Set(listUnread(original).map(({ key }) => key));
  const isRecovering = (spec: ProcessSpec) => {
    const wasInterrupted = endsInterrupted(spec.name, edited.trace) && !endsInterrupted(spec.name, original.trace);
    if (!spec.consumer) return wasInterrupted && !programOf(spec).request;
    const records = unread.filter(({ group }) => group === spec.consumer?.group);
    return records.some(({ key }) => wasInterrupted || !unreadBefore.has(key));
  };
  return processes.filter((spec) => !spec.isAbsent && isRecovering(spec)).map(({ name }) => name);
}

function listUnread({ world }: Run) {
  return [...findUnreadEvents(world).values()].map(({ args }) => ({ group: args.group, key: JSON.stringify(args) }));
}

/** Whether the process has begun no unit of work since it last crashed or got an error. */
function endsInterrupted(name: string, trace: readonly TraceEvent[]): boolean {
  let isInterrupted = false;
  let failedUnit: number | null = null;
  for (const event of trace) {
    if (event.kind === 'process' && event.name === name && event.state === 'crashed') isInterrupted = true;
    if (event.kind !== 'operation' || event.actor !== name) continue;
    if (event.fault || event.error) failedUnit = event.unit;
    isInterrupted = event.unit === failedUnit;
  }
  return isInterrupted;
}
