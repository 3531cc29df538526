import { seededRandom } from '../../../common/base/random.ts';
import type { Instant } from '../../../common/base/time.ts';
import type { ProducerConfig } from '../config/client-config.ts';
import type { PartitionerName } from './partitioner.ts';

/**
 * When each client library switches partitions for records without a usable key:
 * - `batch`: after a full batch (Java, franz-go);
 * - `time`: after `sticky.partitioning.linger.ms` (librdkafka);
 * - `next`: on every record, round robin (kafkajs, kafka-go);
 * - `random`: on every record, at random (sarama).
 */
const switchPolicies = {
  murmur2: 'batch',
  kafkajs: 'next',
  crc32: 'time',
  'fnv-1a': 'random',
  'round-robin': 'next',
} as const satisfies Record<PartitionerName, string>;

const lingerMilliseconds = 10;

/**
 * Partitions the records without a usable key, for one producer and topic. Real sticky partitioners pick the next
 * partition at random; this one takes them in order.
 */
export class KeylessPartitioner {
  readonly config: ProducerConfig;
  readonly #random: (count: number) => number;
  #partition = 0;
  #batchBytes = 0;
  #lastSwitchAt: Instant | null = null;

  constructor(config: ProducerConfig, seed: number) {
    this.config = config;
    this.#random = seededRandom(seed);
  }

  get partition(): number {
    return this.#partition;
  }

  /** Picks the partition for a record of size `bytes`. */
  nextPartition(partitionCount: number, bytes: number, now: Instant): number {
    const policy = switchPolicies[this.config['partitioner.class']];
    if (policy === 'random') return this.#random(partitionCount);
    this.#lastSwitchAt ??= now;
    if (policy === 'time' && now - this.#lastSwitchAt > lingerMilliseconds) {
      this.#partition++;
      this.#lastSwitchAt = now;
    }
    const partition = this.#partition % partitionCount;
    this.#batchBytes += bytes;
    const isBatchFull = policy === 'batch' && this.#batchBytes >= this.config['batch.size'];
    if (policy === 'next' || isBatchFull) {
      this.#partition = (partition + 1) % partitionCount;
      this.#batchBytes = 0;
    }
    return partition;
  }
}
