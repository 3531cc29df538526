import { earliest, type Instant } from '../../../common/base/time.ts';
import type { BrokerConfig } from '../config/broker-config.ts';
import { sessionEnd } from './base-group.ts';
import type { EmitEvent, RemovalCause } from './broker-event.ts';
import { ConsumerGroup } from './consumer-group/consumer-group.ts';
import { Reconciler } from './consumer-group/reconciler.ts';
import { Group, sessionDeadline } from './group.ts';
import { Rebalancer, syncErrorReply } from './rebalancer.ts';
import type { ReplyQueue } from './replies.ts';

const maxMemberIdPrefixLength = 10_000;

export type AnyGroup = Group | ConsumerGroup;

/**
 * Manages the groups of both protocols, and their timers (`GroupMetadataManager`). In a classic group, member metadata
 * and assignments are opaque bytes, which the coordinator passes to the leader and back.
 */
export class GroupCoordinator {
  readonly rebalancer: Rebalancer;
  readonly reconciler: Reconciler;
  expiresSessions = true;
  readonly #emit: EmitEvent;
  readonly #groups = new Map<string, AnyGroup>();
  #memberCount = 0;

  constructor(config: BrokerConfig, emit: EmitEvent, replies: ReplyQueue) {
    this.rebalancer = new Rebalancer(config, emit, replies);
    this.reconciler = new Reconciler(config, emit);
    this.#emit = emit;
  }

  /** The number of member ids issued so far. */
  get memberCount(): number {
    return this.#memberCount;
  }

  /** Uses a counter instead of Kafka's UUID, so that runs are deterministic. The id must fit in a protocol string. */
  newMemberId(prefix: string): string {
    return `${prefix.slice(0, maxMemberIdPrefixLength)}-${++this.#memberCount}`;
  }

  group(id: string): AnyGroup | undefined {
    return this.#groups.get(id);
  }

  classicGroup(id: string): Group | undefined {
    const group = this.#groups.get(id);
    return group?.type === 'classic' ? group : undefined;
  }

  groups(): readonly AnyGroup[] {
    return [...this.#groups.values()];
  }

  /** Creates the group if needed. A commit from a non-member creates what Kafka calls a "simple" group. */
  ensureGroup(id: string, now: Instant): AnyGroup {
    return this.#groups.get(id) ?? this.ensureClassicGroup(id, now);
  }

  /** Replaces a group of the other protocol, which must be empty. Its offsets stay. */
  ensureClassicGroup(id: string, now: Instant): Group {
    const group = this.classicGroup(id) ?? new Group(id, now);
    this.#groups.set(id, group);
    return group;
  }

  /** Like {@link ensureClassicGroup}. */
  ensureConsumerGroup(id: string, now: Instant): ConsumerGroup {
    const existing = this.#groups.get(id);
    const group = existing?.type === 'consumer' ? existing : new ConsumerGroup(id, now);
    this.#groups.set(id, group);
    return group;
  }

  /** Removes the member, if the group has it. */
  removeMember(group: AnyGroup, memberId: string, cause: RemovalCause, now: Instant): void {
    if (group.type === 'consumer') {
      const member = group.members.get(memberId);
      if (member) this.reconciler.remove(group, member, cause, now);
      return;
    }
    const member = group.members.get(memberId);
    if (!member) return;
    if (cause === 'session-timeout') this.rebalancer.replyToSync(member, syncErrorReply('UNKNOWN_MEMBER_ID'), now);
    this.rebalancer.remove(group, member, cause, now);
  }

  /** Call this once the group has neither members nor offsets. */
  deleteGroup(group: AnyGroup, now: Instant): void {
    group.transitionTo('Dead', now);
    this.#emit({ kind: 'group-changed', ...group.view() }, now);
    this.#groups.delete(group.id);
  }

  /** When the next timer of any group fires; null if none is running. */
  nextInstant(): Instant | null {
    return earliest(this.groups().flatMap((group) => this.#listDeadlines(group)));
  }

  /** Restarts the sessions after an outage, and postpones the rebalances by its duration. */
  reload(downtime: number, now: Instant): void {
    for (const group of this.groups()) {
      for (const member of group.members.values()) member.lastSeen = now;
      if (group.type === 'consumer') {
        for (const member of group.members.values())
          if (member.revocationDeadline !== null) member.revocationDeadline += downtime;
        continue;
      }
      if (group.joinPhase) group.joinPhase = { ...group.joinPhase, deadline: group.joinPhase.deadline + downtime };
      if (group.syncDeadline !== null) group.syncDeadline += downtime;
    }
  }

  /** Fires the timers that are due. */
  tick(now: Instant): void {
    for (const group of this.groups()) {
      if (group.type === 'consumer') this.reconciler.tick(group, now, this.expiresSessions);
      else this.rebalancer.tick(group, now, this.expiresSessions);
    }
  }

  #listDeadlines(group: AnyGroup): (Instant | null)[] {
    if (group.type === 'consumer')
      return [...group.members.values()].flatMap((member) => [
        member.revocationDeadline,
        this.expiresSessions ? sessionEnd(member) : null,
      ]);
    const sessionDeadlines = this.expiresSessions ? [...group.members.values()].map(sessionDeadline) : [];
    const joinDeadline = group.joinPhase?.deadline ?? null;
    return [joinDeadline, group.syncDeadline, ...group.pendingMembers.values(), ...sessionDeadlines];
  }
}
