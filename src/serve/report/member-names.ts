import type { GroupView } from '../../servers/kafka/broker/broker-event.ts';
import { type Assignment, decodeAssignment } from '../../servers/kafka/protocol/consumer-protocol.ts';
import type { GroupMember } from '../../servers/wire/kafka/cluster.ts';
import { nameText } from './shown-text.ts';

interface MemberEntry {
  readonly clientId: string;
  readonly number: number;
  /** Whether another member has had the same client id. */
  isShared: boolean;
  /** The member's assignment after the last rebalance. */
  assignment?: Uint8Array;
}

/** Names a member by its client id. Many clients have the same id by default; such members become `id#1`, `id#2`. */
export class MemberNames {
  /** Members, keyed by group and then by member id. */
  readonly #groups = new Map<string, Map<string, MemberEntry>>();

  nameOf(member: GroupMember): string {
    const { clientId, number, isShared } = this.#entryFor(member);
    return nameText(clientId) + (isShared ? `#${number}` : '');
  }

  /** Removes a member and returns its display name. */
  remove(member: GroupMember): string {
    const name = this.nameOf(member);
    const members = this.#groups.get(member.group);
    members?.delete(member.memberId);
    if (members?.size === 0) this.#groups.delete(member.group);
    return name;
  }

  /**
   * Records the assignments of a Stable group. Returns the partitions that a cooperative rebalance revoked and has not
   * reassigned yet.
   */
  recordAssignments({ group, members, protocolName }: GroupView): Assignment {
    const revoked = new Map<string, number[]>();
    if (protocolName !== 'cooperative-sticky') return revoked;
    const decodePartitions = (bytes: Uint8Array = new Uint8Array()) =>
      [...decodeAssignment(bytes)].flatMap(([topic, numbers]) => numbers.map((number) => [topic, number] as const));
    const assignedPartitions = new Set(members.flatMap(({ assignment }) => decodePartitions(assignment).map(String)));
    for (const member of members) {
      const entry = this.#entryFor({ ...member, group });
      for (const [topic, number] of decodePartitions(entry.assignment).filter(
        (pair) => !assignedPartitions.has(String(pair)),
      )) {
        if (!revoked.has(topic)) revoked.set(topic, []);
        revoked.get(topic)?.push(number);
      }
      entry.assignment = member.assignment;
    }
    return revoked;
  }

  #entryFor(member: GroupMember): MemberEntry {
    return this.#groups.get(member.group)?.get(member.memberId) ?? this.#add(member);
  }

  #add({ group, memberId, clientId }: GroupMember): MemberEntry {
    const members = this.#groups.get(group) ?? new Map<string, MemberEntry>();
    const sameIdMembers = [...members.values()].filter((member) => member.clientId === clientId);
    for (const sameIdMember of sameIdMembers) sameIdMember.isShared = true;
    const highestNumber = sameIdMembers.at(-1)?.number ?? 0;
    const entry = { clientId, number: highestNumber + 1, isShared: highestNumber > 0 };
    this.#groups.set(group, members.set(memberId, entry));
    return entry;
  }
}
