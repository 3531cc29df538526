// The state of a picture's world at one moment. Every `at` counts moments from 1; 0 is the start.

import type { Row } from '../../common/model/sql.ts';
import { databaseId } from './nodes.ts';
import type {
  Message,
  Moment,
  ParticipantState,
  Picture,
  PictureChange,
  PictureRowChange,
  PictureViolation,
} from './picture.ts';
import { ScenePartition } from './scene-partition.ts';

export interface SceneRow {
  /** A stable row id, assigned in insertion order. Updates do not change it. */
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
  /** Violations, keyed by row id. */
  readonly breaches: Map<number, PictureViolation>;
}

interface SceneTransaction {
  readonly database: string;
  readonly session: string;
  readonly rows: readonly PictureRowChange[];
  readonly locks: NonNullable<Message['locks']>[];
}

type PartitionsByTopic = Map<string, readonly number[]>;

export interface Scene {
  at: number;
  elapsed: number;
  isBrokerUp: boolean;
  readonly tables: SceneTable[];
  readonly partitions: ScenePartition[];
  /** The open transactions, oldest first. */
  readonly transactions: SceneTransaction[];
  /** Kafka transactions, keyed by `transactional.id`. */
  readonly kafkaTransactions: Map<
    string,
    Extract<PictureChange, { kind: 'kafka-transaction' }> & { readonly at: number }
  >;
  /** Assigned partitions, keyed by consumer. If the group reads only one topic, the topic key is the empty string. */
  readonly assignments: Map<string, PartitionsByTopic>;
  readonly paused: Map<string, PartitionsByTopic>;
  readonly evicted: Set<string>;
  readonly fenced: Set<string>;
  /** Participant states. A participant without an entry is running. */
  readonly states: Map<string, ParticipantState>;
  readonly effects: (Extract<PictureChange, { kind: 'effect' }> & { readonly at: number })[];
  /** The latest moment of each operation whose request or reply is still in flight, by message id. */
  readonly inFlight: Map<number, Moment>;
  /** Each participant's latest moment with a message or an outcome. A crash or a stop erases it. */
  readonly memory: Map<string, Moment>;
  /** The statements that wait for a lock, by message id. */
  readonly waits: Map<number, { readonly actor: string; readonly message: Message }>;
  /** The invariant violations so far. */
  readonly breaches: PictureViolation[];
  /** The moment that caused each violation. */
  readonly brokenAt: Map<PictureViolation, number>;
}

/** The state after a moment. All changes from `firstMerged` on count as made in that moment. */
export function sceneAt(picture: Picture, momentNumber: number, firstMerged = momentNumber): Scene {
  const scene: Scene = {
    at: 0,
    elapsed: 0,
    isBrokerUp: true,
    tables: [],
    partitions: [],
    transactions: [],
    kafkaTransactions: new Map(),
    assignments: new Map(),
    paused: new Map(),
    evicted: new Set(),
    fenced: new Set(),
    states: new Map(),
    effects: [],
    inFlight: new Map(),
    memory: new Map(),
    waits: new Map(),
    breaches: [],
    brokenAt: new Map(),
  };
  for (const node of picture.cast) {
    if (node.kind === 'database') for (const { name } of node.tables) getOrAddTable(scene, node.name, name);
  }
  for (const change of picture.initial) applyChange(scene, change);
  for (const moment of picture.moments.slice(0, Math.max(0, momentNumber))) {
    const isMerged = firstMerged < momentNumber && scene.at + 1 >= firstMerged;
    // `advance` adds 1, so the changes of a merged moment count as made at `momentNumber`.
    if (isMerged) scene.at = momentNumber - 1;
    advance(scene, moment);
  }
  return scene;
}

/** The milliseconds from the start of the run to the end of a moment. */
export function elapsedAt({ moments }: Picture, momentNumber: number): number {
  const changes = moments.slice(0, momentNumber).flatMap((moment) => moment.changes);
  return changes.findLast((change) => change.kind === 'clock')?.elapsed ?? 0;
}

/** Applies one moment to `scene`, in place. */
export function advance(scene: Scene, moment: Moment): void {
  const { actor, message, outcome } = moment;
  scene.at += 1;
  if (message?.client === 'waiting') scene.inFlight.set(message.id, moment);
  else if (message) scene.inFlight.delete(message.id);
  const isRemembered = message ? message.client !== 'crashed' : Boolean(outcome);
  if (actor !== null && isRemembered) scene.memory.set(actor, moment);
  if (actor !== null && message?.client === 'waiting' && message.blockedBy)
    scene.waits.set(message.id, { actor, message });
  else if (message) scene.waits.delete(message.id);
  for (const change of moment.changes) applyChange(scene, change);
  if (message?.locks) {
    const { locks, to } = message;
    const holder = scene.transactions.find(
      ({ database, session }) => databaseId(database) === to && session === locks.session,
    );
    holder?.locks.push(locks);
  }
  for (const violation of moment.breaches ?? []) addViolation(scene, violation);
}

/** Records a violation. An affected row stays highlighted after later updates. */
function addViolation(scene: Scene, violation: PictureViolation): void {
  scene.breaches.push(violation);
  scene.brokenAt.set(violation, violation.earlier?.at ?? scene.at);
  for (const subject of violation.subjects) {
    if (subject.kind !== 'row') continue;
    const { rows, breaches } = getOrAddTable(scene, subject.database, subject.table);
    for (const { id, values } of rows) if (isSameRow(values, subject.row)) breaches.set(id, violation);
  }
}

export function isSameRow(left: Row | null, right: Row | null): boolean {
  return left !== null && left.length === right?.length && left.every((value, index) => value === right[index]);
}

export function getOrAddTable({ tables }: Scene, database: string, name: string): SceneTable {
  let table = tables.find((other) => other.database === database && other.name === name);
  if (!table) {
    table = { database, name, rows: [], deleted: [], breaches: new Map() };
    tables.push(table);
  }
  return table;
}

function getOrAddPartition({ partitions }: Scene, topic: string, partition: number): ScenePartition {
  let log = partitions.find((other) => other.partition === partition && other.topic === topic);
  if (!log) {
    log = new ScenePartition(topic, partition);
    partitions.push(log);
  }
  return log;
}

function applyChange(scene: Scene, change: PictureChange): void {
  switch (change.kind) {
    case 'row':
      changeRow(getOrAddTable(scene, change.database, change.table), change, scene.at);
      break;
    case 'transaction': {
      const { database, session, rows } = change;
      const transactions = scene.transactions;
      const index = transactions.findIndex((other) => other.database === database && other.session === session);
      const locks = transactions[index]?.locks ?? [];
      const isOpen = index >= 0;
      if (rows && isOpen) transactions[index] = { database, session, rows, locks };
      else if (rows) transactions.push({ database, session, rows, locks });
      else if (isOpen) transactions.splice(index, 1);
      break;
    }
    case 'partitions':
      for (let partition = 0; partition < change.count; partition++) getOrAddPartition(scene, change.topic, partition);
      break;
    case 'assignment':
    case 'paused': {
      const byConsumer = change.kind === 'paused' ? scene.paused : scene.assignments;
      const byTopic: PartitionsByTopic = byConsumer.get(change.consumer) ?? new Map();
      byTopic.set(change.topic ?? '', change.partitions);
      byConsumer.set(change.consumer, byTopic);
      break;
    }
    case 'kafka-transaction':
      changeKafkaTransaction(scene, change);
      break;
    case 'eviction':
      if (change.isEvicted) scene.evicted.add(change.consumer);
      else scene.evicted.delete(change.consumer);
      break;
    case 'participant':
      scene.states.set(change.name, change.state);
      if (change.state === 'running' || change.state === 'frozen') break;
      for (const byProcess of [scene.memory, scene.paused, scene.fenced]) byProcess.delete(change.name);
      for (const [id, { actor }] of scene.waits) if (actor === change.name) scene.waits.delete(id);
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
      getOrAddPartition(scene, change.topic, change.partition).apply(change, scene.at);
  }
}

function changeKafkaTransaction(scene: Scene, change: Extract<PictureChange, { kind: 'kafka-transaction' }>): void {
  const { transaction, producer, state, fenced } = change;
  scene.kafkaTransactions.set(transaction, { ...change, at: scene.at });
  if (state === 'ready') scene.fenced.delete(producer ?? '');
  if (fenced !== undefined) scene.fenced.add(fenced);
  if (state === 'open') return;
  for (const { pending } of scene.partitions)
    for (const [group, pendingOffset] of pending) if (pendingOffset.transaction === transaction) pending.delete(group);
}

function changeRow({ rows, deleted }: SceneTable, { change, before, after }: PictureRowChange, at: number): void {
  if (change === 'truncate') {
    for (const row of rows.splice(0)) deleted.push({ ...row, at });
    return;
  }
  const index = before ? rows.findIndex(({ values }) => isSameRow(values, before)) : -1;
  const storedRow = rows[index];
  if (!storedRow) {
    if (after) rows.push({ id: rows.length + deleted.length, values: after, before, at });
  } else if (after) {
    const valuesBeforeMoment = storedRow.at === at ? storedRow.before : storedRow.values;
    rows[index] = { id: storedRow.id, values: after, before: valuesBeforeMoment, at };
  } else {
    rows.splice(index, 1);
    deleted.push({ ...storedRow, at });
  }
}
