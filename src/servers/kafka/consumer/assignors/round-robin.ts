import { type Assignor, allPartitions, compareMembers } from './assignor.js';

/** Kafka's RoundRobinAssignor, for members that subscribe to the same topics (rule G14). */
export const roundRobin: Assignor = (members, counts) => {
  const partitions = allPartitions(counts);
  return new Map(
    members
      .toSorted(compareMembers)
      .map(({ memberId }, seat) => [memberId, partitions.filter((_, index) => index % members.length === seat)]),
  );
};
