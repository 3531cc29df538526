import type { Instant } from '../../common/base/time.ts';
import type { FaultKind } from '../../common/model/fault.ts';
import { isSqlOperation } from '../../common/model/names.ts';
import { parseRowCount } from '../../common/model/sql.ts';
import type { FingerprintScope } from '../../servers/kafka/broker/fingerprint.ts';
import type { ModuleChoice } from '../../simulator/engine/participants/module-runtime.ts';
import type { Process } from '../../simulator/engine/participants/process.ts';
import type { OperationDone, TraceEvent } from '../../simulator/trace/event.ts';
import type { WorldState } from '../../simulator/trace/world-state.ts';
import type { UninjectedError } from './error-tracker.ts';
import type { MoveAction, OptionalAction, StepFaultPoint } from './move.ts';
import type { LogEnds, Position } from './positions.ts';
import type { Script } from './script.ts';
import type { StandbyState } from './standby.ts';
import type { TimeDependence } from './time-use.ts';

/** The state outside PostgreSQL that all participants share, such as Kafka's logs and committed offsets. */
export interface SharedState {
  /** Plain data, used only to tell states apart. */
  readonly fingerprint: unknown;
  /** The current time; null if the result of a PostgreSQL-only move does not depend on the time. */
  readonly clock: Instant | null;
  readonly logEnds: LogEnds;
  /** The senders of requests in flight, in sending order. */
  readonly senders: readonly string[];
  /** True if participants are not interchangeable, because one owns a request in flight or a replication slot. */
  readonly dependsOnNames: boolean;
}

export interface ParticipantSessions {
  readonly name: string;
  /** Plain session names, not the keys that `sessionKey` builds. */
  readonly sessions: readonly string[];
}

/** The state of one participant. */
export interface LocalState {
  /** Plain data, used only to tell states apart. */
  readonly fingerprint: unknown;
  /** The participant's next action; null if it cannot move. */
  readonly next: MoveAction | null;
  /** For a live module, everything that it can do next. `next` is the first. */
  readonly choices?: readonly ModuleChoice[];
  /** For a module, whether it has a timer. For the clock, whether it may move to one. */
  readonly awaitsTimer?: boolean;
  /** For the clock of a search with a pause; see `pause.ts`. */
  readonly pause?: 'planned' | 'straggling';
  /** Whether a module may stay frozen after the pause. */
  readonly mayStraggle?: true;
  /** An extra move that is offered when nothing but the clock can move. */
  readonly atRest?: OptionalAction;
  /** Present for a process that shares a partition with another one, until it stands by. */
  readonly standby?: StandbyState;
  /** Whether a process waits for a reply. It is implied by `fingerprint`. */
  readonly isWaiting?: boolean;
  /** Present if `next` is a step that faults can hit. */
  readonly sends?: StepFaultPoint;
  /** The faults of `next` that the Kafka client retries, and that may therefore also last until it gives up. */
  readonly retriedFaults?: readonly FaultKind[];
  /** Set if the next fetch takes a record from the program's batch. It sends nothing that a fault could hit. */
  readonly hasBatch?: true;
  /** Whether a graceful shutdown differs from a crash. It is implied by `fingerprint`. */
  readonly closesGracefully?: boolean;
  /** The 1-based occurrence of `next` within the unit of work. It is implied by `fingerprint`, so it adds no states. */
  readonly occurrence: number;
  /** The line of inline code that sends `next`. It is implied by `fingerprint` too. */
  readonly codeLine?: number | null;
  /**
   * The consumer's positions if the next action is a fetch, otherwise null. The fetch is enabled once any position is
   * not at its log end.
   */
  readonly fetchPositions: readonly Position[] | null;
  /** If true, the search tries each partition with unread records as the first one. */
  readonly fetchesAnyPartition: boolean;
  /**
   * How other participants' moves can change this state: by unblocking or notifying a participant, by waking an idle one, or
   * in any way if its consumer group assigns its partitions and another member or a transactional producer moves.
   */
  readonly changedBy: 'nothing' | 'unblocking' | 'wake-up' | 'anything';
  /** Whether the clock can change this state in any way, as a timeout does. */
  readonly hasTimer: boolean;
  /** See `ModuleLoop.mayRebalance`. */
  readonly mayRebalance?: boolean;
  readonly errors?: readonly UninjectedError[];
}

/** The parts of the broker's state that can affect this run. */
export function computeBrokerScope({ steps }: Script, time: TimeDependence): FingerprintScope {
  // Only `ack` sends a record with a previously assigned sequence number. Any other send uses the next number.
  const retryingActors = [...steps].filter(([, actorSteps]) => actorSteps.some(({ step }) => step.action === 'ack'));
  return {
    timestamps: time.inRecords,
    timers: time.isClockRead,
    commitTimes: time.kafkaDataExpires && time.offsetsExpire,
    retryingProducers: retryingActors.map(([actor]) => actor),
  };
}

/** Returns the process's next action, or null if it is waiting, asleep, frozen or idle. */
export function nextActionOf({ state, nextCall, isAsleep }: Process): MoveAction | null {
  if (state === 'dead') return 'restart';
  return state === 'ready' && !isAsleep ? (nextCall?.name ?? null) : null;
}

/** Whether the process's program may read from a replication slot. */
export function readsChanges({ program }: Process): boolean {
  return program.variant.sends?.['read-changes'] !== 0;
}

/** Whether the events are limited to database sessions and to what a client does by itself. Neither reads the shared state. */
export function isDatabaseOnly(events: readonly TraceEvent[]): boolean {
  return events.every((event) => {
    if (event.kind === 'operation') return isSqlOperation(event.name) || event.name === 'respond';
    if (event.kind === 'position-moved') return event.cause === 'seek';
    if (event.kind === 'process') return event.state === 'crashed';
    return event.kind === 'rows-committed' || event.kind === 'session-ended' || event.kind === 'concluded';
  });
}

/**
 * Whether the participant's transactions can unblock group members. A member waiting in poll gets its position when the
 * transaction that holds its group's offset ends.
 */
export function canUnblockMembers({ processes }: WorldState, name: string): boolean {
  if (processes.get(name)?.transactionalId === undefined) return false;
  return [...processes.values()].some(({ partitions }) => partitions === null);
}

export function touchedRows({ name, result }: OperationDone): boolean {
  if (name === 'fetch' || result?.kind !== 'sql') return false;
  return result.rows.length > 0 || (parseRowCount(result.tag) ?? 0) > 0;
}
