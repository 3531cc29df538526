import { assertDefined } from '../../../common/base/assert.ts';
import type { LogRecord, PartitionOffset } from '../../../common/model/record.ts';
import { pollException } from '../../../servers/kafka/client/exceptions.ts';
import type { SentCommit } from '../../../servers/kafka/client/offset-commit.ts';
import { partitionName } from '../../../servers/kafka/client/topic-partition.ts';
import type { ConsumedRecord } from '../../programs/ports.ts';
import type { PartitionSelection } from '../../scenario/steps/consuming.ts';
import type { OperationResult, RecordRef } from '../../trace/event.ts';
import type { EmptyFetchReason } from '../../trace/group-event.ts';
import type { ConsumerSession } from '../clients/consumer-session.ts';
import { estimateRebalance } from '../world/group-waits.ts';
import { kafkaClient, silentKafkaClient } from './client-library.ts';
import { clientWithPrepare, injectedFailure, KafkaCall } from './kafka-call.ts';
import {
  type ClientLibrary,
  type RetryPolicy,
  type ServerCall,
  type ServerResult,
  successResult,
} from './server-call.ts';

/** Programs get one record at a time. They poll again when their batch is used up. */
export function fetchOne(consumer: ConsumerSession): ServerCall {
  return new FetchCall(consumer, consumer.batchSize, { topic: null, partition: null }, 'one');
}

/** Programs commit one offset at a time, synchronously. */
export function commitOne(consumer: ConsumerSession, partitionOffset: PartitionOffset): ServerCall {
  return new CommitOffsetCall(consumer, partitionOffset, { metadata: '', async: false });
}

/** Fetches the next records. The consumer's positions advance only when it receives the reply. */
export class FetchCall extends KafkaCall {
  readonly consumer: ConsumerSession;
  readonly maxRecords: number;
  readonly selection: Omit<PartitionSelection, 'actor'>;
  /** An actor gets a list. A program gets one record, with the log start offset from the fetch response. */
  readonly shape: 'one' | 'many';
  readonly name = 'fetch';
  /** The trace's view of a record that comes from the last poll; null if it shows a request. */
  #fromBatch: Pick<OperationResult & { kind: 'record' }, 'isFromBatch' | 'batch'> | null = null;
  override readonly client: ClientLibrary = {
    ...kafkaClient,
    sendsNothing: (hasFault) => this.#takesFromBatch(hasFault),
    receive: (fetched: readonly RecordRef[]) => {
      const { client, polled } = this.consumer;
      if (this.shape === 'many') {
        const records = this.#read(fetched, ({ topic, partition }) => client.read(partition, topic));
        polled.reset(records);
        return records;
      }
      const readForProgram = (record: RecordRef) => this.#readForProgram(record);
      if (!polled.next) polled.reset([], this.#read(fetched, readForProgram));
      return polled.takeNext();
    },
    afterReply: () => this.consumer.recordEvents(),
    // A fetch without a reply is an empty poll. The next poll retries.
    noReply: () => ({ value: this.shape === 'one' ? null : [] }),
  };

  constructor(
    consumer: ConsumerSession,
    maxRecords: number,
    selection: Omit<PartitionSelection, 'actor'>,
    shape: 'one' | 'many',
  ) {
    super(consumer.world);
    this.consumer = consumer;
    this.maxRecords = maxRecords;
    this.selection = selection;
    this.shape = shape;
  }

  execute(): ServerResult {
    const { client, firstPartition, polled } = this.consumer;
    const { world, maxRecords } = this;
    if (polled.next) return successResult({ kind: 'record', record: this.#toRef(polled.next), ...this.#fromBatch });
    const now = world.now();
    this.consumer.poll();
    const ready = this.consumer.selectPartitions(this.selection, client.readyPartitions(now));
    world.recordKafkaEvents();
    if (ready.length === 0) {
      client.waitInPoll();
      return this.#resultFor([], this.#explainEmptyFetch());
    }
    const priorityOf = ({ partition }: { readonly partition: number }) => (partition === firstPartition ? 0 : 1);
    const partitions = ready.toSorted((one, other) => priorityOf(one) - priorityOf(other));
    const records: RecordRef[] = [];
    for (const { topic, partition } of partitions) {
      for (const record of client.peek(partition, maxRecords - records.length, topic))
        records.push(this.#toRef(record));
    }
    if (!isRoundRobin(records)) this.consumer.showBatch();
    return this.#resultFor(records);
  }

  async refuse(code: string): Promise<ServerResult> {
    return injectedFailure(code, pollException('fetch', code), this.#resultFor([]));
  }

  /** The trace shows a lone consumer's records as separate fetches, as long as a fetch would return the same record. */
  #takesFromBatch(hasFault: boolean): boolean {
    const { consumer } = this;
    const { polled, firstPartition } = consumer;
    if (consumer.pollsOnRequest && firstPartition !== null && polled.next?.partition !== firstPartition) {
      if (!consumer.client.isEvicted) consumer.returnWaiting(() => true);
    }
    const { next } = polled;
    if (!next || (hasFault && consumer.pollsOnRequest)) return false;
    if (consumer.isBatchShown) this.#fromBatch = { isFromBatch: true };
    else if (this.#isBatchNeeded(next)) {
      this.#fromBatch = { isFromBatch: true, batch: polled.waiting.map((record) => this.#toRef(record)) };
      consumer.showBatch();
    }
    return this.#fromBatch !== null;
  }

  #isBatchNeeded(next: ConsumedRecord): boolean {
    const { client, isStopping } = this.consumer;
    const { broker, recorder } = this.world;
    const isPaused = client.paused(next.topic).includes(next.partition);
    return isStopping || isPaused || client.isEvicted || broker.outages.isDown || !recorder.monitor.world.isInLog(next);
  }

  /** Explains why a fetch returned nothing. Returns null if the consumer is simply caught up. */
  #explainEmptyFetch(): EmptyFetchReason | null {
    const { client, group } = this.consumer;
    const state = client.membershipState;
    if (state === 'joining' || state === 'syncing') return { kind: 'rebalance', group: group.name };
    for (const { topic, partition } of this.consumer.selectPartitions(this.selection)) {
      const kind = client.emptyFetchReason(partition, topic);
      if (kind !== null && kind !== 'transaction') return { kind, topic, partition };
      const offset = client.position(partition, topic);
      if (offset === null) continue;
      if (kind !== null) return { kind, topic, partition, offset };
      const { highWatermark, end } = this.world.broker.partition(topic, partition);
      if (Math.max(offset, highWatermark) < end) return { kind: 'replication', topic, partition, offset };
    }
    return null;
  }

  #resultFor(records: readonly RecordRef[], emptyReason: EmptyFetchReason | null = null): ServerResult {
    const explanation = emptyReason && { obstacle: emptyReason };
    const batch = records.length > 1 && this.consumer.isBatchShown && { batch: records };
    const result =
      this.shape === 'many'
        ? successResult({ kind: 'records', records, ...explanation }, records)
        : successResult({ kind: 'record', record: records[0] ?? null, ...batch, ...explanation }, records);
    if (emptyReason?.kind !== 'rebalance') return result;
    return { ...result, rebalanceTime: estimateRebalance(this.world, emptyReason.group) };
  }

  #toRef(record: Omit<LogRecord, 'timestamp'>): RecordRef {
    const { topic, partition, offset } = record;
    return { topic, partition, offset, event: this.world.recorder.eventIdOf(record) };
  }

  /** Moves the positions past the fetched records. */
  #read<Read>(fetched: readonly RecordRef[], readOne: (record: RecordRef) => Read | null): Read[] {
    const records = fetched.map(readOne).filter((record) => record !== null);
    const isFull = records.length >= this.maxRecords || !this.consumer.isBatchShown;
    if (records.length > 0 && !isFull) this.consumer.client.skipUnreadable();
    return records;
  }

  #readForProgram({ topic, partition }: RecordRef): ConsumedRecord | null {
    const { client } = this.consumer;
    const gapStart = client.gapStart(partition, topic);
    const record = client.read(partition, topic);
    if (!record) return null;
    const { offset, key, value, headers } = record;
    return { topic, partition, offset, key, value, headers, logStart: client.logStart(partition, topic), gapStart };
  }
}

/** Whether single polls would return the records in this order: only the last partition has several. */
function isRoundRobin(records: readonly RecordRef[]): boolean {
  const names = records.map((record) => partitionName(record));
  return names.every((name, index) => name === names.at(-1) || name !== names[index + 1]);
}

/** Overwrites the group's committed offset. */
export class CommitOffsetCall extends KafkaCall {
  readonly consumer: ConsumerSession;
  readonly partitionOffset: PartitionOffset;
  readonly options: { readonly metadata: string; readonly async: boolean };
  readonly name = 'commit-offset';
  #sent: SentCommit | null = null;
  /**
   * An async commit is in flight once it is prepared, and the consumer's later commits queue behind it (rule C10). A
   * consumer that knows it is no longer a member sends nothing, so no fault can hit its commit.
   */
  override readonly client = clientWithPrepare(() => {
    const { consumer } = this;
    const { metadata } = this.options;
    const { topic, partition, offset } = this.partitionOffset;
    if (this.options.async) this.#sent = consumer.client.commitAsync(partition, offset, metadata, topic);
    else this.#sent = consumer.client.prepareCommit(partition, offset, metadata, topic);
    consumer.polled.finishBelow(this.partitionOffset);
  });

  constructor(
    consumer: ConsumerSession,
    partitionOffset: PartitionOffset,
    options: { readonly metadata: string; readonly async: boolean },
  ) {
    super(consumer.world);
    this.consumer = consumer;
    this.partitionOffset = partitionOffset;
    this.options = options;
  }

  get retryPolicy(): RetryPolicy | undefined {
    return this.options.async ? undefined : { ...this.consumer.commitRetryPolicy, request: this.partitionOffset };
  }

  override async loseConnection(): Promise<void> {
    if (this.options.async) this.consumer.client.loseCommit(this.#sentCommit());
  }

  /**
   * The client handles an injected error like a real one. For a sync commit, a retriable error represents all retries
   * within `default.api.timeout.ms`: the commit throws TimeoutException, although the clock does not advance.
   */
  async refuse(code: string): Promise<ServerResult> {
    await this.loseConnection();
    const exception = this.consumer.client.handleCommitError(
      this.#sentCommit(),
      this.options.async ? 'async' : 'sync',
      code,
    );
    this.world.recordKafkaEvents();
    return injectedFailure(code, exception);
  }

  #sentCommit(): SentCommit {
    return assertDefined(this.#sent, 'sent commit');
  }

  execute(): ServerResult {
    const { client, group, owner } = this.consumer;
    const { world } = this;
    const { topic, partition, offset } = this.partitionOffset;
    const now = world.now();
    const { name } = group;
    let isFirstDelivery = true;
    if (this.options.async) isFirstDelivery = client.deliver(this.#sentCommit(), now);
    else client.sendCommit(this.#sentCommit(), now);
    this.consumer.recordEvents();
    // A later commit already delivered this one. For compatibility with stored traces, record it again unless it was
    // overwritten.
    if (!isFirstDelivery && world.broker.committed(name, topic, partition)?.offset === offset)
      world.recorder.emit({
        kind: 'offset-committed',
        group: name,
        topic,
        partition,
        previous: null,
        offset,
        process: owner,
      });
    return successResult({ kind: 'offset', topic, partition, offset });
  }
}

/** Joins the group. The assignment arrives with a later poll, once all members have joined. */
export class JoinCall extends KafkaCall {
  readonly consumer: ConsumerSession;
  readonly name = 'join';
  override readonly client = silentKafkaClient;

  constructor(consumer: ConsumerSession) {
    super(consumer.world);
    this.consumer = consumer;
  }

  execute(): ServerResult {
    this.consumer.start();
    this.consumer.client.checkJoin();
    return successResult({ kind: 'membership', group: this.consumer.group.name });
  }

  /**
   * Handles a rejected join. The poll throws or keeps retrying; either way, the consumer is subscribed and joins on its
   * next attempt.
   */
  async refuse(code: string): Promise<ServerResult> {
    const exception = pollException('join', code);
    this.consumer.subscribe();
    if (exception === null) this.consumer.client.waitInPoll();
    return injectedFailure(code, exception);
  }

  override async loseConnection(): Promise<void> {
    this.consumer.subscribe();
    if (!this.world.broker.outages.isDown) this.consumer.client.waitInPoll();
  }
}

/** Leaves the group, which reassigns the partitions to the remaining members. */
export class LeaveCall extends KafkaCall {
  readonly consumer: ConsumerSession;
  readonly name = 'leave';
  override readonly client = silentKafkaClient;
  #arrived = false;

  constructor(consumer: ConsumerSession) {
    super(consumer.world);
    this.consumer = consumer;
  }

  execute(): ServerResult {
    this.#arrived = true;
    this.consumer.end('stopped');
    return successResult({ kind: 'membership', group: this.consumer.group.name });
  }

  /** Handles a rejected leave. The client closes anyway, and the group notices when the session times out. */
  async refuse(code: string): Promise<ServerResult> {
    this.consumer.end('leave-lost');
    return injectedFailure(code, pollException('leave', code));
  }

  override async loseConnection(): Promise<void> {
    if (!this.#arrived) this.consumer.end(this.world.broker.outages.isDown ? 'crashed' : 'leave-lost');
  }
}
