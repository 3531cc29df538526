import type { GroupMember } from '../../wire/kafka/cluster.js';
import { nameText } from './shown-text.js';

/** Names a member by its client id. Many clients have the same id by default, so a second one becomes `id#2`. */
export class MemberNames {
  /** By group, then by member id. */
  readonly #names = new Map<string, Map<string, string>>();

  of({ group, memberId, clientId }: GroupMember): string {
    const names = this.#names.get(group) ?? new Map<string, string>();
    const known = names.get(memberId);
    if (known !== undefined) return known;
    const taken = new Set(names.values());
    let name = nameText(clientId);
    for (let number = 2; taken.has(name); number++) name = `${nameText(clientId)}#${number}`;
    this.#names.set(group, names.set(memberId, name));
    return name;
  }

  /** Returns the name that the member had. */
  remove(member: GroupMember): string {
    const name = this.of(member);
    const names = this.#names.get(member.group);
    names?.delete(member.memberId);
    if (names?.size === 0) this.#names.delete(member.group);
    return name;
  }
}
