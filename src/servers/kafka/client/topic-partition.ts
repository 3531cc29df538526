export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

/** Formats a partition as the Java client does. The name is unique, because the number contains no hyphen. */
export function partitionName({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

/** Returns the numbers of the partitions that belong to `topic`. */
export function partitionNumbers(partitions: readonly TopicPartition[], topic: string): number[] {
  return partitions.filter((partition) => partition.topic === topic).map(({ partition }) => partition);
}
