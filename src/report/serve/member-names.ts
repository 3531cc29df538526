import type { GroupMember } from '../../wire/kafka/cluster.js';
import { nameText } from './shown-text.js';

interface Named {
  readonly clientId: string;
  readonly number: number;
  /** Whether another member has had the same client id. */
  isShared: boolean;
}

/** Names a member by its client id. Many clients have the same id by default; such members become `id#1`, `id#2`. */
export class MemberNames {
  /** By group, then by member id. */
  readonly #groups = new Map<string, Map<string, Named>>();

  of(member: GroupMember): string {
    const { clientId, number, isShared } = this.#groups.get(member.group)?.get(member.memberId) ?? this.#add(member);
    return nameText(clientId) + (isShared ? `#${number}` : '');
  }

  /** Returns the name that the member had. */
  remove(member: GroupMember): string {
    const name = this.of(member);
    const members = this.#groups.get(member.group);
    members?.delete(member.memberId);
    if (members?.size === 0) this.#groups.delete(member.group);
    return name;
  }

  #add({ group, memberId, clientId }: GroupMember): Named {
    const members = this.#groups.get(group) ?? new Map<string, Named>();
    const namesakes = [...members.values()].filter((each) => each.clientId === clientId);
    for (const each of namesakes) each.isShared = true;
    const last = namesakes.at(-1)?.number ?? 0;
    const named = { clientId, number: last + 1, isShared: last > 0 };
    this.#groups.set(group, members.set(memberId, named));
    return named;
  }
}
