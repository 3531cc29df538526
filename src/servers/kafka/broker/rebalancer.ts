import type { Instant } from '../../../common/base/time.ts';
import type { BrokerConfig } from '../config/broker-config.ts';
import type { ErrorCode } from '../errors.ts';
import type { JoinGroupReply } from '../protocol/join-group.ts';
import type { SyncGroupReply } from '../protocol/sync-group.ts';
import { isDue, toMemberName } from './base-group.ts';
import type { EmitEvent, GroupState, RemovalCause } from './broker-event.ts';
import { type Group, type Member, noBytes, sessionDeadline } from './group.ts';
import { areEqualProtocols, computeSubscribedTopics, metadataOf, selectProtocol } from './group-protocols.ts';
import type { ReplyQueue } from './replies.ts';

/**
 * The state machine that takes a group to its next generation (`GroupMetadataManager`, classic protocol). In the join
 * phase all members must rejoin; in the sync phase they wait for the leader's assignment.
 */
export class Rebalancer {
  readonly config: BrokerConfig;
  readonly emit: EmitEvent;
  readonly replies: ReplyQueue;

  constructor(config: BrokerConfig, emit: EmitEvent, replies: ReplyQueue) {
    this.config = config;
    this.emit = emit;
    this.replies = replies;
  }

  /** Fires the group's timers that are due. */
  tick(group: Group, now: Instant, expiresSessions: boolean): void {
    for (const member of [...group.members.values()]) {
      if (expiresSessions && isDue(sessionDeadline(member), now)) this.remove(group, member, 'session-timeout', now);
    }
    for (const [memberId, deadline] of group.pendingMembers)
      if (deadline <= now) this.removePending(group, memberId, now);
    if (isDue(group.joinPhase?.deadline ?? null, now)) this.#onJoinDeadline(group, now);
    if (isDue(group.syncDeadline, now)) this.#expireSync(group, now);
  }

  addMember(group: Group, member: Member, now: Instant): void {
    group.add(member);
    const isFirstRebalance = group.state === 'PreparingRebalance' && group.previousState === 'Empty';
    if (isFirstRebalance) group.newMemberAdded = true;
    this.emit({ kind: 'member-joined', ...toMemberName(group, member) }, now);
    this.#rebalanceOrCompleteJoin(group, now);
  }

  /** Handles a JoinGroup from an existing member. `incoming` holds the values from that request. */
  rejoin(group: Group, member: Member, incoming: Member, now: Instant): void {
    const hasMetadataChanged = !areEqualProtocols(member.protocols, incoming.protocols);
    const { protocols, sessionTimeout, rebalanceTimeout, awaitingJoin } = incoming;
    Object.assign(member, { protocols, sessionTimeout, rebalanceTimeout, awaitingJoin, lastSeen: now });
    // A member with unchanged metadata gets its last reply again. The leader of a Stable group starts a rebalance
    // instead, because it may have seen new partitions.
    const canRepeatReply =
      group.state === 'CompletingRebalance' || (group.state === 'Stable' && group.leader !== member.memberId);
    if (canRepeatReply && !hasMetadataChanged) this.#acceptJoin(group, member, now);
    else this.#rebalanceOrCompleteJoin(group, now);
  }

  /**
   * Replaces a static member. In a Stable group that keeps its protocol, `incoming` inherits the assignment without a
   * rebalance (rule G7).
   */
  replace(group: Group, replaced: Member, incoming: Member, now: Instant): void {
    this.#replyToJoin(replaced, joinErrorReply('FENCED_INSTANCE_ID', replaced.memberId), now);
    this.replyToSync(replaced, syncErrorReply('FENCED_INSTANCE_ID'), now);
    group.replace(replaced.memberId, incoming);
    incoming.assignment = replaced.assignment;
    this.#emitRemoval(group, replaced, 'fenced', now);
    this.emit({ kind: 'member-joined', ...toMemberName(group, incoming) }, now);
    if (group.state === 'Stable' && selectProtocol(group) === group.protocolName) {
      this.emit({ kind: 'group-changed', ...group.view() }, now);
      this.#acceptJoin(group, incoming, now, { skipAssignment: true });
    } else this.#rebalanceOrCompleteJoin(group, now);
  }

  #rebalanceOrCompleteJoin(group: Group, now: Instant): void {
    if (group.state !== 'PreparingRebalance') this.#prepareRebalance(group, now);
    else if (group.previousState !== 'Empty' && group.allHaveJoined) this.#completeJoin(group, now);
  }

  #prepareRebalance(group: Group, now: Instant): void {
    if (group.state === 'CompletingRebalance') {
      for (const member of group.members.values()) {
        member.assignment = noBytes;
        this.replyToSync(member, syncErrorReply('REBALANCE_IN_PROGRESS'), now);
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
      const isStatic = member.instanceId !== null;
      if (member.awaitingJoin || isStatic) continue;
      group.remove(member.memberId);
      this.#emitRemoval(group, member, 'rebalance-timeout', now);
    }
    if (group.members.size > 0 && !group.electJoinedLeader()) {
      group.joinPhase = { deadline: now + group.rebalanceTimeout, waited: 0, remaining: null };
      return;
    }
    group.generation++;
    group.protocolName = selectProtocol(group);
    group.subscribedTopics = computeSubscribedTopics(group);
    this.transitionTo(group, group.members.size === 0 ? 'Empty' : 'CompletingRebalance', now);
    if (group.members.size === 0) return;
    group.syncDeadline = now + group.rebalanceTimeout;
    for (const member of group.members.values()) {
      group.pendingSync.add(member.memberId);
      this.#acceptJoin(group, member, now);
    }
  }

  /** Members that have not sent SyncGroup by the rebalance timeout are removed (`expirePendingSync`). */
  #expireSync(group: Group, now: Instant): void {
    group.syncDeadline = null;
    for (const memberId of [...group.pendingSync]) {
      const member = group.members.get(memberId);
      group.remove(memberId);
      if (member) this.#emitRemoval(group, member, 'sync-timeout', now);
    }
    this.#prepareRebalance(group, now);
  }

  remove(group: Group, member: Member, cause: RemovalCause, now: Instant): void {
    this.#replyToJoin(member, joinErrorReply('UNKNOWN_MEMBER_ID', ''), now);
    group.remove(member.memberId);
    this.#emitRemoval(group, member, cause, now);
    if (group.state !== 'Empty') this.#rebalanceOrCompleteJoin(group, now);
  }

  /** Drops a member id that was issued but never used. This may complete the join phase. */
  removePending(group: Group, memberId: string, now: Instant): void {
    group.pendingMembers.delete(memberId);
    if (group.state === 'PreparingRebalance') this.#rebalanceOrCompleteJoin(group, now);
  }

  #acceptJoin(group: Group, member: Member, now: Instant, { skipAssignment = false } = {}): void {
    const isLeader = group.leader === member.memberId;
    member.lastSeen = now;
    if (member.heartbeats) member.heartbeats = { ...member.heartbeats, since: now };
    const listedMembers = isLeader ? [...group.members.values()] : [];
    const reply: JoinGroupReply = {
      errorCode: null,
      generationId: group.generation,
      protocolType: group.protocolType,
      protocolName: group.protocolName,
      leader: group.leader ?? '',
      skipAssignment: isLeader && skipAssignment,
      memberId: member.memberId,
      members: listedMembers.map((groupMember) => ({
        memberId: groupMember.memberId,
        groupInstanceId: groupMember.instanceId,
        metadata: metadataOf(group, groupMember),
      })),
    };
    this.#replyToJoin(member, reply, now);
  }

  #replyToJoin(member: Member, reply: JoinGroupReply, now: Instant): void {
    const respond = member.awaitingJoin;
    member.awaitingJoin = null;
    if (respond) this.replies.queue(() => respond(reply, now));
  }

  replyToSync(member: Member, reply: SyncGroupReply, now: Instant): void {
    const respond = member.awaitingSync;
    member.awaitingSync = null;
    if (!respond) return;
    member.lastSeen = now;
    this.replies.queue(() => respond(reply, now));
  }

  transitionTo(group: Group, state: GroupState, now: Instant): void {
    group.transitionTo(state, now);
    this.emit({ kind: 'group-changed', ...group.view() }, now);
  }

  #emitRemoval(group: Group, member: Member, cause: RemovalCause, now: Instant): void {
    this.emit({ kind: 'member-removed', cause, ...toMemberName(group, member) }, now);
  }
}

export function joinErrorReply(errorCode: ErrorCode, memberId: string): JoinGroupReply {
  const noGeneration = { generationId: -1, protocolType: null, protocolName: null, leader: '' };
  return { errorCode, ...noGeneration, skipAssignment: false, memberId, members: [] };
}

export function syncErrorReply(errorCode: ErrorCode): SyncGroupReply {
  return { errorCode, protocolType: null, protocolName: null, assignment: noBytes };
}
