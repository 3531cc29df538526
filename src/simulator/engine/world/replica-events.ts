import type { Broker } from '../../../servers/kafka/broker/broker.ts';
import type { BrokerEvent, ReplicationView } from '../../../servers/kafka/broker/broker-event.ts';
import { lastOffsetOf } from '../../../servers/kafka/protocol/record-batch.ts';
import { inSyncBrokers, type ReplicasChanged } from '../../trace/log-event.ts';
import type { WorldState } from '../../trace/world-state.ts';

interface TouchedPartition {
  readonly topic: string;
  readonly partition: number;
  /** The leader's log end after the events so far. */
  end: number;
  lastEvent: ReplicasChanged | null;
}

/**
 * Tracks replica state across one batch of broker events. The broker does not report when a replica copies a record,
 * but the trace needs every log end offset.
 */
export class ReplicaEvents {
  readonly broker: Broker;
  readonly world: WorldState;
  readonly #touched = new Map<string, TouchedPartition>();

  constructor(broker: Broker, world: WorldState) {
    this.broker = broker;
    this.world = world;
  }

  /** Call it with every event, in order. */
  track(event: BrokerEvent): ReplicasChanged[] {
    switch (event.kind) {
      case 'replicas-changed': {
        const touched = this.#touch(event.topic, event.partition);
        return toChangeEvents(touched, event, event.election);
      }
      case 'batch-appended':
        this.#setEnd(event, lastOffsetOf(event.batch) + 1);
        return [];
      case 'marker-appended':
        this.#setEnd(event, event.offset + 1);
        return [];
      case 'log-truncated':
        this.#setEnd(event, event.to);
        return [];
      case 'partitions-added':
        this.touchTopic(event.topic);
        return [];
      case 'node-changed':
        for (const topic of this.world.partitions.keys()) this.touchTopic(topic);
        return [];
      default:
        return [];
    }
  }

  touchTopic(topic: string): void {
    for (const { partition } of this.broker.partitions(topic)) this.#touch(topic, partition);
  }

  /** Returns events for the changes in the affected partitions that are not reported yet. */
  remainingChanges(): ReplicasChanged[] {
    return [...this.#touched.values()].flatMap((touched) => {
      const { topic, partition } = touched;
      const view = this.broker.replication(topic, partition);
      return view ? toChangeEvents({ ...touched, end: this.broker.partition(topic, partition).end }, view, null) : [];
    });
  }

  #setEnd({ topic, partition }: Pick<TouchedPartition, 'topic' | 'partition'>, end: number): void {
    if (this.broker.replication(topic, partition)) this.#touch(topic, partition).end = end;
  }

  #touch(topic: string, partition: number): TouchedPartition {
    const key = `${partition} ${topic}`;
    const log = this.world.partitions.get(topic)?.[partition];
    const touched = this.#touched.get(key) ?? {
      topic,
      partition,
      end: log?.end ?? 0,
      lastEvent: log?.replicas ?? null,
    };
    this.#touched.set(key, touched);
    return touched;
  }
}

/** Returns an event for the new replica state, or none if the trace already has it. */
function toChangeEvents(
  touched: TouchedPartition,
  view: ReplicationView,
  election: 'clean' | 'unclean' | null,
): ReplicasChanged[] {
  const { topic, partition, end, lastEvent } = touched;
  const { leader, leaderEpoch, heldAt: heldHighWatermark } = view;
  const replicas = view.replicas.map(({ node, end: replicaEnd, isInSync, state }) => ({
    broker: node,
    logEnd: replicaEnd ?? end,
    inSync: isInSync,
    state,
  }));
  const state = {
    kind: 'replicas-changed',
    topic,
    partition,
    leader,
    leaderEpoch,
    highWatermark: heldHighWatermark ?? end,
    replicas,
  } as const;
  const isUnchanged = lastEvent && JSON.stringify({ ...state, change: lastEvent.change }) === JSON.stringify(lastEvent);
  if (isUnchanged) return [];
  touched.lastEvent = { ...state, change: classifyChange(state, lastEvent, election) };
  return [touched.lastEvent];
}

function classifyChange(
  after: Omit<ReplicasChanged, 'change'>,
  before: ReplicasChanged | null,
  election: 'clean' | 'unclean' | null,
): ReplicasChanged['change'] {
  if (election !== null) return election === 'clean' ? 'election' : 'unclean-election';
  if (!before) return 'progress';
  if (after.leader === null && before.leader !== null) return 'offline';
  return inSyncBrokers(after).join() === inSyncBrokers(before).join() ? 'progress' : 'in-sync';
}
