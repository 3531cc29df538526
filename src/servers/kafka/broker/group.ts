import { earliest, type Instant } from '../../../common/base/time.ts';
import type { BrokerErrorName } from '../errors.ts';
import type { Respond } from '../protocol/api.ts';
import type { HeartbeatRequest, MemberIdentity } from '../protocol/heartbeat.ts';
import type { GroupProtocol } from '../protocol/join-group.ts';
import { type AwaitedMember, BaseGroup, type BaseMember, sessionEnd } from './base-group.ts';
import type { GroupView } from './broker-event.ts';

export const noBytes: Uint8Array = new Uint8Array();

export interface Member extends BaseMember {
  /** The protocols from the member's last JoinGroup, in order of preference. */
  protocols: readonly GroupProtocol[];
  assignment: Uint8Array;
  /** Set while the member waits for a JoinGroup reply; `awaitingSync` is the same for SyncGroup. */
  awaitingJoin: Respond<'JoinGroup'> | null;
  awaitingSync: Respond<'SyncGroup'> | null;
}

/** The members and the rebalance state of a group (`ClassicGroup`). */
export class Group extends BaseGroup<Member> {
  readonly type = 'classic';
  generation = 0;
  leader: string | null = null;
  /** Null for a "simple" group, which has commits but never had members. */
  protocolType: string | null = null;
  /** The protocol of the current generation; null if it has no members. */
  protocolName: string | null = null;
  /** The topics that the current generation reads; null if they are unknown. */
  subscribedTopics: ReadonlySet<string> | null = null;
  /** Whether a member joined during the current delay of the first rebalance (rule G2). */
  newMemberAdded = false;
  /** The join phase's timer. `remaining` is how far a first rebalance can still be extended; null for later ones. */
  joinPhase: { readonly deadline: Instant; readonly waited: number; readonly remaining: number | null } | null = null;
  /** When members that have not sent SyncGroup are removed. */
  syncDeadline: Instant | null = null;
  readonly pendingSync = new Set<string>();
  /** The expiry time of each member id that was issued with MEMBER_ID_REQUIRED and has not joined yet. */
  readonly pendingMembers = new Map<string, Instant>();

  override add(member: Member): void {
    super.add(member);
    this.pendingMembers.delete(member.memberId);
    this.leader ??= member.memberId;
  }

  override remove(memberId: string): void {
    super.remove(memberId);
    this.pendingSync.delete(memberId);
    if (this.leader === memberId) this.leader = [...this.members.keys()][0] ?? null;
  }

  /** Replaces a static member. If it was the leader, `replacement` becomes the leader. */
  replace(memberId: string, replacement: Member): void {
    const wasLeader = this.leader === memberId;
    this.remove(memberId);
    this.add(replacement);
    if (wasLeader) this.leader = replacement.memberId;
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

  /** Only the leader's SyncGroup holds up the sync phase. */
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
  return member.awaitingJoin || member.awaitingSync ? null : sessionEnd(member);
}

/** The error that a heartbeat gets, or null (rule G3). */
export function findHeartbeatError(group: Group | undefined, sender: HeartbeatRequest): BrokerErrorName | null {
  if (sender.groupId === '') return 'INVALID_GROUP_ID';
  if (!group) return 'UNKNOWN_MEMBER_ID';
  const memberError = group.validateGeneration(sender);
  if (memberError) return memberError;
  return group.state === 'PreparingRebalance' ? 'REBALANCE_IN_PROGRESS' : null;
}
