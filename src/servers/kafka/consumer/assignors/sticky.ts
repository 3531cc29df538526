// Kafka's StickyAssignor and CooperativeStickyAssignor, for members that read the same topics (rules G14, G15).

import { assertDefined } from '../../../../common/base/assert.ts';
import { compareStrings } from '../../../../common/base/compare.ts';
import { partitionName, type TopicPartition } from '../../client/topic-partition.ts';
import { type Assignor, allPartitions, type Subscriber } from './assignor.ts';

export const sticky: Assignor = (members, partitionCounts) => balance(members, partitionCounts).assignment;

/** A partition that moves stays unassigned until its previous owner revokes it and rejoins. */
export const cooperativeSticky: Assignor = (members, partitionCounts) => {
  const { assignment, owners } = balance(members, partitionCounts);
  const isFree = (partition: TopicPartition, memberId: string) => {
    const owner = owners.get(partitionName(partition));
    return owner === undefined || owner === memberId;
  };
  return new Map(
    [...assignment].map(([id, partitions]) => [id, partitions.filter((partition) => isFree(partition, id))]),
  );
};

/** The id of each claimed partition's owner, by the partition's name; null if two members have an equal claim. */
type Owners = ReadonlyMap<string, string | null>;

/**
 * Each member keeps its partitions up to an even share. The rest are distributed, starting with members below that
 * share.
 */
function balance(unordered: readonly Subscriber[], partitionCounts: ReadonlyMap<string, number>) {
  const members = inHashOrder(unordered);
  const owners = resolveOwners(members);
  const partitions = allPartitions(partitionCounts);
  const minQuota = Math.floor(partitions.length / members.length);
  let remainingExtras = partitions.length % members.length;
  const assignment = new Map<string, TopicPartition[]>();
  const partitionsByNumber = partitions.toSorted((one, other) => one.partition - other.partition);
  for (const { memberId } of members) {
    const owned = partitionsByNumber.filter((partition) => owners.get(partitionName(partition)) === memberId);
    const keepsExtra = owned.length > minQuota && remainingExtras > 0;
    if (keepsExtra) remainingExtras--;
    assignment.set(memberId, owned.slice(0, keepsExtra ? minQuota + 1 : minQuota));
  }
  const partitionsOf = (memberId: string) => assertDefined(assignment.get(memberId), 'member');
  const ids = [...assignment.keys()].sort(compareStrings);
  const membersBelowQuota = ids.filter((id) => partitionsOf(id).length < minQuota);
  const membersAtQuota = ids.filter((id) => partitionsOf(id).length === minQuota);
  const keptPartitions = new Set([...assignment.values()].flat());
  for (const partition of partitions.filter((candidate) => !keptPartitions.has(candidate))) {
    const id = assertDefined(membersBelowQuota.shift() ?? membersAtQuota.shift(), 'member with room');
    const memberPartitions = partitionsOf(id);
    memberPartitions.push(partition);
    if (memberPartitions.length < minQuota) membersBelowQuota.push(id);
    else if (memberPartitions.length === minQuota) membersAtQuota.push(id);
  }
  return { assignment, owners };
}

/**
 * If two members claim a partition, the newer claim wins. Java compares the later member's claim with the earlier
 * member's own generation.
 */
function resolveOwners(members: readonly Subscriber[]): Owners {
  const claimants = new Map<string, Subscriber>();
  const disputed = new Set<string>();
  for (const member of members) {
    for (const name of member.claim.partitions.map(partitionName)) {
      const otherClaimant = claimants.get(name);
      if (member.claim.generation === otherClaimant?.generation) disputed.add(name);
      if (!otherClaimant || member.claim.generation >= otherClaimant.generation) claimants.set(name, member);
    }
  }
  return new Map([...claimants].map(([name, { memberId }]) => [name, disputed.has(name) ? null : memberId]));
}

/**
 * Reproduces the iteration order of a Java `HashMap` keyed by member id, which determines who may keep an extra
 * partition.
 */
function inHashOrder(members: readonly Subscriber[]): Subscriber[] {
  // The default capacity and load factor.
  let buckets = 16;
  while (members.length > buckets * 0.75) buckets *= 2;
  const bucketOf = ({ memberId }: Subscriber) => {
    // `String.hashCode`, and then the bit spreading of `HashMap.hash`.
    const hash = memberId.split('').reduce((sum, unit) => (Math.imul(sum, 31) + unit.charCodeAt(0)) | 0, 0);
    return (hash ^ (hash >>> 16)) & (buckets - 1);
  };
  return members.toSorted((one, other) => bucketOf(one) - bucketOf(other));
}
