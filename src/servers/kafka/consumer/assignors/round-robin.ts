import { type Assignor, allPartitions, compareMembers } from './assignor.ts';

/** Kafka's RoundRobinAssignor, for members that subscribe to the same topics (rule G14). */
export const roundRobin: Assignor = (members, partitionCounts) => {
  const partitions = allPartitions(partitionCounts);
  return new Map(
    members
      .toSorted(compareMembers)
      .map(({ memberId }, memberIndex) => [
        memberId,
        partitions.filter((_, index) => index % members.length === memberIndex),
      ]),
  );
};
