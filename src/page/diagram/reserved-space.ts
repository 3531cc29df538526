// Computes the maximum space that each table and log needs during a run. Cards reserve it, so that the layout never
// shifts.

import type { Row } from '../../common/model/sql.ts';
import { databaseId } from '../../simulator/picture/nodes.ts';
import type { Moment, Picture } from '../../simulator/picture/picture.ts';
import { advance, type Scene, type SceneTable, sceneAt } from '../../simulator/picture/scene.ts';
import type { ScenePartition } from '../../simulator/picture/scene-partition.ts';
import { findViolatingMoments } from '../../simulator/picture/violating-moments.ts';
import { listOwners } from './owners.ts';
import { shortenIds } from './short-id.ts';
import { buildTableLines, buildTableNotes, countNoteLines, measureHeight } from './table-lines.ts';

export interface TableSpace {
  height: number;
  readonly rows: Set<Row>;
  /** The indexes of the columns that an update changes. */
  readonly updatedColumns: Set<number>;
  /** The length of the longest name among sessions that lock a row without changing it; 0 if there are none. */
  holderLength: number;
}

export interface LogSpace {
  readonly topic: string;
  readonly partition: number;
  /** The offset at which each cell begins, in order. A gap is one cell, however wide it is. */
  cells: number[];
  /** The length of the longest text in a cell. */
  maxTextLength: number;
  /** The values of all records that the log ever has. */
  readonly values: Set<string | null>;
  readonly consumers: Set<string>;
  readonly groups: Set<string>;
  /** The consumers that ever own the partition, if their group has several. */
  readonly owners: Set<string>;
  /** The groups that ever have an offset in an open transaction. */
  readonly pendingGroups: Set<string>;
  hasLastStable: boolean;
  /** The number of replicas; 0 unless the topic declares them. */
  replicas: number;
}

export interface ReservedSpace {
  /** The space for each table and log, in the same order as the scene's append-only lists. */
  readonly tables: TableSpace[];
  readonly logs: LogSpace[];
  readonly unusedTopics: readonly string[];
  /** The indexes of the tables that are not drawn. */
  readonly unusedTables: Set<number>;
  readonly finalScene: Scene;
  /** The consumers that ever pause a partition. */
  readonly pausingConsumers: Set<string>;
  /** The topics whose partitions ever have different owners at the same time. */
  readonly dividedTopics: Set<string>;
  readonly violatingMoments: ReadonlySet<Moment>;
}

export function emptyTableSpace(): TableSpace {
  return { height: 1, rows: new Set(), updatedColumns: new Set(), holderLength: 0 };
}

export function measureReservedSpace(picture: Picture, showsAllTables = false): ReservedSpace {
  const scene = sceneAt(picture, 0);
  const reservedSpace: ReservedSpace = {
    tables: [],
    logs: [],
    unusedTopics: picture.cast.find((member) => member.kind === 'broker')?.unusedTopics ?? [],
    unusedTables: new Set(),
    finalScene: scene,
    pausingConsumers: new Set(),
    dividedTopics: new Set(),
    violatingMoments: findViolatingMoments(picture.moments),
  };
  for (const moment of [null, ...picture.moments]) {
    if (moment) advance(scene, moment);
    if (moment && !mayNeedSpace(moment)) continue;
    for (const [index, table] of scene.tables.entries())
      reservedSpace.tables[index] = growTable(scene, table, reservedSpace.tables[index]);
    for (const consumer of scene.paused.keys()) reservedSpace.pausingConsumers.add(consumer);
    for (const [index, log] of scene.partitions.entries())
      reservedSpace.logs[index] = growLog(log, listOwners(picture, scene, log), reservedSpace.logs[index]);
    for (const topic of findDividedTopics(picture, scene)) reservedSpace.dividedTopics.add(topic);
  }
  if (showsAllTables) return reservedSpace;
  for (const index of findUnusedTables(picture, reservedSpace)) reservedSpace.unusedTables.add(index);
  return reservedSpace;
}

/**
 * Finds the tables that stay empty and that no program names, such as those of other branches. The business table is
 * kept, because its lack of rows may be the point. So are the tables of a database that would have none left.
 */
function findUnusedTables({ cast, moments }: Picture, { finalScene, tables }: ReservedSpace): number[] {
  const texts = [
    ...cast.flatMap((member) => (member.kind === 'participant' ? (member.listing ?? []) : [])),
    ...moments.map(({ message }) => message?.request ?? ''),
  ];
  const allCode = texts.join(' ').toLowerCase();
  const words = new Set(allCode.split(/[^\p{L}\d_]+/u));
  const isUsed = finalScene.tables.map(({ database, name }, index) => {
    const member = cast.find(({ id }) => id === databaseId(database));
    const role = member?.kind === 'database' && member.tables.find((table) => table.name === name)?.role;
    const isNamed = name
      .toLowerCase()
      .split(/[^\p{L}\d_]+/u)
      .some((word) => words.has(word));
    return role === 'effect' || isNamed || Boolean(tables[index]?.rows.size);
  });
  const usedDatabases = finalScene.tables.filter((_, index) => isUsed[index]).map(({ database }) => database);
  return finalScene.tables.flatMap(({ database }, index) =>
    !isUsed[index] && usedDatabases.includes(database) ? index : [],
  );
}

function findDividedTopics(picture: Picture, scene: Scene): string[] {
  const ownersByTopic = new Map<string, Set<string>>();
  for (const log of scene.partitions) {
    const owners = listOwners(picture, scene, log).join();
    if (owners) ownersByTopic.set(log.topic, (ownersByTopic.get(log.topic) ?? new Set<string>()).add(owners));
  }
  return [...ownersByTopic].flatMap(([topic, owners]) => (owners.size > 1 ? topic : []));
}

function mayNeedSpace({ changes, breaches, message }: Moment): boolean {
  return changes.length > 0 || Boolean(breaches || message?.locks || message?.blockedBy);
}

function growTable(scene: Scene, table: SceneTable, tableSpace = emptyTableSpace()): TableSpace {
  const lines = buildTableLines(scene, table);
  const noteLines = buildTableNotes(scene, table).reduce(
    (sum, note) => sum + (note.kind === 'wait' ? 1 : countNoteLines([note.violation])),
    0,
  );
  tableSpace.height = Math.max(tableSpace.height, measureHeight(lines) + noteLines);
  for (const { values, before, holder } of lines) {
    tableSpace.holderLength = Math.max(tableSpace.holderLength, holder?.length ?? 0);
    tableSpace.rows.add(values);
    for (const [index, value] of before?.entries() ?? [])
      if (value !== values[index]) tableSpace.updatedColumns.add(index);
  }
  return tableSpace;
}

function growLog(log: ScenePartition, owners: readonly string[], previousSpace: LogSpace | undefined): LogSpace {
  const { topic, partition, start, end, positions, committed } = log;
  const logSpace = previousSpace ?? {
    topic,
    partition,
    cells: [],
    maxTextLength: 0,
    values: new Set(),
    consumers: new Set(),
    groups: new Set(),
    owners: new Set(),
    pendingGroups: new Set(),
    hasLastStable: false,
    replicas: 0,
  };
  const cells = new Set(logSpace.cells).add(start).add(end);
  for (const { offset, event, key, value } of log.records) {
    if (value !== undefined) logSpace.values.add(value);
    cells.add(offset).add(offset + 1);
    logSpace.maxTextLength = Math.max(logSpace.maxTextLength, shortenIds(event ?? key ?? '').length);
  }
  for (const offset of log.markers.keys()) cells.add(offset).add(offset + 1);
  if (cells.size > logSpace.cells.length) logSpace.cells = [...cells].sort((one, other) => one - other);
  for (const consumer of positions.keys()) logSpace.consumers.add(consumer);
  for (const owner of owners) logSpace.owners.add(owner);
  for (const group of committed.keys()) logSpace.groups.add(group);
  for (const group of log.pending.keys()) logSpace.pendingGroups.add(group);
  logSpace.hasLastStable ||= log.lastStable !== undefined;
  logSpace.replicas = log.replicas?.replicas.length ?? 0;
  return logSpace;
}

/** The index of the cell that covers `offset`; -1 before the first cell, and the number of cells after the last. */
export function cellIndex({ cells }: LogSpace, offset: number): number {
  return offset > (cells.at(-1) ?? 0) ? cells.length : cells.findLastIndex((firstOffset) => firstOffset <= offset);
}

const pixels = { cell: 96, cellWithStatus: 150, cellPadding: 44, perCharacter: 8, minTopic: 180 };

/** Returns the width in pixels needed to draw the log in one row. */
export function logWidth(logSpace: LogSpace): number {
  const showsRecordStatus = logSpace.hasLastStable || logSpace.replicas > 0;
  const minCellWidth = showsRecordStatus ? pixels.cellWithStatus : pixels.cell;
  const textWidth = pixels.cellPadding + pixels.perCharacter * logSpace.maxTextLength;
  return logSpace.cells.length * Math.max(minCellWidth, textWidth);
}

/** Returns the width in pixels needed for a topic's logs and pin labels. */
export function topicWidth({ logs }: ReservedSpace, topic: string): number {
  return Math.max(pixels.minTopic, ...logs.filter((log) => log.topic === topic).map(logWidth));
}

/** The topics that are drawn. */
export function topicsIn({ logs, unusedTopics }: ReservedSpace): string[] {
  return [...new Set(logs.map(({ topic }) => topic))].filter((topic) => !unusedTopics.includes(topic));
}

/** The index of the first of `size` cells around the latest change of the log. */
export function windowStart(log: ScenePartition, logSpace: LogSpace, size: number): number {
  const marks = [
    ...log.records.slice(-1),
    ...log.markers.values(),
    ...log.committed.values(),
    ...log.positions.values(),
  ];
  const focusOffset = marks.sort((one, other) => one.at - other.at).at(-1)?.offset ?? log.end;
  const centeredStart = cellIndex(logSpace, focusOffset) - Math.floor(size / 2);
  const lastStart = cellIndex(logSpace, log.end) + 1 - size;
  return Math.max(0, Math.min(centeredStart, lastStart));
}
