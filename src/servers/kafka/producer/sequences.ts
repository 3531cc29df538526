import { partitionName, type TopicPartition } from '../client/topic-partition.ts';
import type { BatchIdentity } from '../protocol/record-batch.ts';

export type ProducerIdentity = Omit<BatchIdentity, 'baseSequence'>;

interface SendState {
  readonly record: TopicPartition;
  readonly send: number;
}

/** The sequence numbers of one partition. */
interface PartitionSequence {
  readonly producer: ProducerIdentity;
  epoch: number;
  nextSequence: number;
  /** The sends, keyed by number. A send is settled once it is appended or abandoned, and is then never renumbered. */
  readonly sends: Map<number, { epoch: number; sequence: number; isSettled: boolean }>;
}

/** Numbers the sends of an idempotent producer (rule P6). */
export class Sequences {
  readonly #partitions = new Map<string, PartitionSequence>();

  /**
   * Assigns the next sequence number to a new send, and the original number to a retry. Numbering restarts at 0 when
   * the coordinator issues a new epoch.
   */
  assignIdentity({ record, send }: SendState, producer: ProducerIdentity): BatchIdentity {
    const { producerId, producerEpoch } = producer;
    const existing = this.#partitions.get(partitionName(record));
    const isCurrent = existing?.producer.producerId === producerId && existing.producer.producerEpoch === producerEpoch;
    const partitionSequence: PartitionSequence = isCurrent
      ? existing
      : { producer, epoch: producerEpoch, nextSequence: 0, sends: new Map() };
    this.#partitions.set(partitionName(record), partitionSequence);
    const sendSequence = partitionSequence.sends.get(send) ?? {
      epoch: partitionSequence.epoch,
      sequence: partitionSequence.nextSequence++,
      isSettled: false,
    };
    partitionSequence.sends.set(send, sendSequence);
    return { producerId, producerEpoch: sendSequence.epoch, baseSequence: sendSequence.sequence };
  }

  settle({ record, send }: SendState): void {
    const sendSequence = this.#partitions.get(partitionName(record))?.sends.get(send);
    if (sendSequence) sendSequence.isSettled = true;
  }

  /** Whether a later send to the same partition was already appended or abandoned. */
  isOvertaken({ record, send }: SendState): boolean {
    const sends = this.#partitions.get(partitionName(record))?.sends ?? [];
    return [...sends].some(([otherSend, { isSettled }]) => otherSend > send && isSettled);
  }

  /**
   * Starts a new epoch for the partition and renumbers the remaining sends, including this one unless it is abandoned.
   */
  renumber({ record, send: sendNumber }: SendState, { isAbandoned }: { readonly isAbandoned: boolean }): void {
    const partitionSequence = this.#partitions.get(partitionName(record));
    const failedSend = partitionSequence?.sends.get(sendNumber);
    if (!partitionSequence || !failedSend) return;
    failedSend.isSettled = isAbandoned;
    partitionSequence.epoch++;
    partitionSequence.nextSequence = 0;
    for (const send of partitionSequence.sends.values()) {
      if (send.isSettled) continue;
      send.epoch = partitionSequence.epoch;
      send.sequence = partitionSequence.nextSequence++;
    }
  }
}
