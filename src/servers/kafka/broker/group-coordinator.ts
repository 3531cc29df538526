import { earliest, type Instant } from '../../../common/base/time.ts';
import type { BrokerConfig } from '../config/broker-config.ts';
import type { EmitEvent } from './broker-event.ts';
import { Group, sessionDeadline } from './group.ts';
import { Rebalancer } from './rebalancer.ts';
import type { ReplyQueue } from './replies.ts';

const maxMemberIdPrefixLength = 10_000;

/**
 * Manages classic protocol groups and their timers (`GroupMetadataManager`). Member metadata and assignments are opaque
 * bytes, which the coordinator passes to the leader and back.
 */
export class GroupCoordinator {
  readonly rebalancer: Rebalancer;
  readonly #groups = new Map<string, Group>();
  #memberCount = 0;

  constructor(config: BrokerConfig, emit: EmitEvent, replies: ReplyQueue) {
    this.rebalancer = new Rebalancer(config, emit, replies);
  }

  /** The number of member ids issued so far. */
  get memberCount(): number {
    return this.#memberCount;
  }

  /** Uses a counter instead of Kafka's UUID, so that runs are deterministic. The id must fit in a protocol string. */
  newMemberId(prefix: string): string {
    return `${prefix.slice(0, maxMemberIdPrefixLength)}-${++this.#memberCount}`;
  }

  group(id: string): Group | undefined {
    return this.#groups.get(id);
  }

  groups(): readonly Group[] {
    return [...this.#groups.values()];
  }

  /** Creates the group if needed. A commit from a non-member creates what Kafka calls a "simple" group. */
  ensureGroup(id: string, now: Instant): Group {
    const group = this.#groups.get(id) ?? new Group(id, now);
    this.#groups.set(id, group);
    return group;
  }

  /** Call this once the group has neither members nor offsets. */
  deleteGroup(group: Group, now: Instant): void {
    this.rebalancer.transitionTo(group, 'Dead', now);
    this.#groups.delete(group.id);
  }

  /** When the next timer of any group fires; null if none is running. */
  nextInstant(): Instant | null {
    return earliest(
      this.groups().flatMap((group) => {
        const sessionDeadlines = this.rebalancer.expiresSessions
          ? [...group.members.values()].map(sessionDeadline)
          : [];
        const joinDeadline = group.joinPhase?.deadline ?? null;
        return [joinDeadline, group.syncDeadline, ...group.pendingMembers.values(), ...sessionDeadlines];
      }),
    );
  }

  /** Restarts the sessions after an outage, and postpones the rebalances by its duration. */
  reload(downtime: number, now: Instant): void {
    for (const group of this.groups()) {
      for (const member of group.members.values()) member.lastSeen = now;
      if (group.joinPhase) group.joinPhase = { ...group.joinPhase, deadline: group.joinPhase.deadline + downtime };
      if (group.syncDeadline !== null) group.syncDeadline += downtime;
    }
  }

  /** Fires the timers that are due. */
  tick(now: Instant): void {
    for (const group of this.groups()) this.rebalancer.tick(group, now);
  }
}
