import { compareStrings } from '../../../common/base/compare.js';

export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

/** As Java prints it. Two partitions never share a name, because the number has no hyphen. */
export function partitionName({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

export function comparePartitions(one: TopicPartition, other: TopicPartition): number {
  return compareStrings(one.topic, other.topic) || one.partition - other.partition;
}

/** The numbers of those that belong to `topic`. */
export function numbersIn(partitions: readonly TopicPartition[], topic: string): number[] {
  return partitions.filter((each) => each.topic === topic).map(({ partition }) => partition);
}
