import type { Instant } from '../../../common/base/time.ts';
import { KafkaRejection } from '../errors.ts';
import { noMember } from '../protocol/heartbeat.ts';
import { BrokerLink, type ClientNetwork, singleEntry } from './broker-link.ts';
import { sendOffsetCommit } from './offset-commit.ts';

/** The simulated `AdminClient`. Each method throws the broker's error as a `KafkaRejection`. */
export class Admin {
  readonly #link: BrokerLink;

  constructor(network: ClientNetwork) {
    this.#link = new BrokerLink(network, '');
  }

  /** Grows the topic to `count` partitions (rule L11). */
  createPartitions(name: string, count: number, now: Instant): void {
    const { results } = this.#link.request('CreatePartitions', { topics: [{ name, count }], validateOnly: false }, now);
    const { errorCode, errorMessage } = singleEntry(results);
    if (errorCode) throw new KafkaRejection(errorCode, errorMessage ?? '');
  }

  /** Deletes the records below `offset` and returns the new log start (rule R6). */
  deleteRecords(name: string, partitionIndex: number, offset: number, now: Instant): number {
    const { topics } = this.#link.request(
      'DeleteRecords',
      { topics: [{ name, partitions: [{ partitionIndex, offset }] }] },
      now,
    );
    const { errorCode, lowWatermark } = singleEntry(singleEntry(topics).partitions);
    if (errorCode)
      throw new KafkaRejection(errorCode, `cannot delete the records of ${name}-${partitionIndex} before ${offset}`);
    return lowWatermark;
  }

  /** Sets an offset of a group that has no members (rule 1.3). */
  commitOffset(group: string, topic: string, partition: number, offset: number, now: Instant): void {
    const error = sendOffsetCommit(
      this.#link,
      group,
      { topic, partition, offset, metadata: '', member: noMember },
      now,
    );
    if (error) throw new KafkaRejection(error, `cannot set the offset of ${group} for ${topic}-${partition}`);
  }
}
