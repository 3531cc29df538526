import type { Instant } from '../../base/time.js';
import type { BrokerConfig } from '../config/broker-config.js';
import type { BrokerErrorName } from '../errors.js';
import type { Emit, GroupView, RemovalCause } from './cluster-event.js';
import {
  type Group,
  type JoinCallback,
  type JoinReply,
  type Member,
  type SyncReply,
  sessionDeadline,
} from './group.js';

/**
 * The state machine that takes a group to its next generation (`GroupMetadataManager`, classic protocol). In the join
 * phase all members must rejoin; in the sync phase they wait for the leader's assignment.
 */
export class Rebalancer {
  readonly #replyQueue: (() => void)[] = [];
  #flushing = false;

  constructor(
    readonly config: BrokerConfig,
    readonly emit: Emit,
  ) {}

  /** Fires the group's timers that are due. */
  tick(group: Group, now: Instant): void {
    for (const member of [...group.members.values()]) {
      if (isDue(sessionDeadline(member), now)) this.remove(group, member, 'session-timeout', now);
    }
    if (isDue(group.joinPhase?.deadline ?? null, now)) this.#onJoinDeadline(group, now);
    if (isDue(group.syncDeadline, now)) this.#expireSync(group, now);
  }

  addMember(group: Group, member: Member, now: Instant): void {
    group.add(member);
    if (group.state === 'PreparingRebalance' && group.previousState === 'Empty') group.newMemberAdded = true;
    this.#emitMember(group, member, 'member-joined', now);
    this.#rebalanceOrCompleteJoin(group, now);
  }

  rejoin(group: Group, member: Member, now: Instant, respond: JoinCallback, metadata: string): void {
    const metadataChanged = member.metadata !== metadata;
    member.metadata = metadata;
    member.lastSeen = now;
    member.awaitingJoin = respond;
    // A member with unchanged metadata gets its last reply again. The leader of a Stable group starts a rebalance
    // instead, because it may have seen new partitions.
    const canRepeatReply =
      group.state === 'CompletingRebalance' || (group.state === 'Stable' && group.leader !== member.memberId);
    if (canRepeatReply && !metadataChanged) this.#acceptJoin(group, member, false, now);
    else this.#rebalanceOrCompleteJoin(group, now);
  }

  /** Replaces a static member. In a Stable group, `next` inherits the assignment without a rebalance (rule G7). */
  replace(group: Group, old: Member, next: Member, now: Instant): void {
    this.#replyToJoin(old, joinErrorReply('FENCED_INSTANCE_ID'), now);
    this.replyToSync(old, { error: 'FENCED_INSTANCE_ID', partitions: [] }, now);
    group.replace(old.memberId, next);
    next.partitions = old.partitions;
    this.#emitMember(group, old, 'member-removed', now, 'fenced');
    this.#emitMember(group, next, 'member-joined', now);
    if (group.state === 'Stable') {
      this.emit({ kind: 'group-changed', ...group.view() }, now);
      this.#acceptJoin(group, next, true, now);
    } else this.#rebalanceOrCompleteJoin(group, now);
  }

  #rebalanceOrCompleteJoin(group: Group, now: Instant): void {
    if (group.state !== 'PreparingRebalance') this.#prepareRebalance(group, now);
    else if (group.previousState !== 'Empty' && group.allHaveJoined) this.#completeJoin(group, now);
  }

  #prepareRebalance(group: Group, now: Instant): void {
    if (group.state === 'CompletingRebalance') {
      for (const member of group.members.values()) {
        member.partitions = [];
        this.replyToSync(member, { error: 'REBALANCE_IN_PROGRESS', partitions: [] }, now);
      }
    }
    group.pendingSync.clear();
    group.syncDeadline = null;
    const isInitial = group.state === 'Empty';
    this.transitionTo(group, 'PreparingRebalance', now);
    if (!isInitial) {
      if (group.allHaveJoined) this.#completeJoin(group, now);
      else group.joinPhase = { deadline: now + group.rebalanceTimeout, waited: 0, remaining: null };
      return;
    }
    const delay = this.config['group.initial.rebalance.delay.ms'];
    group.newMemberAdded = false;
    group.joinPhase = { deadline: now + delay, waited: delay, remaining: Math.max(group.rebalanceTimeout - delay, 0) };
    if (delay === 0) this.#completeJoin(group, now);
  }

  /** If a member joined during the first rebalance's delay, waits again, up to the rebalance timeout (rule G2). */
  #onJoinDeadline(group: Group, now: Instant): void {
    const { waited = 0, remaining = null } = group.joinPhase ?? {};
    if (!group.newMemberAdded || remaining === null || remaining === 0) {
      this.#completeJoin(group, now);
      return;
    }
    group.newMemberAdded = false;
    const delay = Math.min(this.config['group.initial.rebalance.delay.ms'], remaining);
    group.joinPhase = { deadline: now + delay, waited: delay, remaining: Math.max(remaining - waited, 0) };
  }

  /** Removes the dynamic members that did not rejoin and starts a new generation (rules G1, G3). */
  #completeJoin(group: Group, now: Instant): void {
    group.joinPhase = null;
    for (const member of [...group.members.values()]) {
      if (member.awaitingJoin || member.instanceId !== null) continue;
      group.remove(member.memberId);
      this.#emitMember(group, member, 'member-removed', now, 'rebalance-timeout');
    }
    if (group.members.size > 0 && !group.electJoinedLeader()) {
      group.joinPhase = { deadline: now + group.rebalanceTimeout, waited: 0, remaining: null };
      return;
    }
    group.generation++;
    this.transitionTo(group, group.members.size === 0 ? 'Empty' : 'CompletingRebalance', now);
    if (group.members.size === 0) return;
    group.syncDeadline = now + group.rebalanceTimeout;
    for (const member of group.members.values()) {
      group.pendingSync.add(member.memberId);
      this.#acceptJoin(group, member, false, now);
    }
  }

  /** Members that have not sent SyncGroup by the rebalance timeout are removed (`expirePendingSync`). */
  #expireSync(group: Group, now: Instant): void {
    group.syncDeadline = null;
    for (const memberId of [...group.pendingSync]) {
      const member = group.members.get(memberId);
      group.remove(memberId);
      if (member) this.#emitMember(group, member, 'member-removed', now, 'sync-timeout');
    }
    this.#prepareRebalance(group, now);
  }

  remove(group: Group, member: Member, cause: RemovalCause, now: Instant): void {
    this.#replyToJoin(member, joinErrorReply('UNKNOWN_MEMBER_ID'), now);
    group.remove(member.memberId);
    this.#emitMember(group, member, 'member-removed', now, cause);
    if (group.state !== 'Empty') this.#rebalanceOrCompleteJoin(group, now);
  }

  #acceptJoin(group: Group, member: Member, skipAssignment: boolean, now: Instant): void {
    const leader = group.leader === member.memberId;
    member.lastSeen = now;
    if (member.heartbeats) member.heartbeats = { ...member.heartbeats, since: now };
    this.#replyToJoin(
      member,
      {
        error: null,
        memberId: member.memberId,
        generation: group.generation,
        leader,
        skipAssignment: leader && skipAssignment,
        members: leader
          ? [...group.members.values()].map(({ memberId, instanceId }) => ({ memberId, instanceId }))
          : [],
      },
      now,
    );
  }

  #replyToJoin(member: Member, reply: JoinReply, now: Instant): void {
    const respond = member.awaitingJoin;
    member.awaitingJoin = null;
    if (respond) this.queueReply(() => respond(reply, now));
  }

  replyToSync(member: Member, reply: SyncReply, now: Instant): void {
    const respond = member.awaitingSync;
    member.awaitingSync = null;
    if (!respond) return;
    member.lastSeen = now;
    this.queueReply(() => respond(reply, now));
  }

  transitionTo(group: Group, state: GroupView['state'], now: Instant): void {
    group.transitionTo(state, now);
    this.emit({ kind: 'group-changed', ...group.view() }, now);
  }

  #emitMember(group: Group, member: Member, kind: 'member-joined', now: Instant): void;
  #emitMember(group: Group, member: Member, kind: 'member-removed', now: Instant, cause: RemovalCause): void;
  #emitMember(group: Group, member: Member, kind: string, now: Instant, cause?: RemovalCause): void {
    const name = {
      group: group.id,
      memberId: member.memberId,
      clientId: member.clientId,
      instanceId: member.instanceId,
    };
    if (kind === 'member-joined') this.emit({ kind, ...name }, now);
    else if (cause) this.emit({ kind: 'member-removed', cause, ...name }, now);
  }

  queueReply(respond: () => void): void {
    this.#replyQueue.push(respond);
  }

  /** A callback may send another request at once. Its reply then queues behind the ones already waiting. */
  flushReplies(): void {
    if (this.#flushing) return;
    this.#flushing = true;
    try {
      for (let respond = this.#replyQueue.shift(); respond; respond = this.#replyQueue.shift()) respond();
    } finally {
      this.#flushing = false;
    }
  }
}

function isDue(instant: Instant | null, now: Instant): boolean {
  return instant !== null && instant <= now;
}

export function joinErrorReply(error: BrokerErrorName): JoinReply {
  return { error, memberId: '', generation: -1, leader: false, skipAssignment: false, members: [] };
}
