import type { Instant } from '../../base/time.js';
import type { TopicConfig } from '../config/broker-config.js';
import { PartitionLog } from './partition-log.js';

/** The logs of all topics, in creation order. */
export class Topics {
  readonly #logs = new Map<string, readonly PartitionLog[]>();

  names(): string[] {
    return [...this.#logs.keys()];
  }

  logs(): PartitionLog[] {
    return [...this.#logs.values()].flat();
  }

  /** Empty if the topic does not exist. */
  partitions(topic: string): readonly PartitionLog[] {
    return this.#logs.get(topic) ?? [];
  }

  partition(topic: string, partition: number): PartitionLog | undefined {
    return this.#logs.get(topic)?.[partition];
  }

  /** Creates the topic, or adds partitions to it. */
  growTo(topic: string, total: number, config: TopicConfig, now: Instant): void {
    const logs = this.partitions(topic);
    const logOf = (partition: number) => logs[partition] ?? new PartitionLog(topic, partition, config, now);
    this.#logs.set(
      topic,
      Array.from({ length: total }, (_, partition) => logOf(partition)),
    );
  }
}
