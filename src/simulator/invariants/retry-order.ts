import type { WorldState } from '../trace/world-state.ts';
import type { CheckedEvent } from './checked-event.ts';
import { createSpellingLookup } from './event-ids.ts';
import { addEvidence, type Findings, newFindings } from './findings.ts';
import { newDictionary } from './invariant.ts';

// The part of key-order that tracks an event through a retry or dead-letter topic. A different group reads that topic,
// so the order is visible only at a shared destination: a table, an external system or the consumers' database.

export interface RetryOrder {
  readonly findings: Findings<'overtaken-in-retry'>;
  /** For each event, the topic and key of its first record, and the last other topic that it was sent to. */
  readonly routes: Record<string, { readonly topic: string; readonly key: string | null; via: string | null }>;
  /** The newest event that was applied, by destination, first topic and key. */
  readonly newestApplied: Record<string, string>;
  readonly applied: Record<string, true>;
}

export function newRetryOrder(): RetryOrder {
  return { findings: newFindings(), routes: newDictionary(), newestApplied: newDictionary(), applied: newDictionary() };
}

/**
 * Tracks each event's route and checks the order in which events are applied. `ranks` gives each event's creation
 * order.
 */
export function trackRetryOrder(
  state: RetryOrder,
  ranks: Readonly<Record<string, number>>,
  event: CheckedEvent,
  world: WorldState,
): void {
  // With one topic there is nothing to track, and skipping this gives `explore` fewer distinct states.
  if (world.partitions.size < 2) return;
  if (event.kind === 'record-appended' && event.event !== null) {
    const { topic, key } = event.record;
    const route = state.routes[event.event] ?? { topic, key, via: null };
    if (topic !== route.topic) route.via = topic;
    state.routes[event.event] = route;
  }
  for (const { id, destination } of findAppliedEvents(event, world)) {
    const route = state.routes[id];
    const appliedKey = JSON.stringify([destination, id]);
    if (route?.key == null || state.applied[appliedKey]) continue;
    state.applied[appliedKey] = true;
    const { topic, key, via } = route;
    const streamKey = JSON.stringify([destination, topic, key]);
    const overtakingEvent = state.newestApplied[streamKey];
    const isInOrder = overtakingEvent === undefined || (ranks[overtakingEvent] ?? 0) < (ranks[id] ?? 0);
    if (isInOrder) state.newestApplied[streamKey] = id;
    else if (via !== null && via !== state.routes[overtakingEvent]?.via)
      addEvidence(state.findings, {
        code: 'overtaken-in-retry',
        step: world.step,
        args: { event: id, later: overtakingEvent, key, via },
      });
  }
}

interface AppliedEvent {
  readonly id: string;
  /** The table, external system or database that the event was applied to. */
  readonly destination: string;
}

function* findAppliedEvents(event: CheckedEvent, world: WorldState): Generator<AppliedEvent> {
  if (event.kind === 'effect-done' && event.event !== null)
    yield { id: event.event, destination: `effect ${event.effect}` };
  if (event.kind === 'rows-committed') {
    const spellingsOf = createSpellingLookup(world);
    for (const { table, after } of event.changes) {
      const { info, eventType } = world.table(event.database, table);
      const { binding, columns } = info;
      const id = binding?.role === 'effect' ? after?.[columns.indexOf(binding.eventColumn)] : null;
      if (id != null)
        yield { id: spellingsOf(id, eventType)[0] ?? id, destination: `table ${event.database}.${table}` };
    }
  }
  if (event.kind === 'concluded' && event.outcome === 'applied' && event.record.event !== null) {
    const database = world.processes.get(event.process)?.database ?? '';
    // Prefer rows as evidence, because a consumer that only archives a dead letter also reports `applied`.
    if (world.tablesOf('effect', database).length === 0)
      yield { id: event.record.event, destination: `database ${database}` };
  }
}
