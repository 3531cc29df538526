// Numbers the writes of each item and works out which version a read returned. Shared by `read-your-writes` and
// `monotonic-reads`.

import type { ItemRead, ItemWrite } from '../../common/model/item.ts';
import type { SqlValue } from '../../common/model/sql.ts';
import type { WorldState } from '../trace/world-state.ts';
import type { CheckedEvent } from './checked-event.ts';
import { type Interest, newDictionary } from './invariant.ts';

/** An item's versions count from 1, in the order in which the server applied the writes. 0 is the initial state. */
export interface ItemVersions {
  readonly writesByItem: Record<string, ItemWrite[]>;
  /** The version written, by operation id. A delayed operation appears in the trace more than once. */
  readonly versionByOperation: Record<string, number>;
  /** Version 0 of each item: the values of all rows that contained the item when it was first written. */
  readonly initialValues: Record<string, readonly SqlValue[]>;
  /** Items that have had a row deleted since their latest version. */
  readonly deletedItems: Record<string, true>;
}

export function newItemVersions(): ItemVersions {
  return {
    writesByItem: newDictionary(),
    versionByOperation: newDictionary(),
    initialValues: newDictionary(),
    deletedItems: newDictionary(),
  };
}

/** Removes operation ids from a fingerprint, because they depend on the path to a state. */
export function withoutOperationIds(state: { readonly versions: ItemVersions }): typeof state {
  return { ...state, versions: { ...state.versions, versionByOperation: {} } };
}

/** Updates `versions`. Returns the version that the event's operation wrote, now or earlier; otherwise null. */
export function trackWrites(versions: ItemVersions, event: CheckedEvent, world: WorldState): number | null {
  if (event.kind === 'rows-committed') {
    for (const item of Object.keys(versions.writesByItem)) {
      const isDeleted = event.changes.some(
        ({ kind, before }) => kind === 'truncate' || (kind === 'delete' && before?.includes(item)),
      );
      if (isDeleted) versions.deletedItems[item] = true;
    }
  }
  if (event.kind !== 'operation') return null;
  const { id, writes } = event;
  const knownVersion = versions.versionByOperation[id];
  if (knownVersion !== undefined) return knownVersion;
  if (!writes) return null;
  const itemWrites = versions.writesByItem[writes.item] ?? [];
  if (itemWrites.length === 0) versions.initialValues[writes.item] = collectRowValues(writes.item, world);
  versions.writesByItem[writes.item] = itemWrites;
  delete versions.deletedItems[writes.item];
  itemWrites.push(writes);
  versions.versionByOperation[id] = itemWrites.length;
  return itemWrites.length;
}

/** Returns `rows` for an operation on an item, because `trackWrites` reads the tables to fill `initialValues`. */
export function interestInItems(event: CheckedEvent): Interest {
  if (event.kind === 'operation') return event.reads || event.writes ? 'rows' : 'event';
  return event.kind === 'process' || event.kind === 'rows-committed' ? 'event' : 'nothing';
}

/**
 * The values of all rows that contain `item`. Called at the item's first write, when replicas and projections still
 * hold its initial value.
 */
function collectRowValues(item: string, { databases }: WorldState): SqlValue[] {
  const values = new Set<SqlValue>();
  for (const tables of databases.values()) {
    for (const table of tables.values()) {
      for (const row of table.rows()) {
        if (!row.values.includes(item)) continue;
        for (const value of row.values) values.add(value);
      }
    }
  }
  return [...values];
}

/**
 * Returns the latest version that matches the read, so that an ambiguous read never counts as stale. Returns null if
 * the version is unknown because a step changed the item without declaring `writes`.
 */
export function findVersionRead(
  { writesByItem, initialValues, deletedItems }: ItemVersions,
  read: ItemRead,
): number | null {
  const { item, found, values } = read;
  const version = (writesByItem[item] ?? []).findLastIndex((write) => matchesWrite(read, write)) + 1;
  if (version > 0) return version;
  if (!found) return deletedItems[item] ? null : 0;
  const isInitial =
    values === null || writesByItem[item] === undefined || values.some((value) => initialValues[item]?.includes(value));
  return isInitial ? 0 : null;
}

function matchesWrite({ found, values }: ItemRead, { value }: ItemWrite): boolean {
  if (!found) return value === null;
  if (value === null) return false;
  return values === null || value === undefined || values.includes(value);
}

/** Formats a version for evidence: its value, `+` if only its presence is known, or `-` if it is deleted. */
export function versionText({ writesByItem }: ItemVersions, item: string, version: number): string {
  const value = writesByItem[item]?.[version - 1]?.value;
  return value === null ? '-' : (value ?? '+');
}

/** Formats a read like {@link versionText}. */
export function readText({ found, values }: ItemRead): string {
  if (!found) return '-';
  return values === null ? '+' : values.map((value) => value ?? 'NULL').join(', ');
}
