// Encodes member subscriptions, and computes the leader's assignment from them.

import { assertDefined } from '../../../../common/base/assert.ts';
import { partitionNumbers } from '../../client/topic-partition.ts';
import { decodeSubscription, encodeAssignment, encodeSubscription } from '../../protocol/consumer-protocol.ts';
import type { JoinedMember, JoinGroupReply } from '../../protocol/join-group.ts';
import { bytesToText, textToBytes } from '../../protocol/record-text.ts';
import type { SyncGroupRequest } from '../../protocol/sync-group.ts';
import type { Assignor, Claim, Subscriber } from './assignor.ts';
import type { AssignorName } from './names.ts';
import { range } from './range.ts';
import { roundRobin } from './round-robin.ts';
import { cooperativeSticky, sticky } from './sticky.ts';

export const assignors: Readonly<Record<string, Assignor>> = {
  range,
  roundrobin: roundRobin,
  sticky,
  'cooperative-sticky': cooperativeSticky,
} satisfies Record<AssignorName, Assignor>;

export const noClaim: Claim = { partitions: [], generation: -1 };

/**
 * Only simulated members read the user data, so it is text: `revision`, and the claim as JSON if there is one. A new
 * revision changes the metadata and nothing else.
 */
export function encodeMemberMetadata(
  topics: readonly string[],
  generation: number,
  claim: Claim,
  revision: number,
): Uint8Array {
  const userData = claim.partitions.length > 0 ? `${revision}\n${JSON.stringify(claim)}` : String(revision);
  return encodeSubscription(topics, textToBytes(userData), generation);
}

function decodeSubscriber({ memberId, groupInstanceId, metadata }: JoinedMember): Subscriber {
  const { topics, userData, generationId } = assertDefined(decodeSubscription(metadata), 'subscription');
  const [_revision, claim] = bytesToText(userData).split('\n');
  return { memberId, groupInstanceId, topics, generation: generationId, claim: claim ? JSON.parse(claim) : noClaim };
}

/** Computes the assignment for the whole group, as its leader does. */
export function assignGroup(
  { members, protocolName }: JoinGroupReply,
  partitionCountOf: (topic: string) => number,
): SyncGroupRequest['assignments'] {
  if (members.length === 0) return [];
  const subscribers = members.map(decodeSubscriber);
  const partitionCounts = new Map(
    subscribers.flatMap(({ topics }) => topics.map((topic) => [topic, partitionCountOf(topic)])),
  );
  const assignor = assertDefined(assignors[protocolName ?? ''], 'assignor');
  const assignment = assignor(subscribers, partitionCounts);
  return subscribers.map(({ memberId, topics }) => {
    const sortedPartitionsOf = (topic: string) =>
      partitionNumbers(assignment.get(memberId) ?? [], topic).sort((one, other) => one - other);
    return {
      memberId,
      assignment: encodeAssignment(new Map(topics.map((topic) => [topic, sortedPartitionsOf(topic)]))),
    };
  });
}
