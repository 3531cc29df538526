import { present } from '../../base/assert.js';
import { earliest, type Instant } from '../../base/time.js';
import { eventIdOf } from '../../model/event-id.js';
import { type BrokerOverrides, brokerSettings, type TopicOverrides, topicSettings } from '../config/broker-config.js';
import { configure } from '../config/settings.js';
import type { Api, Endpoint, Reply, Request, Respond } from '../protocol/api.js';
import type { RecordBatch } from '../protocol/record-batch.js';
import type { BrokerEvent, Emit, GroupView } from './broker-event.js';
import type { BrokerState } from './broker-state.js';
import { type FingerprintScope, fingerprintOf } from './fingerprint.js';
import { GroupCoordinator } from './group-coordinator.js';
import { type CommittedOffset, OffsetStore } from './offset-store.js';
import { type EventIdReader, Outages } from './outages.js';
import type { PartitionLog } from './partition-log.js';
import { Replies } from './replies.js';
import { createPartitions } from './requests/create-partitions.js';
import { deleteRecords } from './requests/delete-records.js';
import { fetch } from './requests/fetch.js';
import { heartbeat } from './requests/heartbeat.js';
import { impliedHeartbeats } from './requests/implied-heartbeats.js';
import { initProducerId } from './requests/init-producer-id.js';
import { joinGroup } from './requests/join-group.js';
import { leaveGroup } from './requests/leave-group.js';
import { listOffsets } from './requests/list-offsets.js';
import { metadata } from './requests/metadata.js';
import { offsetCommit } from './requests/offset-commit.js';
import { offsetFetch } from './requests/offset-fetch.js';
import { produce } from './requests/produce.js';
import { syncGroup } from './requests/sync-group.js';
import { Retention } from './retention.js';
import { Topics } from './topics.js';

type Handler<A extends Api> = (state: BrokerState, request: Request<A>, respond: Respond<A>) => void;

function neverWaits<A extends Api>(replyTo: (state: BrokerState, request: Request<A>) => Reply<A>): Handler<A> {
  return (state, request, respond) => respond(replyTo(state, request), request.now);
}

const handlers: { readonly [A in Api]: Handler<A> } = {
  CreatePartitions: neverWaits(createPartitions),
  DeleteRecords: neverWaits(deleteRecords),
  Fetch: fetch,
  Heartbeat: neverWaits(heartbeat),
  ImpliedHeartbeats: neverWaits(impliedHeartbeats),
  InitProducerId: neverWaits(initProducerId),
  JoinGroup: joinGroup,
  LeaveGroup: neverWaits(leaveGroup),
  ListOffsets: neverWaits(listOffsets),
  Metadata: neverWaits(metadata),
  OffsetCommit: neverWaits(offsetCommit),
  OffsetFetch: neverWaits(offsetFetch),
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
      emit,
      lastProducerId: 0,
    };
    this.#retention = new Retention(this.#state, startedAt);
  }

  handle<A extends Api>(request: Request<A>, respond: Respond<A>): void {
    if (this.outages.isDown && !request.ignoresOutage) return;
    handlers[request.api](this.#state, request, respond);
    this.#state.replies.flush(request.now);
  }

  /** When the broker next needs a tick; null if it has no timer running. Any request can change this. */
  nextInstant(): Instant | null {
    const { coordinator, replies } = this.#state;
    return earliest([coordinator.nextInstant(), replies.nextInstant(), this.#retention.nextInstant()]);
  }

  /** Fires the timers that are due at `now`. Skip no `nextInstant`; `Network.tick` shows how. */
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
  createTopic(topic: string, partitions: number, config: TopicOverrides = {}, now = this.#retention.startedAt): void {
    this.#state.topics.growTo(topic, partitions, configure(topicSettings, config), now);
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
