import type { Instant } from '../../../../common/base/time.ts';
import type { BrokerErrorName } from '../../errors.ts';
import type { TransactionName } from '../broker-event.ts';
import type { PartitionLog } from '../partition-log.ts';

/** Mirrors Kafka's `TransactionState`. In a `Prepare` state the outcome is decided, but a marker is not replicated. */
export type TransactionState =
  'Empty' | 'Ongoing' | 'PrepareCommit' | 'PrepareAbort' | 'CompleteCommit' | 'CompleteAbort';

export interface WrittenMarker {
  readonly offset: number;
  readonly leaderEpoch: number;
}

/** A producer never gets a higher epoch, so that the coordinator can always fence it with the next one. */
export const lastUsableEpoch = 2 ** 15 - 2;

/** The coordinator's state for one transactional id, named after Kafka's class. */
export class TransactionMetadata {
  readonly transactionalId: string;
  clientId: string;
  producerId: number;
  updatedAt: Instant;
  state: TransactionState = 'Empty';
  /** -1 until InitProducerId has succeeded. */
  epoch = -1;
  /** The epoch before the last bump, which a producer may use to retry after a lost reply; or -1. */
  lastEpoch = -1;
  /**
   * The producer id whose epochs were exhausted, or -1. `nextProducerId` takes over when the current transaction
   * completes.
   */
  previousProducerId = -1;
  nextProducerId = -1;
  timeoutMs = 0;
  /** The number of the current or last transaction. */
  transaction = 0;
  startedAt: Instant | null = null;
  /** The partitions of the transaction, until their markers are replicated. */
  readonly logs = new Map<PartitionLog, WrittenMarker | null>();
  readonly groups = new Set<string>();
  /**
   * For each partition, the lowest sequence number that attempted to start the transaction. Kept until the marker is
   * written.
   */
  readonly firstAttempts = new Map<PartitionLog, { readonly epoch: number; readonly sequence: number }>();

  constructor(transactionalId: string, clientId: string, producerId: number, updatedAt: Instant) {
    this.transactionalId = transactionalId;
    this.clientId = clientId;
    this.producerId = producerId;
    this.updatedAt = updatedAt;
  }

  get transactionRef(): TransactionName {
    return { transactionalId: this.transactionalId, transaction: this.transaction };
  }

  get isEnding(): boolean {
    return this.state === 'PrepareCommit' || this.state === 'PrepareAbort';
  }

  changeProducerId(producerId: number): void {
    this.previousProducerId = this.producerId;
    this.producerId = producerId;
    this.nextProducerId = -1;
    this.epoch = 0;
  }
}

/** The first API versions that support PRODUCER_FENCED. */
const producerFencedVersions = { AddOffsetsToTxn: 2, AddPartitionsToTxn: 2, EndTxn: 2, InitProducerId: 4 } as const;

/** Maps PRODUCER_FENCED to INVALID_PRODUCER_EPOCH for older API versions. */
export function downgradeFencedError(
  error: BrokerErrorName | null,
  api: keyof typeof producerFencedVersions,
  apiVersion = Number.POSITIVE_INFINITY,
): BrokerErrorName | null {
  return error === 'PRODUCER_FENCED' && apiVersion < producerFencedVersions[api] ? 'INVALID_PRODUCER_EPOCH' : error;
}
