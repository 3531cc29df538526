/** The layout in which most messages list partitions. */
export type ByTopic<Fields> = readonly {
  readonly name: string;
  readonly partitions: readonly ({ readonly partitionIndex: number } & Fields)[];
}[];

/** Builds a reply with one entry for each partition of a request. */
export function mapPartitions<In, Out>(
  topics: ByTopic<In>,
  answer: (topic: string, partition: { readonly partitionIndex: number } & In) => Out,
): ByTopic<Out> {
  return topics.map(({ name, partitions }) => ({
    name,
    partitions: partitions.map((partition) => ({
      partitionIndex: partition.partitionIndex,
      ...answer(name, partition),
    })),
  }));
}
