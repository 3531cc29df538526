// What the classic protocol and the consumer group protocol have in common.

import type { Instant } from '../../../common/base/time.ts';
import type { BrokerErrorName } from '../errors.ts';
import type { MemberIdentity } from '../protocol/heartbeat.ts';
import type { HeartbeatSchedule } from '../protocol/implied-heartbeats.ts';
import type { GroupState, GroupView } from './broker-event.ts';

/** One member, as its coordinator sees it. Times are in milliseconds. */
export interface BaseMember {
  readonly memberId: string;
  readonly clientId: string;
  readonly instanceId: string | null;
  sessionTimeout: number;
  rebalanceTimeout: number;
  /** Set by ImpliedHeartbeats. Null if the client has stopped or sends every heartbeat. */
  heartbeats: HeartbeatSchedule | null;
  /** When the session was last renewed, not counting the implied `heartbeats`. */
  lastSeen: Instant;
}

export interface AwaitedMember extends Pick<BaseMember, 'memberId' | 'clientId' | 'instanceId'> {
  /** When the group stops waiting for it. */
  readonly deadline: Instant;
}

export abstract class BaseGroup<Member extends BaseMember> {
  readonly id: string;
  state: GroupState = 'Empty';
  previousState: GroupState = 'Empty';
  stateSince: Instant;
  readonly members = new Map<string, Member>();
  readonly #memberIdsByInstanceId = new Map<string, string>();

  constructor(id: string, now: Instant) {
    this.id = id;
    this.stateSince = now;
  }

  abstract view(): GroupView;

  /** See `Broker.awaitedMembers`. */
  abstract awaitedMembers(): AwaitedMember[];

  transitionTo(state: GroupState, now: Instant): void {
    this.previousState = this.state;
    this.state = state;
    this.stateSince = now;
  }

  add(member: Member): void {
    this.members.set(member.memberId, member);
    if (member.instanceId !== null) this.#memberIdsByInstanceId.set(member.instanceId, member.memberId);
  }

  remove(memberId: string): void {
    const member = this.members.get(memberId);
    this.members.delete(memberId);
    if (member && member.instanceId !== null) this.#memberIdsByInstanceId.delete(member.instanceId);
  }

  staticMember(instanceId: string | null): Member | undefined {
    const memberId = instanceId === null ? undefined : this.#memberIdsByInstanceId.get(instanceId);
    return this.members.get(memberId ?? '');
  }

  /**
   * Checks that the member belongs to the group, and returns an error code or null (`ClassicGroup.validateMember` and
   * the lookup that follows).
   */
  validateMember({ memberId, groupInstanceId }: Omit<MemberIdentity, 'generationId'>): BrokerErrorName | null {
    if (groupInstanceId !== null) {
      const currentMemberId = this.#memberIdsByInstanceId.get(groupInstanceId);
      if (currentMemberId === undefined) return 'UNKNOWN_MEMBER_ID';
      if (currentMemberId !== memberId) return 'FENCED_INSTANCE_ID';
    }
    return this.members.has(memberId) ? null : 'UNKNOWN_MEMBER_ID';
  }
}

/** When the session expires; null while the member sends heartbeats. */
export function sessionEnd(member: BaseMember): Instant | null {
  return member.heartbeats ? null : member.lastSeen + member.sessionTimeout;
}

export function toMemberName({ id }: { readonly id: string }, { memberId, clientId, instanceId }: BaseMember) {
  return { group: id, memberId, clientId, instanceId };
}

export function isDue(instant: Instant | null, now: Instant): boolean {
  return instant !== null && instant <= now;
}
