// How the members of a group agree on a protocol (rule G6).

import { consumerProtocolType, decodeSubscribedTopics } from '../protocol/consumer-protocol.ts';
import type { GroupProtocol, JoinGroupRequest } from '../protocol/join-group.ts';
import { type Group, type Member, noBytes } from './group.ts';

/** Whether the client shares a protocol with all members (`ClassicGroup.supportsProtocols`). */
export function supportsProtocols(group: Group | undefined, { protocolType, protocols }: JoinGroupRequest): boolean {
  if (!group || group.state === 'Empty') return protocolType !== '' && protocols.length > 0;
  const isShared = createSharedProtocolCheck(group);
  return protocolType === group.protocolType && protocols.some(isShared);
}

/**
 * Each member votes for the first of its protocols that all support (`ClassicGroup.selectProtocol`). In a tie the
 * oldest member's vote wins. Null without members.
 */
export function selectProtocol(group: Group): string | null {
  const votes = new Map<string, number>();
  const isShared = createSharedProtocolCheck(group);
  for (const { protocols } of group.members.values()) {
    const vote = protocols.find(isShared);
    if (vote) votes.set(vote.name, (votes.get(vote.name) ?? 0) + 1);
  }
  const mostVotes = Math.max(...votes.values());
  return [...votes.keys()].find((name) => votes.get(name) === mostVotes) ?? null;
}

/** The member's metadata for the group's protocol. */
export function metadataOf(group: Group, { protocols }: Member): Uint8Array {
  return protocols.find(({ name }) => name === group.protocolName)?.metadata ?? noBytes;
}

export function areEqualProtocols(one: readonly GroupProtocol[], other: readonly GroupProtocol[]): boolean {
  const isEqual = ({ name, metadata }: GroupProtocol, otherProtocol: GroupProtocol | undefined) =>
    name === otherProtocol?.name &&
    metadata.length === otherProtocol.metadata.length &&
    metadata.every((byte, index) => byte === otherProtocol.metadata[index]);
  return one.length === other.length && one.every((protocol, index) => isEqual(protocol, other[index]));
}

/**
 * Returns the subscribed topics, or null unless all members are consumers with a valid subscription. This is the only
 * place where the coordinator parses member metadata; Kafka does it to expire unused offsets (rule C14,
 * `ClassicGroup.computeSubscribedTopics`).
 */
export function computeSubscribedTopics(group: Group): ReadonlySet<string> | null {
  if (group.protocolType !== consumerProtocolType) return null;
  const subscriptions = [...group.members.values()].map((member) => decodeSubscribedTopics(metadataOf(group, member)));
  return subscriptions.every((topics) => topics !== null) ? new Set(subscriptions.flat()) : null;
}

/** Returns a predicate that checks whether all members support a protocol. */
function createSharedProtocolCheck({ members }: Group): (protocol: GroupProtocol) => boolean {
  const supporterCounts = new Map<string, number>();
  for (const { protocols } of members.values())
    for (const name of new Set(protocols.map((protocol) => protocol.name)))
      supporterCounts.set(name, (supporterCounts.get(name) ?? 0) + 1);
  return ({ name }) => (supporterCounts.get(name) ?? 0) === members.size;
}
