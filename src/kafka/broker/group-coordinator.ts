import type { Instant } from '../../base/time.js';
import type { BrokerConfig } from '../config/broker-config.js';
import { type BrokerErrorName, KafkaRefusal } from '../errors.js';
import type { Emit, GroupView } from './cluster-event.js';
import {
  Group,
  type JoinCallback,
  type Member,
  type MemberIdentity,
  type SyncCallback,
  sessionDeadline,
  stopHeartbeats,
} from './group.js';
import { joinErrorReply, Rebalancer } from './rebalancer.js';

export interface JoinRequest {
  readonly group: string;
  readonly topic: string;
  /** Empty if the client has no member id yet. */
  readonly memberId: string;
  readonly clientId: string;
  readonly instanceId: string | null;
  /** `session.timeout.ms`. */
  readonly sessionTimeout: number;
  /** `max.poll.interval.ms`, for a Java client. */
  readonly rebalanceTimeout: number;
  /** `heartbeat.interval.ms`; null if the caller sends every heartbeat explicitly. */
  readonly heartbeatInterval: number | null;
  /** The protocol metadata. Rejoining with changed metadata starts a rebalance. */
  readonly metadata: string;
}

export interface SyncRequest extends MemberIdentity {
  readonly group: string;
  /** Partitions by member id. Only the leader fills this in. */
  readonly assignments: ReadonlyMap<string, readonly number[]>;
}

/**
 * Handles the requests of the classic group protocol (`GroupMetadataManager`). JoinGroup and SyncGroup may have to wait
 * for other members, so they reply through callbacks. These run only after the current request is fully applied.
 */
export class GroupCoordinator {
  readonly #groups = new Map<string, Group>();
  readonly #rebalancer: Rebalancer;
  /** A counter replaces the UUID in member ids, so that runs are repeatable. */
  #memberCounter = 0;

  constructor(
    readonly config: BrokerConfig,
    emit: Emit,
  ) {
    this.#rebalancer = new Rebalancer(config, emit);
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
    this.#rebalancer.transitionTo(group, 'Dead', now);
    this.#groups.delete(group.id);
  }

  view(id: string): GroupView | null {
    return this.#groups.get(id)?.view() ?? null;
  }

  /**
   * JoinGroup. The reply comes when the join phase ends.
   * @returns the member id, which a new dynamic member gets before it actually joins (MEMBER_ID_REQUIRED).
   * @throws KafkaRefusal ConfigException if the group subscribes to a different topic.
   */
  joinGroup(request: JoinRequest, now: Instant, respond: JoinCallback): string {
    const min = this.config['group.min.session.timeout.ms'];
    const max = this.config['group.max.session.timeout.ms'];
    if (request.sessionTimeout < min || request.sessionTimeout > max) {
      this.#rejectJoin(respond, 'INVALID_SESSION_TIMEOUT', now);
      return request.memberId;
    }
    const existing = this.#groups.get(request.group);
    if (existing && existing.members.size > 0 && existing.topic !== request.topic) {
      throw new KafkaRefusal(
        'ConfigException',
        `group ${request.group} subscribes to ${existing.topic}; members with different topics are not simulated`,
      );
    }
    const memberId = request.memberId === '' ? this.#newMemberId(request) : request.memberId;
    if (request.memberId === '') {
      const group = existing ?? this.ensureGroup(request.group, now);
      group.topic = request.topic;
      const replaced = group.staticMember(request.instanceId);
      if (replaced) this.#rebalancer.replace(group, replaced, this.#newMember(request, memberId, now, respond), now);
      else this.#rebalancer.addMember(group, this.#newMember(request, memberId, now, respond), now);
    } else {
      const error = existing ? existing.validateMember(request) : 'UNKNOWN_MEMBER_ID';
      const member = existing?.members.get(memberId);
      if (!existing || !member || error) this.#rejectJoin(respond, error ?? 'UNKNOWN_MEMBER_ID', now);
      else this.#rebalancer.rejoin(existing, member, now, respond, request.metadata);
    }
    this.#rebalancer.flushReplies();
    return memberId;
  }

  /** SyncGroup. The leader's request carries the assignment, and the followers' requests wait for it. */
  syncGroup(request: SyncRequest, now: Instant, respond: SyncCallback): void {
    const group = this.#groups.get(request.group);
    const member = group?.members.get(request.memberId);
    const error = this.#validateIdentity(group, request);
    if (!group || !member || error || group.state === 'Empty') {
      this.#rebalancer.queueReply(() => respond({ error: error ?? 'UNKNOWN_MEMBER_ID', partitions: [] }, now));
    } else if (group.state === 'PreparingRebalance') {
      this.#rebalancer.queueReply(() => respond({ error: 'REBALANCE_IN_PROGRESS', partitions: [] }, now));
    } else {
      member.lastSeen = now;
      member.awaitingSync = respond;
      group.pendingSync.delete(member.memberId);
      if (group.pendingSync.size === 0) group.syncDeadline = null;
      if (group.state === 'CompletingRebalance' && group.leader === member.memberId) {
        for (const each of group.members.values()) each.partitions = request.assignments.get(each.memberId) ?? [];
        this.#rebalancer.transitionTo(group, 'Stable', now);
      }
      if (group.state === 'Stable') {
        for (const each of group.members.values())
          this.#rebalancer.replyToSync(each, { error: null, partitions: each.partitions }, now);
      }
    }
    this.#rebalancer.flushReplies();
  }

  /** The error that a heartbeat would get now, or null (rule G3). Does not renew the session. */
  heartbeatError(group: string, identity: MemberIdentity): BrokerErrorName | null {
    const existing = this.#groups.get(group);
    const error = this.#validateIdentity(existing, identity);
    if (error || existing?.state === 'Empty') return error ?? 'UNKNOWN_MEMBER_ID';
    return existing?.state === 'PreparingRebalance' ? 'REBALANCE_IN_PROGRESS' : null;
  }

  /** Heartbeat: renews the session of a current member. Returns the reply's error, or null. */
  heartbeat(group: string, identity: MemberIdentity, now: Instant): BrokerErrorName | null {
    const error = this.heartbeatError(group, identity);
    const member = this.#groups.get(group)?.members.get(identity.memberId);
    if (member && (error === null || error === 'REBALANCE_IN_PROGRESS'))
      member.lastSeen = Math.max(member.lastSeen, now);
    return error;
  }

  /** The session timeout now runs from the member's last heartbeat (rule G4). */
  stopHeartbeats(group: string, memberId: string, now: Instant): void {
    const member = this.#groups.get(group)?.members.get(memberId);
    if (member) stopHeartbeats(member, now);
  }

  /** Does nothing if the member was removed in the meantime. */
  resumeHeartbeats(
    group: string,
    memberId: string,
    heartbeats: { readonly since: Instant; readonly interval: number },
  ): void {
    const member = this.#groups.get(group)?.members.get(memberId);
    if (member) member.heartbeats = heartbeats;
  }

  /** LeaveGroup. Does nothing if the member was already removed. */
  leaveGroup(group: string, memberId: string, now: Instant): void {
    const existing = this.#groups.get(group);
    const member = existing?.members.get(memberId);
    if (existing && member) this.#rebalancer.remove(existing, member, 'left', now);
    this.#rebalancer.flushReplies();
  }

  /** When the next timer of any group fires; null if none is running. */
  nextInstant(): Instant | null {
    const instants = this.groups().flatMap((group) => [
      group.joinPhase?.deadline ?? null,
      group.syncDeadline,
      ...[...group.members.values()].map(sessionDeadline),
    ]);
    const deadlines = instants.filter((instant) => instant !== null);
    return deadlines.length === 0 ? null : Math.min(...deadlines);
  }

  /** Fires the timers that are due. */
  tick(now: Instant): void {
    for (const group of this.groups()) this.#rebalancer.tick(group, now);
    this.#rebalancer.flushReplies();
  }

  #newMemberId({ instanceId, clientId }: JoinRequest): string {
    return `${instanceId ?? clientId}-${++this.#memberCounter}`;
  }

  #newMember(request: JoinRequest, memberId: string, now: Instant, awaitingJoin: JoinCallback): Member {
    const { clientId, instanceId, sessionTimeout, rebalanceTimeout, heartbeatInterval, metadata } = request;
    return {
      memberId,
      clientId,
      instanceId,
      sessionTimeout,
      rebalanceTimeout,
      awaitingJoin,
      awaitingSync: null,
      partitions: [],
      heartbeats: heartbeatInterval === null ? null : { since: now, interval: heartbeatInterval },
      metadata,
      lastSeen: now,
    };
  }

  #validateIdentity(group: Group | undefined, identity: MemberIdentity): BrokerErrorName | null {
    if (!group) return 'UNKNOWN_MEMBER_ID';
    return group.validateMember(identity) ?? (identity.generation === group.generation ? null : 'ILLEGAL_GENERATION');
  }

  #rejectJoin(respond: JoinCallback, error: BrokerErrorName, now: Instant): void {
    this.#rebalancer.queueReply(() => respond(joinErrorReply(error), now));
    this.#rebalancer.flushReplies();
  }
}
