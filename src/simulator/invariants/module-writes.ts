// Attributes the durable writes of a handler module to events.

import type { OperationDone } from '../trace/event.ts';
import type { RowsCommitted } from '../trace/store-event.ts';
import type { TableRows } from '../trace/table-rows.ts';
import type { WorldState } from '../trace/world-state.ts';
import { createSpellingLookup } from './event-ids.ts';

export interface ModuleWrite {
  /** Null if the write has no event id. */
  readonly event: string | null;
  /** The `effect` table or the external system; null for another table or a topic. */
  readonly destination: string | null;
}

/** Returns -1 if the table has no event ids. */
export function findEventColumn({ info }: TableRows): number {
  return info.columns.indexOf(info.binding?.eventColumn ?? 'event_id');
}

/** The committed rows, the sent record or the external call. Empty unless a handler module sent the operation. */
export function listModuleWrites(operation: OperationDone, world: WorldState): ModuleWrite[] {
  const { moduleWork, name, server, subject, values = [] } = operation;
  const [event = null] = values;
  if (!moduleWork) return [];
  if (name !== 'produce' && name !== 'effect') return moduleWork.commits.flatMap((commit) => listRows(commit, world));
  // The subject of a call is the system's name, followed by the event id.
  const destination = name === 'effect' ? `effect ${subject?.slice(0, subject.length - (event?.length ?? 0))}` : null;
  // An entry sends several records in one batch.
  const events = name === 'produce' && values.length > 1 ? values : [event];
  return server === 'done' ? events.map((id) => ({ event: id, destination })) : [];
}

function listRows({ database, changes }: RowsCommitted, world: WorldState): ModuleWrite[] {
  const spellingsOf = createSpellingLookup(world);
  return changes.map(({ table: name, before, after }) => {
    const table = world.table(database, name);
    const column = findEventColumn(table);
    const id = after?.[column] ?? null;
    // An update of a row that already had the id may be the work of any later event.
    const isNew = id !== null && id !== before?.[column];
    return {
      event: isNew ? (spellingsOf(id, table.eventType)[0] ?? id) : null,
      destination: table.info.binding?.role === 'effect' ? `table ${name}` : null,
    };
  });
}
