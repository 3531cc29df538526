// Computes the maximum space that each table and log needs during a run. Cards reserve it, so that the layout never
// shifts.

import type { Row } from '../../common/model/sql.js';
import type { Moment, Picture } from '../../output/picture/picture.js';
import { advance, type Scene, type SceneTable, sceneAt } from '../../output/picture/scene.js';
import type { ScenePartition } from '../../output/picture/scene-partition.js';
import { findViolatingMoments } from '../../output/picture/violating-moments.js';
import { shortenIds } from './short-id.js';
import { buildTableLines, buildTableNotes, measureHeight } from './table-lines.js';

export interface TableSpace {
  height: number;
  readonly rows: Set<Row>;
  /** The indexes of the columns that an update changes. */
  readonly updated: Set<number>;
  /** The length of the longest name among sessions that lock a row without changing it; 0 if there are none. */
  holderLength: number;
}

export interface LogSpace {
  readonly topic: string;
  readonly partition: number;
  /** The offset at which each cell begins, in order. A gap is one cell, however wide it is. */
  cells: number[];
  /** The length of the longest text in a cell. */
  characters: number;
  /** The values of all records that the log ever has. */
  readonly values: Set<string | null>;
  readonly consumers: Set<string>;
  readonly groups: Set<string>;
  /** The groups that ever have an offset in an open transaction. */
  readonly pending: Set<string>;
  hasLastStable: boolean;
  /** The number of replicas; 0 unless the topic declares them. */
  replicas: number;
}

export interface ReservedSpace {
  /** The space for each table and log, in the same order as the scene's append-only lists. */
  readonly tables: TableSpace[];
  readonly logs: LogSpace[];
  readonly unusedTopics: readonly string[];
  readonly last: Scene;
  /** The consumers that ever pause a partition. */
  readonly pausing: Set<string>;
  readonly harmful: ReadonlySet<Moment>;
}

export function emptyTableSpace(): TableSpace {
  return { height: 1, rows: new Set(), updated: new Set(), holderLength: 0 };
}

export function measureReservedSpace(picture: Picture): ReservedSpace {
  const scene = sceneAt(picture, 0);
  const room: ReservedSpace = {
    tables: [],
    logs: [],
    unusedTopics: picture.cast.find((member) => member.kind === 'broker')?.unusedTopics ?? [],
    last: scene,
    pausing: new Set(),
    harmful: findViolatingMoments(picture.moments),
  };
  for (const moment of [null, ...picture.moments]) {
    if (moment) advance(scene, moment);
    if (moment?.changes.length === 0 && !moment.breaches && !moment.message?.locks && !moment.message?.blockedBy)
      continue;
    for (const [index, table] of scene.tables.entries())
      room.tables[index] = growTable(scene, table, room.tables[index]);
    for (const consumer of scene.paused.keys()) room.pausing.add(consumer);
    for (const [index, log] of scene.partitions.entries()) room.logs[index] = growLog(log, room.logs[index]);
  }
  return room;
}

function growTable(scene: Scene, table: SceneTable, room = emptyTableSpace()): TableSpace {
  const lines = buildTableLines(scene, table);
  room.height = Math.max(room.height, measureHeight(lines) + buildTableNotes(scene, table).length);
  for (const { values, before, holder } of lines) {
    room.holderLength = Math.max(room.holderLength, holder?.length ?? 0);
    room.rows.add(values);
    for (const [index, value] of before?.entries() ?? []) if (value !== values[index]) room.updated.add(index);
  }
  return room;
}

function growLog(log: ScenePartition, known: LogSpace | undefined): LogSpace {
  const { topic, partition, start, end, positions, committed } = log;
  const room = known ?? {
    topic,
    partition,
    cells: [],
    characters: 0,
    values: new Set(),
    consumers: new Set(),
    groups: new Set(),
    pending: new Set(),
    hasLastStable: false,
    replicas: 0,
  };
  const cells = new Set(room.cells).add(start).add(end);
  for (const { offset, event, key, value } of log.records) {
    if (value !== undefined) room.values.add(value);
    cells.add(offset).add(offset + 1);
    room.characters = Math.max(room.characters, shortenIds(event ?? key ?? '').length);
  }
  for (const offset of log.markers.keys()) cells.add(offset).add(offset + 1);
  if (cells.size > room.cells.length) room.cells = [...cells].sort((one, other) => one - other);
  for (const consumer of positions.keys()) room.consumers.add(consumer);
  for (const group of committed.keys()) room.groups.add(group);
  for (const group of log.pending.keys()) room.pending.add(group);
  room.hasLastStable ||= log.lastStable !== undefined;
  room.replicas = log.replicas?.replicas.length ?? 0;
  return room;
}

/** The index of the cell that covers `offset`; -1 before the first cell, and the number of cells after the last. */
export function cellIndex({ cells }: LogSpace, offset: number): number {
  return offset > (cells.at(-1) ?? 0) ? cells.length : cells.findLastIndex((first) => first <= offset);
}

/** Returns the width in pixels needed to draw the log in one row, with two text lines per cell for the event. */
export function logWidth(room: LogSpace): number {
  return room.cells.length * Math.max(room.hasLastStable || room.replicas > 0 ? 92 : 66, 15 + 4 * room.characters);
}

/** Returns the width in pixels needed for a topic's logs and pin labels. */
export function topicWidth({ logs }: ReservedSpace, topic: string): number {
  return Math.max(180, ...logs.filter((log) => log.topic === topic).map(logWidth));
}

/** The topics that are drawn. */
export function topicsIn({ logs, unusedTopics }: ReservedSpace): string[] {
  return [...new Set(logs.map(({ topic }) => topic))].filter((topic) => !unusedTopics.includes(topic));
}

/** The index of the first of `size` cells around the latest change of the log. */
export function windowStart(log: ScenePartition, room: LogSpace, size: number): number {
  const marks = [
    ...log.records.slice(-1),
    ...log.markers.values(),
    ...log.committed.values(),
    ...log.positions.values(),
  ];
  const focus = marks.sort((one, other) => one.at - other.at).at(-1)?.offset ?? log.end;
  return Math.max(0, Math.min(cellIndex(room, focus) - Math.floor(size / 2), cellIndex(room, log.end) + 1 - size));
}
