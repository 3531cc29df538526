import { type PartitionOffset, recordName } from '../../../common/model/record.ts';
import { partitionName, type TopicPartition } from '../../../servers/kafka/client/topic-partition.ts';
import type { ConsumedRecord } from '../../programs/ports.ts';

/** The records of a consumer's last poll that the application has not finished. */
export class PolledRecords {
  /** The records that the code has got, by name. */
  readonly #inProgress = new Map<string, PartitionOffset>();
  /** The rest of a program's batch, with the next record last. */
  #waiting: ConsumedRecord[] = [];
  /** The application's own commits since the poll, by partition. It has finished the records below them. */
  readonly #commits = new Map<string, number>();

  /** The record that a program takes next without a poll. */
  get next(): ConsumedRecord | undefined {
    return this.#waiting.at(-1);
  }

  /** Oldest first. */
  get waiting(): readonly ConsumedRecord[] {
    return this.#waiting.toReversed();
  }

  /** The oldest waiting record of each partition. */
  get firstWaiting(): ConsumedRecord[] {
    return [...new Map(this.#waiting.map((record) => [partitionName(record), record])).values()];
  }

  /** Oldest first. */
  get unfinished(): readonly PartitionOffset[] {
    const isUncommitted = (record: PartitionOffset) => record.offset >= (this.#commits.get(partitionName(record)) ?? 0);
    return [...this.#inProgress.values(), ...this.waiting].filter(isUncommitted);
  }

  get isEmpty(): boolean {
    return this.#inProgress.size === 0 && this.#waiting.length === 0;
  }

  /** Starts over after a poll. */
  reset(inProgress: readonly PartitionOffset[], waiting: readonly ConsumedRecord[] = []): void {
    this.#inProgress.clear();
    this.#commits.clear();
    for (const record of inProgress) this.#inProgress.set(recordName(record), record);
    this.#waiting = waiting.toReversed();
  }

  takeNext(): ConsumedRecord | null {
    const record = this.#waiting.pop() ?? null;
    if (record) this.#inProgress.set(recordName(record), record);
    return record;
  }

  finish(record: PartitionOffset): void {
    this.#inProgress.delete(recordName(record));
  }

  finishInProgress(): void {
    this.#inProgress.clear();
  }

  finishBelow(committed: PartitionOffset): void {
    this.#commits.set(partitionName(committed), committed.offset);
  }

  /** Call it when the position in a partition is replaced. A later poll returns these records again. */
  dropWaiting(partition: TopicPartition): void {
    this.#waiting = this.#waiting.filter((record) => partitionName(record) !== partitionName(partition));
  }
}
