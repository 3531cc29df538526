import type { Instant } from '../../../common/base/time.ts';
import type { Outcome } from '../../../common/model/names.ts';
import type { LogRecord } from '../../../common/model/record.ts';
import type { TopicPartition } from '../../../servers/kafka/client/topic-partition.ts';
import { brokerSettings } from '../../../servers/kafka/config/broker-config.ts';
import { Consumer } from '../../../servers/kafka/consumer/consumer.ts';
import type { ConsumerEvent } from '../../../servers/kafka/consumer/consumer-event.ts';
import type { ConsumedRecord } from '../../programs/ports.ts';
import type { ConsumerSpec, GroupSpec } from '../../scenario/setup.ts';
import type { PartitionSelection } from '../../scenario/steps/consuming.ts';
import type { RecordConcluded, TraceEvent } from '../../trace/event.ts';
import type { OffsetCommitted } from '../../trace/store-event.ts';
import { topicsOf } from '../../trace/world-event.ts';
import type { RetryPolicy } from '../operations/server-call.ts';
import { offsetCommittedEvent } from '../world/broker-events.ts';
import type { KafkaWorld } from '../world/kafka-world.ts';
import { PolledRecords } from './polled-records.ts';

type HandledRecord = Omit<LogRecord, 'timestamp'>;

export interface StartOptions {
  /** Whether it runs before the first step. */
  readonly hasBeenRunning?: boolean;
  /** When its last member stopped sending heartbeats without leaving the group. */
  readonly crashedAt?: Instant | null;
}

/** An implied member has no setting that changes it. */
export const initialRebalanceDelay = brokerSettings.simulated['group.initial.rebalance.delay.ms'].default;

/**
 * A participant's Kafka consumer, which lasts until the participant crashes or stops. Wraps the client and copies its
 * events into the trace.
 */
export class ConsumerSession {
  readonly world: KafkaWorld;
  /** The participant's name. */
  readonly owner: string;
  readonly spec: ConsumerSpec;
  readonly group: GroupSpec;
  /** The partition that a fetch reads first if it has records; null for round robin. */
  firstPartition: number | null = null;
  /** Set while its process finishes the batch before it exits. */
  isStopping = false;
  readonly polled = new PolledRecords();
  #client: Consumer;
  /** Whether a `rebalance` step, and not the application, made the last poll. */
  #isPollForced = false;
  #started = false;
  #frozen = false;
  #hasFailed = false;
  /** Whether the trace says that the records of the last poll came as a batch. */
  #isBatchShown = false;
  /** When a member would get its partitions; null unless an implied member has yet to look up its positions. */
  #impliedJoinEnd: Instant | null = null;
  /** Client events and the broker's offset commit events that are not in the trace yet. */
  readonly #pendingEvents: (ConsumerEvent | OffsetCommitted)[] = [];

  constructor(world: KafkaWorld, owner: string, spec: ConsumerSpec, group: GroupSpec) {
    this.world = world;
    this.owner = owner;
    this.spec = spec;
    this.group = group;
    this.#client = this.#createClient();
  }

  get client(): Consumer {
    return this.#client;
  }

  /** The most records that one poll returns. */
  get batchSize(): number {
    return this.client.config['max.poll.records'];
  }

  get autoCommits(): boolean {
    return this.client.config['enable.auto.commit'];
  }

  get isBatchShown(): boolean {
    return this.#isBatchShown;
  }

  /** Call it when the batch makes a difference to a lone consumer, whose report leaves batches out until then. */
  showBatch(): void {
    this.#isBatchShown = true;
  }

  /** Whether a step may ask for a poll in the middle of a batch, because the scenario does not depend on batches. */
  get pollsOnRequest(): boolean {
    const { defaults } = this.spec;
    return defaults?.isLone === true && this.batchSize === defaults.batchSize;
  }

  /** Makes the next poll return these waiting records again, as if the last one had returned fewer. */
  returnWaiting(isReturned: (record: ConsumedRecord) => boolean): void {
    this.recordEvents();
    for (const { topic, partition, offset, gapStart } of this.polled.firstWaiting.filter(isReturned)) {
      this.client.seek(partition, gapStart ?? offset, topic);
      this.polled.dropWaiting({ topic, partition });
    }
    if (this.#isBatchShown) this.recordEvents();
    else this.client.takeEvents();
  }

  /** A synchronous commit is retried until it times out (rule C10). */
  get commitRetryPolicy(): RetryPolicy {
    const { config } = this.client;
    return {
      retries: Number.POSITIVE_INFINITY,
      requestTimeout: config['request.timeout.ms'],
      callTimeout: config['default.api.timeout.ms'],
      duplicates: false,
    };
  }

  /** The state that can affect later steps but is not in the trace, as plain data. */
  get fingerprint(): unknown {
    return [this.client.fingerprint, this.client.autoCommitFingerprint, this.polled.waiting];
  }

  /** Subscribes, or assigns the fixed partitions. Polls only if `poll` is given. */
  subscribe(poll: (now: Instant) => void = () => {}): void {
    const now = this.world.now();
    if (!this.#started) this.client.start(now);
    this.#started = true;
    poll(now);
    this.world.recordKafkaEvents();
    this.recordEvents();
  }

  /** Subscribes and polls. A consumer whose partitions can change then waits in poll, to learn of the changes. */
  start({ hasBeenRunning = false, crashedAt = null }: StartOptions = {}): void {
    const { client, spec, group, world } = this;
    // Only `latest` depends on when a member gets its partitions.
    if (!hasBeenRunning && spec.defaults?.impliesMembership && group.reset === 'latest') {
      const sessionEnd = (crashedAt ?? 0) + client.config['session.timeout.ms'];
      this.#impliedJoinEnd = Math.max(world.now() + initialRebalanceDelay, sessionEnd);
      this.subscribe();
      return;
    }
    const isFixed = spec.partitions !== null && !spec.discoversPartitions;
    this.subscribe((now) => (isFixed ? client.poll(now) : client.pollAndWait(now)));
  }

  /** Lets an implied member take its partitions, if a real one would have them by `instant`. */
  finishImpliedJoin(instant: Instant): void {
    if (this.#frozen || this.world.broker.outages.isDown || !this.spec.defaults?.impliesMembership) return;
    if (this.client.isEvicted && this.polled.isEmpty) this.#impliedJoinEnd ??= this.world.now() + initialRebalanceDelay;
    if (this.#impliedJoinEnd === null || this.#impliedJoinEnd > instant) return;
    this.#impliedJoinEnd = null;
    this.subscribe((now) => this.client.poll(now));
  }

  /** @throws KafkaRejection if the client's poll fails. The consumer then stays inactive until the next fetch. */
  poll(): void {
    this.polled.reset([]);
    this.#isBatchShown = !this.spec.defaults?.isLone || 'max.poll.records' in this.spec.config;
    this.#impliedJoinEnd = null;
    this.#isPollForced = false;
    this.#hasFailed = true;
    this.client.poll(this.world.now());
    this.#hasFailed = false;
  }

  /** Makes the client rejoin now, even if the application is busy. Until its next poll, auto-commit leaves out unfinished records. */
  forceRejoin(): void {
    this.#isPollForced = true;
    this.client.changeMetadata();
    this.client.pollAndWait(this.world.now());
  }

  /** Whether the last poll threw. */
  get hasFailed(): boolean {
    return this.#hasFailed;
  }

  /**
   * Shuts down the client and creates a new one. A crashed consumer sends nothing to the broker, and a stopped one
   * leaves its group. With `leave-lost`, it stops but its LeaveGroup request is lost.
   */
  end(state: 'crashed' | 'stopped' | 'leave-lost'): void {
    const now = this.world.now();
    const isLeaveDelivered = state === 'stopped';
    // A frozen consumer cannot shut down cleanly.
    if (state === 'crashed' || this.#frozen) this.client.crash(now);
    else this.client.close(now, isLeaveDelivered);
    this.recordEvents();
    this.world.recordKafkaEvents();
    this.#client = this.#createClient();
    this.polled.reset([]);
    this.#started = false;
    this.#frozen = false;
    this.#hasFailed = false;
  }

  get frozen(): boolean {
    return this.#frozen;
  }

  freeze(): void {
    this.#frozen = true;
    this.client.freeze(this.world.now());
    this.world.recordKafkaEvents();
  }

  thaw(): void {
    this.#frozen = false;
    this.client.thaw(this.world.now());
    this.world.recordKafkaEvents();
  }

  /** A program blocks in poll between two units of work, unless its batch has more records. */
  finishUnit(): void {
    this.polled.finishInProgress();
    if (this.polled.isEmpty) this.client.waitInPoll();
  }

  /** @throws KafkaRejection if the partition is not assigned or the offset is negative. */
  seek(partition: number, offset: number, topic: string | null = null): void {
    const hadBatch = this.polled.next !== undefined;
    const isSought = (record: TopicPartition) =>
      record.topic === (topic ?? this.group.topic) && record.partition === partition;
    if (!this.#isBatchShown) this.returnWaiting(isSought);
    this.client.seek(partition, offset, topic ?? this.group.topic);
    this.polled.dropWaiting({ topic: topic ?? this.group.topic, partition });
    if (hadBatch && this.polled.isEmpty) this.client.waitInPoll();
    this.recordEvents();
  }

  /** The assigned partitions that a step selects. A null topic or partition matches any. */
  selectPartitions(
    { topic, partition }: Omit<PartitionSelection, 'actor'>,
    candidates = this.client.assigned(),
  ): TopicPartition[] {
    return candidates.filter((candidate) => {
      const matchesTopic = candidate.topic === (topic ?? candidate.topic);
      const matchesPartition = candidate.partition === (partition ?? candidate.partition);
      return matchesTopic && matchesPartition;
    });
  }

  /** @throws KafkaRejection if the selection names a partition that is not assigned. */
  setPaused(call: 'pause' | 'resume', selection: PartitionSelection): void {
    const { topic, partition } = selection;
    const partitions =
      partition === null ? this.selectPartitions(selection) : [{ topic: topic ?? this.group.topic, partition }];
    this.client[call](partitions);
    this.recordEvents();
  }

  /** Adds the participant's outcome for a record to the trace. */
  conclude(
    record: HandledRecord,
    outcome: Outcome,
    unit = 0,
    error: Pick<RecordConcluded, 'errorFrom' | 'reason'> = { errorFrom: null, reason: null },
  ): void {
    const { topic, partition, offset } = record;
    this.polled.finish(record);
    this.world.recorder.emit({
      kind: 'concluded',
      process: this.owner,
      unit,
      record: { topic, partition, offset, event: this.world.recorder.eventIdOf(record) },
      outcome,
      ...error,
    });
  }

  #createClient(): Consumer {
    const { world, spec, group, owner } = this;
    const { defaults } = spec;
    // An actor commits only where its steps say so.
    const config = {
      'client.id': owner,
      'enable.auto.commit': defaults?.autoCommit ?? false,
      ...(defaults && { 'max.poll.records': defaults.batchSize }),
      ...spec.config,
    };
    const { name, reset } = group;
    const { partitions, discoversPartitions } = spec;
    const onCommit = (inBackground: boolean) => this.#queueCommit(inBackground);
    return new Consumer(world.network, {
      group: name,
      topics: topicsOf(group),
      partitions,
      impliesMembership: defaults?.impliesMembership,
      discoversPartitions,
      reset,
      config,
      onCommit,
      findUnfinished: (partition) => this.#findUnfinished(partition),
    });
  }

  #findUnfinished({ topic, partition }: TopicPartition): number | undefined {
    if (!this.#isPollForced) return undefined;
    return this.polled.unfinished.find((record) => record.topic === topic && record.partition === partition)?.offset;
  }

  /**
   * Queues the broker's offset commit event in order with the client's events. A background commit of an unchanged
   * offset is omitted from the trace.
   */
  #queueCommit(inBackground: boolean): void {
    this.#pendingEvents.push(...this.client.takeEvents());
    const commit = offsetCommittedEvent(this.world.broker.takeLastCommit(), this.owner);
    // Stored traces mark a background commit as `unasked`.
    if (!inBackground) this.#pendingEvents.push(commit);
    else if (commit.previous !== commit.offset) this.#pendingEvents.push({ ...commit, unasked: true });
  }

  /** Records the client's events up to and including the last one of `lastKind`. The rest stay pending. */
  recordEventsUpTo(lastKind: 'membership-lost' | 'partitions-revoked'): void {
    this.#pendingEvents.push(...this.client.takeEvents());
    const last = this.#pendingEvents.findLastIndex(({ kind }) => kind === lastKind);
    this.#emit(this.#pendingEvents.splice(0, last + 1));
  }

  recordEvents(): void {
    this.#emit([...this.#pendingEvents.splice(0), ...this.client.takeEvents()]);
  }

  #emit(events: readonly (ConsumerEvent | OffsetCommitted)[]): void {
    for (const event of events) {
      if (event.kind === 'partitions-revoked')
        for (const partition of event.partitions) this.polled.dropWaiting({ topic: event.topic, partition });
      const traced = event.kind === 'offset-committed' ? event : this.#toTraceEvent(event);
      if (traced) this.world.recorder.emit(traced);
    }
  }

  #toTraceEvent(event: ConsumerEvent): TraceEvent | null {
    const topic = 'topic' in event ? event.topic : this.group.topic;
    const source = { process: this.owner, group: this.group.name, topic };
    switch (event.kind) {
      case 'position-moved': {
        const { partition, offset, cause } = event;
        // If a transaction marker lies between two fetched records, the traced position is already past it.
        const tracedPosition = this.world.recorder.monitor.world.position(this.owner, topic, partition) ?? -1;
        if (cause === 'skipped' && offset <= tracedPosition) return null;
        return { kind: event.kind, partition, offset, cause, ...source };
      }
      case 'partitions-assigned': {
        const delta = event.cooperative && { added: event.added, removed: [] };
        return { kind: 'assignment-changed', ...source, partitions: event.partitions, cause: 'assigned', ...delta };
      }
      case 'partitions-discovered':
        return { kind: 'assignment-changed', ...source, partitions: event.partitions, cause: 'discovered' };
      case 'partitions-revoked': {
        const delta = event.cooperative && { added: [], removed: event.partitions };
        const cause = event.lost ? 'lost' : 'revoked';
        return { kind: 'assignment-changed', ...source, partitions: event.kept, cause, ...delta };
      }
      case 'pause-changed':
        return { kind: event.kind, ...source, partitions: event.partitions, cause: event.cause };
      case 'commit-failed':
        return { kind: 'commit-refused', ...source, code: event.code, exception: event.exception };
      case 'membership-lost':
        return { kind: 'membership-lost', ...source, cause: event.cause };
    }
  }
}
