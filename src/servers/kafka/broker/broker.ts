import { assertDefined } from '../../../common/base/assert.ts';
import { earliest, type Instant } from '../../../common/base/time.ts';
import { extractEventId } from '../../../common/model/event-id.ts';
import {
  type BrokerOverrides,
  brokerSettings,
  inheritedTopicSettings,
  type TopicOverrides,
} from '../config/broker-config.ts';
import { configure } from '../config/settings.ts';
import { declaredSetup } from '../config/topic-setup.ts';
import type { Api, Endpoint, Request, Respond } from '../protocol/api.ts';
import type { RecordBatch } from '../protocol/record-batch.ts';
import type { AwaitedMember } from './base-group.ts';
import type { BrokerEvent, EmitEvent, GroupView, ReplicationView } from './broker-event.ts';
import type { BrokerState } from './broker-state.ts';
import type { CommittedOffset } from './committed-offset.ts';
import { createCleanerCheck } from './compaction/cleaner.ts';
import { type FingerprintScope, fingerprintBroker } from './fingerprint.ts';
import { GroupCoordinator } from './group-coordinator.ts';
import { MemoryBudget, memoryOfState, memoryOfTransactions } from './memory.ts';
import { OffsetStore } from './offset-store.ts';
import { type EventIdReader, Outages } from './outages.ts';
import type { PartitionLog } from './partition-log.ts';
import type { PeriodicCheck } from './periodic-check.ts';
import type { NodeState } from './replicas/replica-set.ts';
import { changeReplicas, createLagCheck } from './replicas/replication.ts';
import { ReplyQueue } from './replies.ts';
import { handlers } from './requests/handlers.ts';
import { createRetentionChecks } from './retention.ts';
import { Topics } from './topics.ts';
import { createTransactionChecks } from './transactions/timeouts.ts';
import { TransactionCoordinator } from './transactions/transaction-coordinator.ts';

/**
 * The simulated broker. Clients use only `handle`; the other methods are for setup, fault injection and inspection. It
 * is synchronous and has no clock: the time is passed in with each request and `tick`. Comments cite the rules in
 * docs/development/kafka-rules; class names in parentheses refer to Apache Kafka's source.
 */
export class Broker implements Endpoint {
  readonly outages: Outages;
  readonly #state: BrokerState;
  #checks: readonly PeriodicCheck[];
  readonly #cleanupChecks: readonly PeriodicCheck[];
  readonly #startedAt: Instant;
  readonly #events: BrokerEvent[] = [];

  /** @throws KafkaRejection ConfigException */
  constructor(overrides: BrokerOverrides = {}, startedAt: Instant = 0, readEventId: EventIdReader = extractEventId) {
    const config = configure(brokerSettings, overrides);
    const emit: EmitEvent = (change, at) => void this.#events.push({ ...change, at });
    const replies = new ReplyQueue();
    this.outages = new Outages(readEventId);
    const offsets = new OffsetStore();
    const memory = new MemoryBudget(() => this.storedBytes());
    const state: BrokerState = {
      config,
      topics: new Topics(config['node.id'], inheritedTopicSettings(overrides)),
      coordinator: new GroupCoordinator(config, emit, replies),
      offsets,
      outages: this.outages,
      replies,
      memory,
      emit,
      transactions: new TransactionCoordinator(offsets, memory, emit),
    };
    this.#state = state;
    this.#startedAt = startedAt;
    this.#cleanupChecks = [...createRetentionChecks(state, startedAt), createCleanerCheck(state, startedAt)];
    this.#checks = [
      createLagCheck(state, startedAt),
      ...createTransactionChecks(state, startedAt),
      ...this.#cleanupChecks,
    ];
  }

  handle<A extends Api>(request: Request<A>, respond: Respond<A>): void {
    if (this.outages.isDown && !request.ignoresOutage) return;
    this.#state.memory.beginRequest();
    handlers[request.api](this.#state, request, respond);
    this.#state.replies.flush(request.now);
  }

  /** Takes the broker down. The timers of its groups stand still until `start`. */
  stop(now: Instant): void {
    this.outages.isDown = true;
    this.outages.downSince ??= now;
  }

  /** Brings the broker back. The session of each member starts again (rule G4). */
  start(now: Instant): void {
    const { downSince } = this.outages;
    this.outages.isDown = false;
    this.outages.downSince = null;
    if (downSince !== null) this.#state.coordinator.reload(now - downSince, now);
  }

  /** Cancels the delayed Fetch or Produce with this `respond` callback. Call it when the client disconnects. */
  abandon<A extends Api>(respond: Respond<A>): void {
    this.#state.replies.abandon(respond);
  }

  /** When the broker next needs a tick; null if it has no timer running. Any request can change this. */
  nextInstant(): Instant | null {
    const { coordinator, replies } = this.#state;
    return earliest([
      this.outages.downSince === null ? coordinator.nextInstant() : null,
      replies.nextInstant(),
      ...this.#checks.map((check) => check.nextInstant()),
    ]);
  }

  /**
   * Fires the timers that are due at `now`. On a virtual clock, call it for every `nextInstant`, as `Network.tick`
   * does.
   */
  tick(now: Instant): void {
    const { coordinator, replies } = this.#state;
    if (this.outages.downSince === null) coordinator.tick(now);
    replies.flush(now);
    for (const check of this.#checks) check.tick(now);
    replies.flush(now);
  }

  /** Returns the events since the last call, in order. */
  takeEvents(): BrokerEvent[] {
    return this.#events.splice(0);
  }

  /**
   * Removes and returns only the latest commit event, so that the committing client can order it among its own events.
   */
  takeLastCommit(): BrokerEvent & { readonly kind: 'offset-committed' } {
    const commit = assertDefined(
      this.#events.findLast((event) => event.kind === 'offset-committed'),
      'commit',
    );
    this.#events.splice(this.#events.lastIndexOf(commit), 1);
    return commit;
  }

  /** @throws KafkaRejection ConfigException */
  createTopic(
    topic: string,
    partitions: number,
    config: TopicOverrides = {},
    now = this.#startedAt,
    replicas: number | null = null,
  ): void {
    const { topics } = this.#state;
    topics.create(topic, partitions, declaredSetup(config, topics.inherited), now, replicas);
  }

  /** Sets a memory limit. A request that would exceed it fails and calls `onExceeded`. */
  limitMemory(bytes: number, onExceeded: () => void): void {
    this.#state.memory.limit(bytes, onExceeded);
  }

  /** Returns an upper estimate of the state's memory usage. */
  storedBytes(): number {
    const { topics, coordinator, offsets, transactions } = this.#state;
    return (
      memoryOfState(topics.all(), coordinator.groups(), offsets) + memoryOfTransactions(transactions.all(), offsets)
    );
  }

  /** Removes the member, if present, as a session timeout would (rule G4). */
  expireMember(groupId: string, memberId: string, now: Instant): void {
    const { coordinator, replies } = this.#state;
    const group = coordinator.group(groupId);
    if (group) coordinator.removeMember(group, memberId, 'session-timeout', now);
    replies.flush(now);
  }

  /** Turns off retention, compaction and offset expiration. A real broker has no such switch. */
  stopCleanup(): void {
    this.#checks = this.#checks.filter((check) => !this.#cleanupChecks.includes(check));
  }

  /** Counts a client that is not a member as one, but only for offset retention. A real broker has no such switch. */
  changeOffsetKeepers(group: string, change: 1 | -1, now: Instant): void {
    const { keepers } = this.#state.offsets;
    const count = (keepers.get(group)?.count ?? 0) + change;
    keepers.set(group, { count, leftAt: count > 0 ? null : now });
  }

  /** Turns session timeouts off or on, and restarts every session. A real broker has no such switch. */
  setSessionExpiry(isOn: boolean, now: Instant): void {
    const { coordinator } = this.#state;
    coordinator.expiresSessions = isOn;
    for (const group of coordinator.groups()) for (const member of group.members.values()) member.lastSeen = now;
  }

  /**
   * Empties all partitions without resetting their offsets, and deletes the committed offsets for which
   * `shouldKeepOffsets` returns false. A real broker would not delete the offsets of a group that has members.
   */
  purge(shouldKeepOffsets: (group: string, topic: string) => boolean): void {
    const { topics, offsets, coordinator } = this.#state;
    for (const { name } of topics.all()) for (const log of this.partitions(name)) log.deleteBefore(log.highWatermark);
    for (const { id: group } of coordinator.groups())
      for (const committed of offsets.forGroup(group))
        if (!shouldKeepOffsets(group, committed.topic)) offsets.delete(group, committed);
  }

  /** Returns the transactions in the `Ongoing` state. */
  openTransactions(): readonly { readonly transactionalId: string; readonly clientId: string }[] {
    const open = this.#state.transactions.all().filter(({ state }) => state === 'Ongoing');
    return open.map(({ transactionalId, clientId }) => ({ transactionalId, clientId }));
  }

  /** Aborts the open transaction of this id, if there is one, as its timeout would (rule X5). */
  timeOutTransaction(transactionalId: string, now: Instant): void {
    const { transactions, replies } = this.#state;
    const producer = transactions.get(transactionalId);
    if (producer?.state === 'Ongoing') transactions.abortAndFence(producer, 'timeout', now);
    replies.flush(now);
  }

  /**
   * Appends a batch with offset gaps, such as those left by compaction or transaction markers. Produce would reject it.
   * @throws KafkaRejection an error from `PartitionLog.append`.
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
    this.#afterReplication(now);
  }

  /** Promotes the follower of each partition to leader. Unreplicated records are lost (rule P3). */
  failOver(topic: string, now: Instant): void {
    for (const log of this.partitions(topic)) {
      const { partition, end: from } = log;
      log.failOver();
      if (log.end < from) this.#state.emit({ kind: 'log-truncated', topic, partition, from, to: log.end }, now);
    }
    this.#afterReplication(now);
  }

  #afterReplication(now: Instant): void {
    const { transactions, replies } = this.#state;
    transactions.writeWaitingMarkers(now);
    replies.flush(now);
  }

  /**
   * Sets a node's state for all topics that declare replicas. A `stalled` node stops fetching as a follower, a
   * `stopped` node also gives up leadership, and a `running` node catches up immediately.
   */
  setNode(node: number, state: NodeState, now: Instant): void {
    const { topics, emit, replies } = this.#state;
    if (this.nodeState(node) === state) return;
    if (state === 'running') topics.nodeStates.delete(node);
    else topics.nodeStates.set(node, state);
    emit({ kind: 'node-changed', node, state }, now);
    changeReplicas(this.#state, (replicas) => replicas.applyNodeStates(now), now);
    replies.flush(now);
  }

  nodeState(node: number): NodeState {
    return this.#state.topics.nodeStates.get(node) ?? 'running';
  }

  /** The nodes are numbered from `node.id`. */
  get nodeIds(): readonly number[] {
    return this.#state.topics.nodeIds;
  }

  get firstNode(): number {
    return this.#state.topics.firstNode;
  }

  /** Returns the partition's replication state, or null if the topic does not declare replicas. */
  replication(topic: string, partition: number): ReplicationView | null {
    return this.partition(topic, partition).replicas?.view() ?? null;
  }

  /** Returns the name of the topic with this id, or null if there is none. */
  topicName(topicId: string): string | null {
    return this.#state.topics.findById(topicId)?.name ?? null;
  }

  /** Returns the topic's id, or null if the topic does not exist. */
  topicId(topic: string): string | null {
    return this.#state.topics.findByName(topic)?.id ?? null;
  }

  /** Returns the topic's partitions, or an empty list if the topic does not exist. */
  partitions(topic: string): readonly PartitionLog[] {
    return this.#state.topics.partitions(topic);
  }

  partition(topic: string, partition: number): PartitionLog {
    return assertDefined(this.#state.topics.partition(topic, partition), `partition ${topic}-${partition}`);
  }

  committed(group: string, topic: string, partition: number): CommittedOffset | null {
    return this.#state.offsets.get(group, topic, partition);
  }

  /** All groups, in creation order. */
  groups(): readonly GroupView[] {
    return this.#state.coordinator.groups().map((group) => group.view());
  }

  /** When the first rebalance of an empty group ends if no further member joins; null at any other time (rule G2). */
  initialRebalanceEnd(groupId: string): Instant | null {
    const group = this.#state.coordinator.classicGroup(groupId);
    const { deadline = 0, waited = 0, remaining = null } = group?.joinPhase ?? {};
    if (remaining === null) return null;
    return group?.newMemberAdded ? deadline + Math.min(waited, remaining) : deadline;
  }

  /** The members that a rebalance waits for, or whose session is running out, and when the group removes each. */
  awaitedMembers(groupId: string): AwaitedMember[] {
    return this.#state.coordinator.group(groupId)?.awaitedMembers() ?? [];
  }

  /** The broker's state as plain data, for comparing schedules. */
  fingerprint(scope: FingerprintScope): unknown {
    return fingerprintBroker(this.#state, scope);
  }
}
