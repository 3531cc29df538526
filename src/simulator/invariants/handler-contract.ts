// The driver-independent part of the repository contract: the outcome must match what the delivery committed and what
// the database replied. An external handler may order its calls freely, retry, and run other queries.

import type { Outcome } from '../../common/model/names.ts';
import type { TableRole } from '../../common/model/sql.ts';
import type { OperationDone } from '../trace/event.ts';
import type { RowsCommitted } from '../trace/store-event.ts';
import { canonicalValue, isSameValue, type ValueType } from '../trace/values/value-type.ts';
import type { WorldState } from '../trace/world-state.ts';

/** The events that got a new row in one commit, by table role. */
export type NewRowEvents = Partial<Record<TableRole, { readonly id: string; readonly type: ValueType }[]>>;

/** What an external handler has done so far in one unit of work. */
export interface HandlerProgress {
  readonly commits: {
    readonly operation: number;
    readonly newRows: NewRowEvents;
    /** The handler received the reply, or has queried the database since. */
    isKnown: boolean;
    /** The handler received the reply. */
    isConfirmed: boolean;
  }[];
  /** Set after a failed COMMIT. `checked` means that a later statement may have determined whether it took effect. */
  failedCommit: 'unchecked' | 'checked' | null;
  hasErrors: boolean;
  foundMarker: boolean;
}

export function newHandlerProgress(): HandlerProgress {
  return { commits: [], failedCommit: null, hasErrors: false, foundMarker: false };
}

/** Finds the events that got a new row. An update does not count, nor does a delete followed by an insert. */
export function findNewRowEvents({ database, changes }: RowsCommitted, world: WorldState): NewRowEvents {
  const newRows: NewRowEvents = {};
  for (const [name, { info, eventType: type }] of world.databases.get(database) ?? []) {
    if (!info.binding) continue;
    const column = info.columns.indexOf(info.binding.eventColumn);
    const rowDeltas = new Map<string, number>();
    const addDelta = (event: string | null | undefined, delta: number) => {
      if (event == null) return;
      const id = canonicalValue(type, event);
      rowDeltas.set(id, (rowDeltas.get(id) ?? 0) + delta);
    };
    for (const { before, after } of changes.filter(({ table }) => table === name)) {
      addDelta(before?.[column], -1);
      addDelta(after?.[column], 1);
    }
    const eventsWithNewRow = [...rowDeltas].flatMap(([id, count]) => (count > 0 ? { id, type } : []));
    newRows[info.binding.role] = [...(newRows[info.binding.role] ?? []), ...eventsWithNewRow];
  }
  return newRows;
}

/** Updates `progress` for one statement. `newRows` is null unless the statement committed rows. */
export function trackStatement(progress: HandlerProgress, event: OperationDone, newRows: NewRowEvents | null): void {
  const { id, name, client, result } = event;
  if (newRows) progress.commits.push({ operation: id, newRows, isKnown: false, isConfirmed: false });
  if (client === 'waiting') return;
  const tag = client === 'ok' && result?.kind === 'sql' ? result.tag : null;
  const isAnsweredQuery = tag !== null && !['begin', 'commit', 'rollback'].includes(name);
  for (const commit of progress.commits) {
    commit.isConfirmed ||= commit.operation === id && tag !== null;
    commit.isKnown ||= commit.isConfirmed || isAnsweredQuery;
  }
  if (isAnsweredQuery && progress.failedCommit) progress.failedCommit = 'checked';
  const isFailedCommit = name === 'commit' && tag !== 'COMMIT';
  if (isFailedCommit && !event.ofProgram?.isPassive) progress.failedCommit = 'unchecked';
  progress.hasErrors ||= tag === null || isFailedCommit;
  progress.foundMarker ||= name === 'tryInbox' && tag === 'INSERT 0 0';
}

/**
 * Whether the contract allows this outcome. `roles` are the table roles in the program's database. `event` is null for
 * a record without an id.
 */
export function allowsOutcome(
  { commits, failedCommit, hasErrors, foundMarker }: HandlerProgress,
  outcome: Outcome,
  event: string | null,
  roles: readonly TableRole[],
): boolean {
  const hasNewRow = (newRows: NewRowEvents, role: TableRole) =>
    newRows[role]?.some(({ id, type }) => isSameValue(type, id, event)) === true;
  const mainRole = roles.includes('effect') ? 'effect' : 'marker';
  const isStored = commits.some(({ newRows, isConfirmed }) => isConfirmed && hasNewRow(newRows, mainRole));
  if (outcome === 'already-applied') return !isStored;
  if (outcome !== 'applied') {
    if (hasErrors) return true;
    const isDuplicateReportedAsUnknown = foundMarker && outcome === 'unknown';
    return !isStored && !isDuplicateReportedAsUnknown;
  }
  if (isStored) return true;
  if (failedCommit) return failedCommit === 'checked';
  if (event === null || !roles.includes(mainRole)) return true;
  // Without an effect table, any write may be the event's effect.
  return commits.some(
    ({ newRows, isKnown }) =>
      isKnown && (mainRole === 'marker' || hasNewRow(newRows, 'effect') || hasNewRow(newRows, 'marker')),
  );
}
