import type { Process } from '../engine/process.js';
import { isSqlOperation } from '../model/names.js';
import type { TraceEvent } from '../trace/event.js';
import type { WorldState } from '../trace/world-state.js';
import type { Deed } from './move.js';

/** What everyone can meet besides PostgreSQL. */
export interface SharedState {
  readonly memory: unknown;
  /** Where the log of each partition ends. */
  readonly ends: Readonly<Record<string, number>>;
  /** The senders of requests that have not arrived yet, in the order in which they were sent. */
  readonly senders: readonly string[];
  /** Whether some of it belongs to actors, so that the same means something else to another one. */
  readonly isOwned: boolean;
}

/** A process, or an actor with a script. */
export interface Acting {
  readonly name: string;
  /** The names of its sessions. */
  readonly sessions: readonly string[];
}

/** Where a consumer stands in a partition. */
export interface Position {
  /** The key of the partition in {@link SharedState.ends}. */
  readonly log: string;
  readonly partition: number;
  /** Null where it has no position. */
  readonly offset: number | null;
}

/** What concerns one process or actor alone. */
export interface OwnState {
  /** What it knows. */
  readonly memory: unknown;
  /** What it would do next; null where it can do nothing. */
  readonly next: Deed | null;
  /** Which operation of that name `next` is in its unit of work, from 1. `memory` implies it, so it adds no states. */
  readonly occurrence: number;
  /** Its positions where it would fetch: it does so once a log goes further. Null where it would not. */
  readonly reads: readonly Position[] | null;
  /** Whether its fetch takes records of any partition, so that it matters which one answers first. */
  readonly readsAny: boolean;
  /** What can change this besides its own moves: answers that others let go on, news where it rests, or all that others do. */
  readonly changedBy: 'nothing' | 'answers' | 'news' | 'anything';
}

/** What a process would do next; null for one that waits, stands still or has nothing to do. */
export function nextDeed({ state, next }: Process): Deed | null {
  if (state === 'dead') return 'restart';
  return state === 'ready' ? (next?.name ?? null) : null;
}

export function positionsOf(state: WorldState, name: string): readonly Position[] {
  const topic = state.groups.get(state.processes.get(name)?.group ?? '')?.topic;
  if (topic === undefined) return [];
  return state
    .partitionsOf(name)
    .map((partition) => ({ log: `${topic}-${partition}`, partition, offset: state.position(name, topic, partition) }));
}

/**
 * Whether the first poll of a reader may find other positions than those that it was started with: another reader of its
 * group can commit before, or a record can come before it looks for the end.
 */
export function mayBeginElsewhere(state: WorldState, name: string): boolean {
  const group = state.groups.get(state.processes.get(name)?.group ?? '');
  if (!group) return false;
  const isOpen = state.partitionsOf(name).some((each) => state.committed(group.name, group.topic, each) === null);
  return state.readers(group.name).length > 1 || (isOpen && group.reset !== 'earliest');
}

/** Whether the program of a process may read what has been committed from a replication slot. */
export function readsChanges({ program }: Process): boolean {
  return program.variant.sends?.['read-changes'] !== 0;
}

/** Whether everything that has happened concerns the sessions of one client, and what it makes of the answers. */
export function concernsSessions(events: readonly TraceEvent[]): boolean {
  return events.every((event) => {
    if (event.kind === 'operation') return isSqlOperation(event.name);
    if (event.kind === 'process') return event.state === 'crashed';
    return event.kind === 'rows-committed' || event.kind === 'session-ended' || event.kind === 'concluded';
  });
}
