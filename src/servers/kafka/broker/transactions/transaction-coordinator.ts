import type { Instant } from '../../../../common/base/time.ts';
import type { BrokerErrorName } from '../../errors.ts';
import type { RecordBatch } from '../../protocol/record-batch.ts';
import type { TransactionalProducer, TransactionOutcome } from '../../protocol/transactions.ts';
import type { EmitEvent, TransactionEndCause } from '../broker-event.ts';
import { type MemoryBudget, memoryOfText, overhead } from '../memory.ts';
import type { OffsetStore } from '../offset-store.ts';
import type { PartitionLog } from '../partition-log.ts';
import { lastUsableEpoch, TransactionMetadata, type WrittenMarker } from './transaction-metadata.ts';

/** The partitions and group that a transaction writes to. */
export interface TxnTargets {
  readonly logs?: readonly PartitionLog[];
  readonly group?: string;
}

interface TransactionEnd {
  readonly outcome: TransactionOutcome;
  readonly cause: TransactionEndCause;
  readonly bumpsEpoch: boolean;
}

/** Manages transactional ids and their transactions (`TransactionCoordinator`). It also allocates all producer ids. */
export class TransactionCoordinator {
  readonly offsets: OffsetStore;
  readonly memory: MemoryBudget;
  readonly emit: EmitEvent;
  readonly #producers = new Map<string, TransactionMetadata>();
  #lastProducerId = 0;
  #lastTransaction = 0;

  constructor(offsets: OffsetStore, memory: MemoryBudget, emit: EmitEvent) {
    this.offsets = offsets;
    this.memory = memory;
    this.emit = emit;
  }

  newProducerId(): number {
    return ++this.#lastProducerId;
  }

  all(): TransactionMetadata[] {
    return [...this.#producers.values()];
  }

  get(transactionalId: string): TransactionMetadata | undefined {
    return this.#producers.get(transactionalId);
  }

  /** Registers a transactional id. Returns undefined if the memory limit is reached. */
  create(transactionalId: string, clientId: string, now: Instant): TransactionMetadata | undefined {
    if (!this.memory.reserve(overhead.transactionalId + memoryOfText(transactionalId, clientId), 'groups'))
      return undefined;
    const producer = new TransactionMetadata(transactionalId, clientId, this.newProducerId(), now);
    this.#producers.set(transactionalId, producer);
    return producer;
  }

  expire({ transactionalId }: TransactionMetadata, now: Instant): void {
    this.#producers.delete(transactionalId);
    this.emit({ kind: 'transactional-id-expired', transactionalId }, now);
  }

  /** Adds to the sender's transaction, which begins with its first partition or group (rule X3). */
  add(sender: TransactionalProducer, { logs = [], group }: TxnTargets, now: Instant): BrokerErrorName | null {
    const producer = this.#findProducerOrError(sender);
    if (typeof producer === 'string') return producer;
    const newLogs = logs.filter((log) => !producer.logs.has(log));
    const newGroupBytes =
      group === undefined || producer.groups.has(group) ? 0 : overhead.setting + memoryOfText(group);
    if (!this.memory.reserve(newLogs.length * overhead.marker + newGroupBytes, 'groups')) return 'POLICY_VIOLATION';
    for (const log of newLogs) producer.logs.set(log, null);
    if (group !== undefined) producer.groups.add(group);
    producer.updatedAt = now;
    if (producer.state === 'Ongoing') return null;
    producer.state = 'Ongoing';
    producer.startedAt = now;
    producer.transaction = ++this.#lastTransaction;
    this.emit({ kind: 'transaction-began', ...toEventFields(producer) }, now);
    return null;
  }

  /** Checks that the sender has added the targets to its transaction. */
  verify(sender: TransactionalProducer, { logs = [], group }: TxnTargets): BrokerErrorName | null {
    const producer = this.#findProducerOrError(sender);
    if (typeof producer === 'string') return producer;
    const hasAllTargets =
      logs.every((log) => producer.logs.has(log)) && (group === undefined || producer.groups.has(group));
    return hasAllTargets ? null : 'TRANSACTION_ABORTABLE';
  }

  /** Commits or aborts the transaction (rule X2). If none is open, only the epoch and the state change. */
  end(producer: TransactionMetadata, { outcome, cause, bumpsEpoch }: TransactionEnd, now: Instant): void {
    if (producer.state === 'Ongoing')
      this.emit({ kind: 'transaction-ended', ...toEventFields(producer), outcome, cause }, now);
    if (bumpsEpoch) {
      if (producer.epoch >= lastUsableEpoch) producer.nextProducerId = this.newProducerId();
      producer.lastEpoch = producer.epoch;
      producer.epoch++;
    }
    producer.state = outcome === 'commit' ? 'PrepareCommit' : 'PrepareAbort';
    producer.startedAt = null;
    producer.groups.clear();
    this.#writeMarkers(producer, now);
    const { transactionalId, clientId, transactionRef } = producer;
    for (const { group, ...committed } of this.offsets.pending.end(transactionalId, outcome === 'commit')) {
      const { topic, partition, offset } = committed;
      const previous = this.offsets.get(group, topic, partition)?.offset ?? null;
      this.offsets.set(group, committed);
      this.emit(
        { kind: 'offset-committed', clientId, group, topic, partition, previous, offset, ...transactionRef },
        now,
      );
    }
  }

  /** Aborts on the coordinator's own initiative, and bumps the epoch so that the producer cannot continue. */
  abortAndFence(producer: TransactionMetadata, cause: 'timeout' | 'fenced', now: Instant): void {
    this.end(producer, { outcome: 'abort', cause, bumpsEpoch: true }, now);
  }

  /** Call this when the replicas of a partition have changed, or it is deleted. */
  writeWaitingMarkers(now: Instant): void {
    for (const producer of this.#producers.values()) if (producer.isEnding) this.#writeMarkers(producer, now);
  }

  #findProducerOrError({
    transactionalId,
    producerId,
    producerEpoch,
  }: TransactionalProducer): TransactionMetadata | BrokerErrorName {
    if (transactionalId === '') return 'INVALID_REQUEST';
    const producer = this.#producers.get(transactionalId);
    if (producer?.producerId !== producerId) return 'INVALID_PRODUCER_ID_MAPPING';
    if (producer.epoch !== producerEpoch) return 'PRODUCER_FENCED';
    return producer.isEnding ? 'CONCURRENT_TRANSACTIONS' : producer;
  }

  /** A marker is written like a record with acks=all, and again if the leader changes before it is replicated. */
  #writeMarkers(producer: TransactionMetadata, now: Instant): void {
    for (const [log, earlierMarker] of producer.logs) {
      const marker =
        earlierMarker?.leaderEpoch === log.epochs.current ? earlierMarker : this.#writeMarker(producer, log, now);
      const isReplicated = marker !== null && marker.offset < log.highWatermark;
      if (log.isClosed || isReplicated) producer.logs.delete(log);
      else producer.logs.set(log, marker);
    }
    if (producer.logs.size > 0) return;
    producer.state = producer.state === 'PrepareCommit' ? 'CompleteCommit' : 'CompleteAbort';
    producer.updatedAt = now;
    if (producer.nextProducerId !== -1) producer.changeProducerId(producer.nextProducerId);
  }

  /** Appends a transaction marker. Returns null if the partition is not accepting writes. */
  #writeMarker(producer: TransactionMetadata, log: PartitionLog, now: Instant): WrittenMarker | null {
    if (log.isClosed || log.isOffline || log.replicas?.isUnderMinInSync) return null;
    const { producerId, epoch: producerEpoch, clientId, transactionRef } = producer;
    const outcome = producer.state === 'PrepareCommit' ? 'commit' : 'abort';
    const batch: RecordBatch = {
      baseOffset: 0,
      lastOffsetDelta: 0,
      timestampType: 'CreateTime',
      records: [],
      producerId,
      producerEpoch,
      baseSequence: -1,
      isTransactional: true,
      marker: { outcome, timestamp: now },
    };
    producer.firstAttempts.delete(log);
    const { baseOffset: offset } = log.append(batch, now, clientId, transactionRef);
    this.emit(
      { kind: 'marker-appended', topic: log.topic, partition: log.partition, offset, outcome, ...transactionRef },
      now,
    );
    return { offset, leaderEpoch: log.epochs.current };
  }
}

function toEventFields({ transactionRef, clientId, producerId, epoch }: TransactionMetadata) {
  return { ...transactionRef, clientId, producerId, producerEpoch: epoch };
}
