import { present } from '../../base/assert.js';
import { earliest, type Instant } from '../../base/time.js';
import { eventIdOf } from '../../model/event-id.js';
import { type BrokerOverrides, brokerSettings, type TopicOverrides } from '../config/broker-config.js';
import { configure } from '../config/settings.js';
import { scenarioSetup } from '../config/topic-setup.js';
import type { Api, Endpoint, Reply, Request, Respond } from '../protocol/api.js';
import type { RecordBatch } from '../protocol/record-batch.js';
import type { BrokerEvent, Emit, GroupView, ReplicationView, ReplicaView } from './broker-event.js';
import type { BrokerState } from './broker-state.js';
import { type FingerprintScope, fingerprintOf } from './fingerprint.js';
import { GroupCoordinator } from './group-coordinator.js';
import { Memory, memoryOfState } from './memory.js';
import { type CommittedOffset, OffsetStore } from './offset-store.js';
import { type EventIdReader, Outages } from './outages.js';
import type { PartitionLog } from './partition-log.js';
import { syncErrorReply } from './rebalancer.js';
import { Replies } from './replies.js';
import { createPartitions } from './requests/create-partitions.js';
import { createTopics } from './requests/create-topics.js';
import { deleteRecords } from './requests/delete-records.js';
import { deleteTopics } from './requests/delete-topics.js';
import { describeConfigs } from './requests/describe-configs.js';
import { describeGroups } from './requests/describe-groups.js';
import { fetch } from './requests/fetch.js';
import { heartbeat } from './requests/heartbeat.js';
import { impliedHeartbeats } from './requests/implied-heartbeats.js';
import { initProducerId } from './requests/init-producer-id.js';
import { joinGroup } from './requests/join-group.js';
import { leaveGroup } from './requests/leave-group.js';
import { listGroups } from './requests/list-groups.js';
import { listOffsets } from './requests/list-offsets.js';
import { metadata } from './requests/metadata.js';
import { offsetCommit } from './requests/offset-commit.js';
import { offsetFetch } from './requests/offset-fetch.js';
import { offsetForLeaderEpoch } from './requests/offset-for-leader-epoch.js';
import { produce } from './requests/produce.js';
import { syncGroup } from './requests/sync-group.js';
import { Retention } from './retention.js';
import { Topics } from './topics.js';

type Handler<A extends Api> = (state: BrokerState, request: Request<A>, respond: Respond<A>) => void;

function neverWaits<A extends Api>(replyTo: (state: BrokerState, request: Request<A>) => Reply<A>): Handler<A> {
  return (state, request, respond) => respond(replyTo(state, request), request.now);
}

const handlers: { readonly [A in Api]: Handler<A> } = {
  AddOffsetsToTxn: neverWaits(() => ({ errorCode: 'INVALID_REQUEST' })),
  AddPartitionsToTxn: neverWaits(() => ({ topics: [] })),
  EndTxn: neverWaits(() => ({ errorCode: 'INVALID_REQUEST', producerId: -1, producerEpoch: -1 })),
  TxnOffsetCommit: neverWaits(() => ({ topics: [] })),
  CreatePartitions: neverWaits(createPartitions),
  CreateTopics: neverWaits(createTopics),
  DeleteRecords: neverWaits(deleteRecords),
  DeleteTopics: neverWaits(deleteTopics),
  DescribeConfigs: neverWaits(describeConfigs),
  DescribeGroups: neverWaits(describeGroups),
  Fetch: fetch,
  Heartbeat: neverWaits(heartbeat),
  ImpliedHeartbeats: neverWaits(impliedHeartbeats),
  InitProducerId: neverWaits(initProducerId),
  JoinGroup: joinGroup,
  LeaveGroup: neverWaits(leaveGroup),
  ListGroups: neverWaits(listGroups),
  ListOffsets: neverWaits(listOffsets),
  Metadata: neverWaits(metadata),
  OffsetCommit: neverWaits(offsetCommit),
  OffsetFetch: neverWaits(offsetFetch),
  OffsetForLeaderEpoch: neverWaits(offsetForLeaderEpoch),
  Produce: produce,
  SyncGroup: syncGroup,
};

/**
 * The simulated broker. Clients reach it only through `handle`; the other methods let its owner set it up, break it
 * and inspect it. It is synchronous and has no clock: each request and each `tick` brings the time.
 * Comments cite the rules of docs/kafka-rules.md; class names in parentheses refer to Apache Kafka's source.
 */
export class Broker implements Endpoint {
  readonly outages: Outages;
  readonly #state: BrokerState;
  readonly #retention: Retention;
  readonly #events: BrokerEvent[] = [];

  /** @throws KafkaRefusal ConfigException */
  constructor(overrides: BrokerOverrides = {}, startedAt: Instant = 0, readEventId: EventIdReader = eventIdOf) {
    const config = configure(brokerSettings, overrides);
    const emit: Emit = (change, at) => void this.#events.push({ ...change, at });
    const replies = new Replies();
    this.outages = new Outages(readEventId);
    this.#state = {
      config,
      topics: new Topics(),
      coordinator: new GroupCoordinator(config, emit, replies),
      offsets: new OffsetStore(),
      outages: this.outages,
      replies,
      memory: new Memory(() => this.storedBytes()),
      emit,
      lastProducerId: 0,
    };
    this.#retention = new Retention(this.#state, startedAt);
  }

  handle<A extends Api>(request: Request<A>, respond: Respond<A>): void {
    if (this.outages.isDown && !request.ignoresOutage) return;
    this.#state.memory.beginRequest();
    handlers[request.api](this.#state, request, respond);
    this.#state.replies.flush(request.now);
  }

  /** Drops the waiting Fetch or Produce that was to be answered through `respond`, because its client has gone. */
  abandon<A extends Api>(respond: Respond<A>): void {
    this.#state.replies.abandon(respond);
  }

  /** When the broker next needs a tick; null if it has no timer running. Any request can change this. */
  nextInstant(): Instant | null {
    const { coordinator, replies } = this.#state;
    return earliest([coordinator.nextInstant(), replies.nextInstant(), this.#retention.nextInstant()]);
  }

  /** Fires the timers that are due at `now`. On a virtual clock, skip no `nextInstant`; `Network.tick` shows how. */
  tick(now: Instant): void {
    const { coordinator, replies } = this.#state;
    coordinator.tick(now);
    replies.flush(now);
    this.#retention.tick(now);
  }

  /** Returns the events since the last call, in order. */
  takeEvents(): BrokerEvent[] {
    return this.#events.splice(0);
  }

  /** Takes only the report of the latest commit, so that its sender can order it among its own events. */
  takeLastCommit(): BrokerEvent & { readonly kind: 'offset-committed' } {
    const commit = present(
      this.#events.findLast((event) => event.kind === 'offset-committed'),
      'commit',
    );
    this.#events.splice(this.#events.lastIndexOf(commit), 1);
    return commit;
  }

  /** @throws KafkaRefusal ConfigException */
  createTopic(
    topic: string,
    partitions: number,
    config: TopicOverrides = {},
    now = this.#retention.startedAt,
    _replicas: number | null = null,
  ): void {
    this.#state.topics.create(topic, partitions, scenarioSetup(config), now);
  }

  /** From now on, a request that would take the state past `bytes` of memory fails and calls `onRefusal`. */
  limitMemory(bytes: number, onRefusal: () => void): void {
    this.#state.memory.limit(bytes, onRefusal);
  }

  /** An estimate, from above, of the memory that the state takes. */
  storedBytes(): number {
    const { topics, coordinator, offsets } = this.#state;
    return memoryOfState(topics.all(), coordinator.groups(), offsets);
  }

  /** Removes the member, if it is there, as the end of its session would (rule G4). */
  expireMember(groupId: string, memberId: string, now: Instant): void {
    const { coordinator, replies } = this.#state;
    const group = coordinator.group(groupId);
    const member = group?.members.get(memberId);
    if (!group || !member) return;
    coordinator.rebalancer.replyToSync(member, syncErrorReply('UNKNOWN_MEMBER_ID'), now);
    coordinator.rebalancer.remove(group, member, 'session-timeout', now);
    replies.flush(now);
  }

  /**
   * Appends a batch as compaction or a transaction marker leaves it: with offsets that have no record. Produce refuses
   * such a batch.
   * @throws KafkaRefusal an error of `PartitionLog.append`.
   */
  loadBatch(topic: string, partition: number, batch: RecordBatch, now: Instant): void {
    const { stored } = this.partition(topic, partition).append(batch, now);
    if (stored) this.#state.emit({ kind: 'batch-appended', clientId: '', topic, partition, batch: stored }, now);
  }

  /** The follower of each partition stops fetching, without leaving the in-sync replicas (rule P3). */
  pauseReplication(topic: string): void {
    for (const log of this.partitions(topic)) log.pauseReplication();
  }

  resumeReplication(topic: string, now: Instant): void {
    for (const log of this.partitions(topic)) log.resumeReplication();
    this.#state.replies.flush(now);
  }

  /** Promotes the follower of each partition to leader. Unreplicated records are lost (rule P3). */
  failOver(topic: string, now: Instant): void {
    for (const log of this.partitions(topic)) {
      const { partition, end: from } = log;
      log.failOver();
      if (log.end < from) this.#state.emit({ kind: 'log-truncated', topic, partition, from, to: log.end }, now);
    }
    this.#state.replies.flush(now);
  }

  /**
   * Changes a node for all topics that declare their replicas. A `stalled` node stops fetching as a follower, a
   * `stopped` one also gives up its leadership, and a `running` one catches up at once.
   */
  setNode(node: number, state: ReplicaView['state'], now: Instant): void {
    this.#state.emit({ kind: 'node-changed', node, state }, now);
  }

  /** Null unless the topic declares its replicas. */
  replication(_topic: string, _partition: number): ReplicationView | null {
    return null;
  }

  /** Null if no topic has this id. */
  topicName(topicId: string): string | null {
    return this.#state.topics.withId(topicId)?.name ?? null;
  }

  /** Null if the topic does not exist. */
  topicId(topic: string): string | null {
    return this.#state.topics.named(topic)?.id ?? null;
  }

  /** Empty if the topic does not exist. */
  partitions(topic: string): readonly PartitionLog[] {
    return this.#state.topics.partitions(topic);
  }

  partition(topic: string, partition: number): PartitionLog {
    return present(this.#state.topics.partition(topic, partition), `partition ${topic}-${partition}`);
  }

  committed(group: string, topic: string, partition: number): CommittedOffset | null {
    return this.#state.offsets.get(group, topic, partition);
  }

  /** All groups, in creation order. */
  groups(): readonly GroupView[] {
    return this.#state.coordinator.groups().map((group) => group.view());
  }

  /** The broker's state as plain data, for comparing schedules. */
  fingerprint(scope: FingerprintScope): unknown {
    return fingerprintOf(this.#state, scope);
  }
}
