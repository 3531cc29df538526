import { earliest, type Instant } from '../../../common/base/time.ts';
import type { BrokerErrorName } from '../errors.ts';
import type { Respond } from '../protocol/api.ts';
import type { HeartbeatRequest, MemberIdentity } from '../protocol/heartbeat.ts';
import type { HeartbeatSchedule } from '../protocol/implied-heartbeats.ts';
import type { GroupProtocol } from '../protocol/join-group.ts';
import type { GroupState, GroupView } from './broker-event.ts';

export const noBytes: Uint8Array = new Uint8Array();

/** One member, as its coordinator sees it. Times are in milliseconds. */
export interface Member {
  readonly memberId: string;
  readonly clientId: string;
  readonly instanceId: string | null;
  sessionTimeout: number;
  rebalanceTimeout: number;
  /** The protocols from the member's last JoinGroup, in order of preference. */
  protocols: readonly GroupProtocol[];
  assignment: Uint8Array;
  /** Set while the member waits for a JoinGroup reply; `awaitingSync` is the same for SyncGroup. */
  awaitingJoin: Respond<'JoinGroup'> | null;
  awaitingSync: Respond<'SyncGroup'> | null;
  /** Set by ImpliedHeartbeats. Null if the client has stopped or sends every heartbeat. */
  heartbeats: HeartbeatSchedule | null;
  /** When the session was last renewed, not counting the implied `heartbeats`. */
  lastSeen: Instant;
}

export interface AwaitedMember extends Pick<Member, 'memberId' | 'clientId' | 'instanceId'> {
  /** When the group stops waiting for it. */
  readonly deadline: Instant;
}

/** The members and the rebalance state of a group (`ClassicGroup`). */
export class Group {
  readonly id: string;
  state: GroupState = 'Empty';
  previousState: GroupState = 'Empty';
  generation = 0;
  leader: string | null = null;
  /** Null for a "simple" group, which has commits but never had members. */
  protocolType: string | null = null;
  /** The protocol of the current generation; null if it has no members. */
  protocolName: string | null = null;
  /** The topics that the current generation reads; null if they are unknown. */
  subscribedTopics: ReadonlySet<string> | null = null;
  stateSince: Instant;
  /** Whether a member joined during the current delay of the first rebalance (rule G2). */
  newMemberAdded = false;
  /** The join phase's timer. `remaining` is how far a first rebalance can still be extended; null for later ones. */
  joinPhase: { readonly deadline: Instant; readonly waited: number; readonly remaining: number | null } | null = null;
  /** When members that have not sent SyncGroup are removed. */
  syncDeadline: Instant | null = null;
  readonly pendingSync = new Set<string>();
  readonly members = new Map<string, Member>();
  /** The expiry time of each member id that was issued with MEMBER_ID_REQUIRED and has not joined yet. */
  readonly pendingMembers = new Map<string, Instant>();
  readonly #memberIdsByInstanceId = new Map<string, string>();

  constructor(id: string, now: Instant) {
    this.id = id;
    this.stateSince = now;
  }

  transitionTo(state: GroupState, now: Instant): void {
    this.previousState = this.state;
    this.state = state;
    this.stateSince = now;
  }

  add(member: Member): void {
    this.pendingMembers.delete(member.memberId);
    this.members.set(member.memberId, member);
    if (member.instanceId !== null) this.#memberIdsByInstanceId.set(member.instanceId, member.memberId);
    this.leader ??= member.memberId;
  }

  remove(memberId: string): void {
    const member = this.members.get(memberId);
    this.members.delete(memberId);
    this.pendingSync.delete(memberId);
    if (member && member.instanceId !== null) this.#memberIdsByInstanceId.delete(member.instanceId);
    if (this.leader === memberId) this.leader = [...this.members.keys()][0] ?? null;
  }

  /** Replaces a static member. If it was the leader, `replacement` becomes the leader. */
  replace(memberId: string, replacement: Member): void {
    const wasLeader = this.leader === memberId;
    this.remove(memberId);
    this.add(replacement);
    if (wasLeader) this.leader = replacement.memberId;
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

  /** Like `validateMember`, for a member of the current generation. */
  validateGeneration(sender: MemberIdentity): BrokerErrorName | null {
    const memberError = this.validateMember(sender);
    if (memberError) return memberError;
    return sender.generationId === this.generation ? null : 'ILLEGAL_GENERATION';
  }

  get rebalanceTimeout(): number {
    return [...this.members.values()].reduce((max, { rebalanceTimeout }) => Math.max(max, rebalanceTimeout), 0);
  }

  get allHaveJoined(): boolean {
    return (
      this.pendingMembers.size === 0 && [...this.members.values()].every(({ awaitingJoin }) => awaitingJoin !== null)
    );
  }

  /** See `Broker.awaitedMembers`. Only the leader's SyncGroup holds up the sync phase. */
  awaitedMembers(): AwaitedMember[] {
    return [...this.members.values()].flatMap((member) => {
      const { memberId, clientId, instanceId, awaitingJoin } = member;
      const joinDeadline = awaitingJoin ? null : (this.joinPhase?.deadline ?? null);
      const isSyncDue = this.state === 'CompletingRebalance' && memberId === this.leader;
      const deadline = earliest([sessionDeadline(member), joinDeadline, isSyncDue ? this.syncDeadline : null]);
      return deadline === null ? [] : { memberId, clientId, instanceId, deadline };
    });
  }

  /** Keeps the leader if it has rejoined, or else elects the first member that has. Returns false if none has. */
  electJoinedLeader(): boolean {
    if (this.leader !== null && this.members.get(this.leader)?.awaitingJoin) return true;
    const joined = [...this.members.values()].find(({ awaitingJoin }) => awaitingJoin !== null);
    if (joined) this.leader = joined.memberId;
    return joined !== undefined;
  }

  view(): GroupView {
    return {
      group: this.id,
      state: this.state,
      generation: this.generation,
      protocolType: this.protocolType,
      protocolName: this.protocolName,
      leader: this.leader,
      members: [...this.members.values()].map(({ memberId, clientId, instanceId, assignment }) => ({
        memberId,
        clientId,
        instanceId,
        assignment,
      })),
    };
  }
}

/** When the session expires; null while the member sends heartbeats or waits for a reply. */
export function sessionDeadline(member: Member): Instant | null {
  if (member.heartbeats || member.awaitingJoin || member.awaitingSync) return null;
  return member.lastSeen + member.sessionTimeout;
}

/** The error that a heartbeat gets, or null (rule G3). */
export function findHeartbeatError(group: Group | undefined, sender: HeartbeatRequest): BrokerErrorName | null {
  if (sender.groupId === '') return 'INVALID_GROUP_ID';
  if (!group) return 'UNKNOWN_MEMBER_ID';
  const memberError = group.validateGeneration(sender);
  if (memberError) return memberError;
  return group.state === 'PreparingRebalance' ? 'REBALANCE_IN_PROGRESS' : null;
}
