// The state of a picture's world at one moment. Every `at` counts moments from 1; 0 is the start.

import { OffsetLog } from '../model/offset-log.js';
import type { Row } from '../model/sql.js';
import type { Change, Moment, ParticipantState, Picture, PictureRecord, PictureRowChange } from './picture.js';

export interface SceneRow {
  /** Stays the same when the row is updated, and grows in insertion order. */
  readonly id: number;
  readonly values: Row;
  /** The values before the last update; null for a new row. */
  readonly before: Row | null;
  readonly at: number;
}

export interface SceneTable {
  readonly database: string;
  readonly name: string;
  /** The committed rows in insertion order. */
  readonly rows: SceneRow[];
  readonly deleted: SceneRow[];
}

export interface Pin {
  readonly offset: number;
  readonly before: number | null;
  readonly at: number;
}

type SceneRecord = PictureRecord & { readonly at: number };

export class ScenePartition extends OffsetLog<SceneRecord> {
  /** By group. */
  readonly committed = new Map<string, Pin>();
  /** By consumer. */
  readonly positions = new Map<string, Pin>();

  constructor(
    readonly topic: string,
    readonly partition: number,
  ) {
    super(({ offset }) => offset);
  }

  get records(): readonly SceneRecord[] {
    return this.entries;
  }
}

export interface SceneTransaction {
  readonly database: string;
  readonly session: string;
  readonly rows: readonly PictureRowChange[];
}

export interface Scene {
  at: number;
  elapsed: number;
  isBrokerUp: boolean;
  readonly tables: SceneTable[];
  readonly partitions: ScenePartition[];
  /** The open transactions, oldest first. */
  readonly transactions: SceneTransaction[];
  readonly assignments: Map<string, readonly number[]>;
  readonly evicted: Set<string>;
  /** A participant without an entry is running. */
  readonly states: Map<string, ParticipantState>;
  readonly effects: (Extract<Change, { kind: 'effect' }> & { readonly at: number })[];
  /** The latest moment of each operation whose request or reply is still in flight, by message id. */
  readonly inFlight: Map<number, Moment>;
  /** Each participant's latest moment with a message or an outcome. A crash or a stop erases it. */
  readonly memory: Map<string, Moment>;
}

/** The state after the first `at` moments. */
export function sceneAt(picture: Picture, at: number): Scene {
  const scene: Scene = {
    at: 0,
    elapsed: 0,
    isBrokerUp: true,
    tables: [],
    partitions: [],
    transactions: [],
    assignments: new Map(),
    evicted: new Set(),
    states: new Map(),
    effects: [],
    inFlight: new Map(),
    memory: new Map(),
  };
  for (const member of picture.cast) {
    if (member.kind === 'database') for (const { name } of member.tables) tableOf(scene, member.name, name);
  }
  for (const change of picture.initial) applyChange(scene, change);
  for (const moment of picture.moments.slice(0, Math.max(0, at))) advance(scene, moment);
  return scene;
}

/** Changes `scene` in place. */
export function advance(scene: Scene, moment: Moment): void {
  const { actor, message, outcome } = moment;
  scene.at += 1;
  if (message?.client === 'waiting') scene.inFlight.set(message.id, moment);
  else if (message) scene.inFlight.delete(message.id);
  if (actor !== null && (message ? message.client !== 'crashed' : outcome)) scene.memory.set(actor, moment);
  for (const change of moment.changes) applyChange(scene, change);
}

export function isSameRow(left: Row | null, right: Row | null): boolean {
  return left !== null && left.length === right?.length && left.every((value, index) => value === right[index]);
}

/** Adds an empty table if the scene does not have it yet. */
export function tableOf({ tables }: Scene, database: string, name: string): SceneTable {
  let table = tables.find((other) => other.database === database && other.name === name);
  if (!table) {
    table = { database, name, rows: [], deleted: [] };
    tables.push(table);
  }
  return table;
}

function partitionOf({ partitions }: Scene, topic: string, partition: number): ScenePartition {
  let log = partitions.find((other) => other.partition === partition && other.topic === topic);
  if (!log) {
    log = new ScenePartition(topic, partition);
    partitions.push(log);
  }
  return log;
}

function applyChange(scene: Scene, change: Change): void {
  switch (change.kind) {
    case 'row':
      changeRow(tableOf(scene, change.database, change.table), change, scene.at);
      break;
    case 'transaction': {
      const { database, session, rows } = change;
      const open = scene.transactions;
      const index = open.findIndex((other) => other.database === database && other.session === session);
      open.splice(index < 0 ? open.length : index, 1, ...(rows ? [{ database, session, rows }] : []));
      break;
    }
    case 'partitions':
      for (let partition = 0; partition < change.count; partition++) partitionOf(scene, change.topic, partition);
      break;
    case 'assignment':
      scene.assignments.set(change.consumer, change.partitions);
      break;
    case 'eviction':
      if (change.isEvicted) scene.evicted.add(change.consumer);
      else scene.evicted.delete(change.consumer);
      break;
    case 'participant':
      scene.states.set(change.name, change.state);
      if (change.state === 'crashed' || change.state === 'stopped') scene.memory.delete(change.name);
      break;
    case 'broker':
      scene.isBrokerUp = change.isUp;
      break;
    case 'effect':
      scene.effects.push({ ...change, at: scene.at });
      break;
    case 'clock':
      scene.elapsed = change.elapsed;
      break;
    default:
      changeLog(partitionOf(scene, change.topic, change.partition), change, scene.at);
  }
}

function changeRow({ rows, deleted }: SceneTable, { change, before, after }: PictureRowChange, at: number): void {
  if (change === 'truncate') {
    for (const row of rows.splice(0)) deleted.push({ ...row, at });
    return;
  }
  const index = before ? rows.findIndex(({ values }) => isSameRow(values, before)) : -1;
  const old = rows[index];
  if (!old) {
    if (after) rows.push({ id: rows.length + deleted.length, values: after, before, at });
  } else if (after) {
    rows[index] = { id: old.id, values: after, before: old.at === at ? old.before : old.values, at };
  } else {
    rows.splice(index, 1);
    deleted.push({ ...old, at });
  }
}

function changeLog(log: ScenePartition, change: Extract<Change, { partition: number }>, at: number): void {
  switch (change.kind) {
    case 'record':
      // An old trace may show a truncation only as an offset that is used again.
      if (change.offset < log.end) log.truncate(change.offset);
      log.append({ offset: change.offset, key: change.key, event: change.event, at });
      break;
    case 'log-start':
      log.deleteBefore(change.offset);
      break;
    case 'log-end':
      log.truncate(change.offset);
      break;
    case 'committed':
      movePin(log.committed, change.group, change.offset, at);
      break;
    case 'position':
      movePin(log.positions, change.consumer, change.offset, at);
      break;
  }
}

function movePin(pins: Map<string, Pin>, owner: string, offset: number | null, at: number): void {
  const before = pins.get(owner)?.offset ?? null;
  if (offset === null) pins.delete(owner);
  else if (offset !== before) pins.set(owner, { offset, before, at });
}
