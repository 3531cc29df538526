import type { Instant } from '../../base/time.js';
import type { BrokerErrorName } from '../errors.js';
import type { GroupState, GroupView } from './cluster-event.js';

/** Identifies the sender of a group request, such as OffsetCommit or Heartbeat. */
export interface MemberIdentity {
  readonly memberId: string;
  readonly generation: number;
  readonly instanceId: string | null;
}

/** Only the leader gets `members`. With `skipAssignment` it keeps the current assignment. */
export interface JoinReply {
  readonly error: BrokerErrorName | null;
  readonly memberId: string;
  readonly generation: number;
  readonly leader: boolean;
  readonly skipAssignment: boolean;
  readonly members: readonly { readonly memberId: string; readonly instanceId: string | null }[];
}

/** `partitions` is the member's assignment in the group's only topic. */
export interface SyncReply {
  readonly error: BrokerErrorName | null;
  readonly partitions: readonly number[];
}

export type JoinCallback = (reply: JoinReply, now: Instant) => void;
export type SyncCallback = (reply: SyncReply, now: Instant) => void;

/** One member, as its coordinator sees it. Times are in milliseconds. */
export interface Member {
  readonly memberId: string;
  readonly clientId: string;
  readonly instanceId: string | null;
  readonly sessionTimeout: number;
  readonly rebalanceTimeout: number;
  partitions: readonly number[];
  /** The protocol metadata of its last JoinGroup. */
  metadata: string;
  /** Set while the member waits for a JoinGroup reply; `awaitingSync` is the same for SyncGroup. */
  awaitingJoin: JoinCallback | null;
  awaitingSync: SyncCallback | null;
  /**
   * While this is set, the client's background thread counts as sending heartbeats, so they need not be simulated one
   * by one. Null if the client has stopped or sends every heartbeat explicitly.
   */
  heartbeats: { readonly since: Instant; readonly interval: number } | null;
  /** When the session was last renewed, not counting the implied `heartbeats`. */
  lastSeen: Instant;
}

/** The members and the rebalance state of a consumer group (`ClassicGroup`). */
export class Group {
  state: GroupState = 'Empty';
  previousState: GroupState = 'Empty';
  generation = 0;
  leader: string | null = null;
  /** The subscribed topic; null for a "simple" group, which has commits but never had members. */
  topic: string | null = null;
  stateSince: Instant;
  /** Whether a member joined during the current delay of the first rebalance (rule G2). */
  newMemberAdded = false;
  /** The join phase's timer. `remaining` is how far a first rebalance can still be extended; null for later ones. */
  joinPhase: { readonly deadline: Instant; readonly waited: number; readonly remaining: number | null } | null = null;
  /** When members that have not sent SyncGroup are removed. */
  syncDeadline: Instant | null = null;
  readonly pendingSync = new Set<string>();
  readonly members = new Map<string, Member>();
  readonly #staticIds = new Map<string, string>();

  constructor(
    readonly id: string,
    now: Instant,
  ) {
    this.stateSince = now;
  }

  transitionTo(state: GroupState, now: Instant): void {
    this.previousState = this.state;
    this.state = state;
    this.stateSince = now;
  }

  add(member: Member): void {
    this.members.set(member.memberId, member);
    if (member.instanceId !== null) this.#staticIds.set(member.instanceId, member.memberId);
    this.leader ??= member.memberId;
  }

  remove(memberId: string): void {
    const member = this.members.get(memberId);
    this.members.delete(memberId);
    this.pendingSync.delete(memberId);
    if (member && member.instanceId !== null) this.#staticIds.delete(member.instanceId);
    if (this.leader === memberId) this.leader = [...this.members.keys()][0] ?? null;
  }

  /** Replaces a static member. If it was the leader, `next` becomes the leader. */
  replace(memberId: string, next: Member): void {
    const wasLeader = this.leader === memberId;
    this.remove(memberId);
    this.add(next);
    if (wasLeader) this.leader = next.memberId;
  }

  staticMember(instanceId: string | null): Member | undefined {
    return this.members.get((instanceId === null ? undefined : this.#staticIds.get(instanceId)) ?? '');
  }

  /** Returns null if the member belongs to the group (`ClassicGroup.validateMember` and the lookup that follows). */
  validateMember({ memberId, instanceId }: Omit<MemberIdentity, 'generation'>): BrokerErrorName | null {
    if (instanceId !== null) {
      const mapped = this.#staticIds.get(instanceId);
      if (mapped === undefined) return 'UNKNOWN_MEMBER_ID';
      if (mapped !== memberId) return 'FENCED_INSTANCE_ID';
    }
    return this.members.has(memberId) ? null : 'UNKNOWN_MEMBER_ID';
  }

  get rebalanceTimeout(): number {
    return Math.max(0, ...[...this.members.values()].map(({ rebalanceTimeout }) => rebalanceTimeout));
  }

  get allHaveJoined(): boolean {
    return [...this.members.values()].every(({ awaitingJoin }) => awaitingJoin !== null);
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
      leader: this.leader,
      members: [...this.members.values()].map(({ memberId, clientId, instanceId, partitions }) => ({
        memberId,
        clientId,
        instanceId,
        partitions: this.state === 'Stable' ? partitions : [],
        ...(this.state !== 'Stable' && partitions.length > 0 ? { formerPartitions: partitions } : {}),
      })),
    };
  }
}

/** When the session expires; null while the member sends heartbeats or waits for a reply. */
export function sessionDeadline(member: Member): Instant | null {
  if (member.heartbeats || member.awaitingJoin || member.awaitingSync) return null;
  return member.lastSeen + member.sessionTimeout;
}

/** Ends the implied heartbeats and records the time of the last one. */
export function stopHeartbeats(member: Member, now: Instant): void {
  if (!member.heartbeats) return;
  const { since, interval } = member.heartbeats;
  const lastHeartbeat = now < since ? since : since + Math.floor((now - since) / interval) * interval;
  member.lastSeen = Math.max(member.lastSeen, lastHeartbeat);
  member.heartbeats = null;
}
