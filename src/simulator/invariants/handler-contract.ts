// The driver-independent part of the repository contract: the outcome must match what the delivery committed and what
// the database replied. An external handler may order its calls freely, retry, and run other queries.

import type { Outcome } from '../../common/model/names.js';
import type { TableRole } from '../../common/model/sql.js';
import type { OperationDone } from '../trace/event.js';
import type { RowsCommitted } from '../trace/store-event.js';
import { canonicalValue, isSameValue, type ValueType } from '../trace/values/value-type.js';
import type { WorldState } from '../trace/world-state.js';

/** The events that got a new row in one commit, by table role. */
export type NewRowEvents = Partial<Record<TableRole, { readonly id: string; readonly type: ValueType }[]>>;

/** What an external handler has done so far in one unit of work. */
export interface HandlerProgress {
  /** The commits so far. `isKnown` is true if the program received the reply or has queried the database since. */
  readonly commits: {
    readonly operation: number;
    readonly gains: NewRowEvents;
    isKnown: boolean;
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
  const gains: NewRowEvents = {};
  for (const [name, { info, eventType: type }] of world.databases.get(database) ?? []) {
    if (!info.binding) continue;
    const column = info.columns.indexOf(info.binding.eventColumn);
    const counts = new Map<string, number>();
    const add = (event: string | null | undefined, change: number) => {
      if (event == null) return;
      const id = canonicalValue(type, event);
      counts.set(id, (counts.get(id) ?? 0) + change);
    };
    for (const { before, after } of changes.filter(({ table }) => table === name)) {
      add(before?.[column], -1);
      add(after?.[column], 1);
    }
    const gained = [...counts].flatMap(([id, count]) => (count > 0 ? { id, type } : []));
    gains[info.binding.role] = [...(gains[info.binding.role] ?? []), ...gained];
  }
  return gains;
}

/** Updates `progress` for one statement. `gains` is null unless the statement committed rows. */
export function trackStatement(progress: HandlerProgress, event: OperationDone, gains: NewRowEvents | null): void {
  const { id, name, client, result } = event;
  if (gains) progress.commits.push({ operation: id, gains, isKnown: false, isConfirmed: false });
  if (client === 'waiting') return;
  const tag = client === 'ok' && result?.kind === 'sql' ? result.tag : null;
  const asks = tag !== null && !['begin', 'commit', 'rollback'].includes(name);
  for (const commit of progress.commits) {
    commit.isConfirmed ||= commit.operation === id && tag !== null;
    commit.isKnown ||= commit.isConfirmed || asks;
  }
  if (asks && progress.failedCommit) progress.failedCommit = 'checked';
  if (name === 'commit' && tag !== 'COMMIT' && !event.ofProgram?.isPassive) progress.failedCommit = 'unchecked';
  progress.hasErrors ||= tag === null || (name === 'commit' && tag !== 'COMMIT');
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
  const has = (gains: NewRowEvents, role: TableRole) =>
    gains[role]?.some(({ id, type }) => isSameValue(type, id, event)) === true;
  const mainRole = roles.includes('effect') ? 'effect' : 'marker';
  const isStored = commits.some(({ gains, isConfirmed }) => isConfirmed && has(gains, mainRole));
  if (outcome === 'already-applied') return !isStored;
  if (outcome !== 'applied') return hasErrors || !(isStored || (foundMarker && outcome === 'unknown'));
  if (isStored || failedCommit) return isStored || failedCommit === 'checked';
  if (event === null || !roles.includes(mainRole)) return true;
  // Without an effect table, any write may be the event's effect.
  return commits.some(
    ({ gains, isKnown }) => isKnown && (mainRole === 'marker' || has(gains, 'effect') || has(gains, 'marker')),
  );
}
