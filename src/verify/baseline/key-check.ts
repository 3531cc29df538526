// Finds events of one entity that can land in different partitions. No schedule would show their reordering, because
// a consumer under test keeps up with all partitions.

import type { LogRecord } from '../../common/model/record.ts';
import { type Entry, type Leaf, recordEntry, rowEntry } from '../compare/entries.ts';
import { findRowReference } from '../compare/roles/entities.ts';
import { isIgnoredRole } from '../compare/roles/role.ts';
import type { Roles } from '../compare/roles/roles.ts';
import type { KeyWarning } from '../model/result.ts';
import { type InputChanges, type NetRowChange, primaryKeyText } from './input-changes.ts';

/** One input's change to a row, and its events that contain the row's identifier. */
interface PublishedChange {
  readonly input: number;
  readonly change: NetRowChange;
  readonly id: string;
  readonly events: readonly { readonly key: string | null; readonly entry: Entry }[];
}

/** How many of one input's rows and events are checked. Each row is compared with each event. */
const maxItems = 100;

/** Returns at most one warning per topic. */
export function checkKeys(
  inputs: readonly InputChanges[],
  roles: Roles,
  skippedTopics: readonly string[] = [],
): KeyWarning[] {
  const byTopic = Map.groupBy(
    inputs.flatMap(({ records }) => records),
    ({ topic }) => topic,
  );
  return [...byTopic]
    .filter(([name]) => !skippedTopics.includes(name) && roles.kindOf({ kind: 'topic', name }) === 'work')
    .flatMap(([topic, records]) => findSplitKey(topic, records) ?? findSplitEntity(topic, inputs, roles) ?? []);
}

/** Detects a partitioner that ignores the key. */
function findSplitKey(topic: string, records: readonly LogRecord[]): KeyWarning | null {
  for (const [key, keyRecords] of Map.groupBy(records, (record) => record.key))
    if (key && keyRecords.some(({ partition }) => partition !== keyRecords[0]?.partition))
      return { kind: 'partition-key', topic, keys: [key, key], entity: null };
  return null;
}

function findSplitEntity(topic: string, inputs: readonly InputChanges[], roles: Roles): KeyWarning | null {
  const latestByRow = new Map<string, PublishedChange>();
  for (const later of inputs.flatMap((changes, input) => findPublishedChanges(topic, input, changes, roles))) {
    const { table, before, after } = later.change;
    const rowKey = `${table.name} ${primaryKeyText(table, after ?? before ?? [])}`;
    const earlier = latestByRow.get(rowKey);
    latestByRow.set(rowKey, later);
    if (earlier?.id !== later.id) continue;
    const sharesKey = later.events.some(({ key }) => key !== null && earlier.events.some((other) => other.key === key));
    if (sharesKey) continue;
    const keys = [earlier.events[0]?.key ?? null, later.events[0]?.key ?? null] as const;
    if (keys.includes(null) || dependsOnOrder(earlier, later, roles)) {
      const entity = { table: table.name, id: later.id, inputs: [earlier.input, later.input] } as const;
      return { kind: 'partition-key', topic, keys, entity };
    }
  }
  return null;
}

function findPublishedChanges(
  topic: string,
  input: number,
  { rows, records, writeOrder }: InputChanges,
  roles: Roles,
): PublishedChange[] {
  const candidates = records
    .filter((record) => record.topic === topic)
    .slice(0, maxItems)
    .map((record) => ({ key: record.key, entry: recordEntry(record) }));
  const isBusinessData = ({ table }: NetRowChange) => {
    const sink = { kind: 'table', name: table.name } as const;
    return !roles.holdsOnlyMessages(sink) && !isIgnoredRole(roles.sinkRole(sink, table));
  };
  // A consumer of the events may keep a copy of the row, which it writes later than the source.
  const writtenAt = ({ table }: NetRowChange) => writeOrder.indexOf(table.name);
  return rows
    .filter(isBusinessData)
    .sort((one, other) => writtenAt(one) - writtenAt(other))
    .slice(0, maxItems)
    .flatMap((change) => {
      const row = rowEntry(change.table, change.after ?? change.before ?? []);
      const ids = candidates.map(({ entry }) => findRowReference(entry, row));
      const id = ids.find((candidate) => candidate !== null);
      return id ? { input, change, id, events: candidates.filter((_, index) => ids[index] !== null) } : [];
    });
}

/**
 * Whether a consumer would get a different result from the events in reverse order. Two orders that only subtract from
 * one product's stock commute, so they may have different keys.
 */
function dependsOnOrder(earlier: PublishedChange, later: PublishedChange, roles: Roles): boolean {
  const { table, before, after } = later.change;
  if (!before || !after) return true;
  const oldRow = rowEntry(table, before);
  const newRow = rowEntry(table, after);
  const fieldsWithValue = ({ events }: PublishedChange, cell: Leaf | undefined) =>
    events.flatMap(({ entry }) => entry.leaves.flatMap(({ field, text }) => (text === cell?.text ? field : [])));
  return newRow.leaves.some((cell) => {
    const oldCell = oldRow.leaves.find(({ path }) => path === cell.path);
    if (oldCell?.text === cell.text || isIgnoredRole(roles.fieldRole(newRow, cell))) return false;
    if (cell.type === 'time' || cell.column?.type.startsWith('timestamp')) return false;
    // A number matters only if the events carry its value, rather than an increment.
    return (
      cell.type !== 'number' ||
      fieldsWithValue(later, cell).some((field) => fieldsWithValue(earlier, oldCell).includes(field))
    );
  });
}
