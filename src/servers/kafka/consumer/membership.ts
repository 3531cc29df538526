import { earliest, type Instant } from '../../../common/base/time.ts';
import type { BrokerLink } from '../client/broker-link.ts';
import { SubscribedTopics } from '../client/topic-metadata.ts';
import { type ErrorCode, KafkaRejection } from '../errors.ts';
import { decodeAssignment, listPartitions } from '../protocol/consumer-protocol.ts';
import type { MemberIdentity } from '../protocol/heartbeat.ts';
import type { JoinGroupReply } from '../protocol/join-group.ts';
import type { SyncGroupReply } from '../protocol/sync-group.ts';
import { isCooperative } from './assignors/names.ts';
import { GroupRequests, type MembershipOptions } from './group-requests.ts';
import { HeartbeatThread } from './heartbeat-thread.ts';
import { checkCanCommit, type MembershipState } from './membership-state.ts';
import { PendingReply } from './pending-reply.ts';
import type { RebalanceListener } from './rebalance-listener.ts';

/**
 * The client side of the classic group protocol (`AbstractCoordinator`). A background thread sends heartbeats, but the
 * client rejoins only inside poll: at the next call, or at once if it is waiting in poll.
 */
export class Membership {
  readonly link: BrokerLink;
  readonly options: MembershipOptions;
  readonly listener: RebalanceListener;
  #state: MembershipState = 'unjoined';
  #isLeader = false;
  #needsRejoin = true;
  /** The next poll throws this error, once. */
  #failure: KafkaRejection | null = null;
  #isClosed = false;
  /** While the client waits in poll, `max.poll.interval.ms` does not apply. */
  #isWaitingInPoll = false;
  /** Whether poll returned records to the application in the middle of a rebalance. */
  #leftPollDuringRebalance = false;
  /** An assignment that arrived while the application was outside poll. */
  #pendingAssignment: Uint8Array | null = null;
  #lastPoll: Instant = 0;
  readonly #requests: GroupRequests;
  readonly #heartbeats: HeartbeatThread;
  readonly #metadata: SubscribedTopics;
  /** The JoinGroup or SyncGroup in flight. */
  readonly #reply = new PendingReply(() => this.#heartbeats.isFrozen || this.#cannotReadReply);

  constructor(link: BrokerLink, options: MembershipOptions, listener: RebalanceListener) {
    this.link = link;
    this.options = options;
    this.listener = listener;
    this.#requests = new GroupRequests(link, options);
    this.#heartbeats = new HeartbeatThread(this.#requests, options.config['heartbeat.interval.ms']);
    this.#metadata = new SubscribedTopics(link, options.topics, options.config['metadata.max.age.ms']);
  }

  get memberId(): string {
    return this.#requests.memberId;
  }

  get generation(): number {
    return this.#requests.generationId;
  }

  get heartbeatInterval(): number {
    return this.#heartbeats.interval;
  }

  get state(): MembershipState {
    return this.#state;
  }

  get failure(): KafkaRejection | null {
    return this.#failure;
  }

  /** See `Consumer.fingerprint`. */
  get fingerprint(): unknown[] {
    const { assignors, lastAssignment } = this.#requests;
    if (assignors.includes('sticky')) return [lastAssignment];
    if (!isCooperative(assignors)) return [];
    const pendingAssignmentBytes = this.#pendingAssignment && [...this.#pendingAssignment];
    return [this.#state, this.#leftPollDuringRebalance, pendingAssignmentBytes];
  }

  /** The identity to commit with. Throws like `checkCanCommit`. */
  identity(): MemberIdentity {
    checkCanCommit(this.#state, this.options.group);
    return this.#requests.identity;
  }

  /**
   * UNKNOWN_MEMBER_ID and ILLEGAL_GENERATION end the membership, unless the commit was sent with an older identity and
   * the client is already rejoining (`OffsetCommitResponseHandler`).
   * @returns the exception if it depends on the client's state, or null if the usual one for `code` applies.
   */
  handleCommitError(code: string, sender: MemberIdentity): string | null {
    const isOutdated = sender.memberId !== this.memberId || sender.generationId !== this.generation;
    if (code === 'REBALANCE_IN_PROGRESS') this.#needsRejoin = true;
    if (code !== 'UNKNOWN_MEMBER_ID' && code !== 'ILLEGAL_GENERATION' && code !== 'FENCED_INSTANCE_ID') return null;
    if (isOutdated && this.#state === 'joining') return 'RebalanceInProgressException';
    if (code === 'FENCED_INSTANCE_ID') return isOutdated ? 'CommitFailedException' : null;
    this.#resetMembership(code);
    return null;
  }

  /** Sends a heartbeat if one is due, and rejoins if needed. */
  poll(now: Instant): void {
    this.#isWaitingInPoll = false;
    this.#enterPoll(now);
    this.#maintainMembership(now);
  }

  leavePoll(): void {
    this.#leftPollDuringRebalance ||= this.#reply.isPending;
    if (this.#cannotReadReply) this.#heartbeats.pause(this.link.network.now);
  }

  /** @throws KafkaRejection FENCED_INSTANCE_ID, INVALID_SESSION_TIMEOUT: once per such reply from the broker. */
  throwFailure(): void {
    const failure = this.#failure;
    this.#failure = null;
    if (failure) throw failure;
  }

  changeMetadata(): void {
    this.#needsRejoin = true;
    this.#requests.userDataVersion++;
  }

  /** See `Consumer.waitInPoll`. */
  waitInPoll(): void {
    this.#isWaitingInPoll = true;
    this.#enterPoll(this.link.network.now);
  }

  /** In poll, the client rejoins at its next heartbeat. Outside, it must poll by the deadline, or it leaves the group. */
  get nextRejoin(): { readonly isInPoll: boolean; readonly dueAt: Instant } {
    const isInPoll = this.#isWaitingInPoll && !this.#failure;
    if (!isInPoll) return { isInPoll, dueAt: this.#state === 'stable' ? this.#pollDeadline : Number.POSITIVE_INFINITY };
    return { isInPoll, dueAt: this.#needsRejoin ? this.link.network.now : this.#nextHeartbeat() };
  }

  /** When the client next needs a tick. Heartbeats that would succeed need no tick. */
  nextInstant(): Instant | null {
    if (this.#heartbeats.isFrozen || this.#isClosed || this.#failure) return null;
    const { isBrokerDown, now } = this.link.network;
    if (isBrokerDown) return this.#state === 'stable' && !this.#isWaitingInPoll ? this.#pollDeadline : null;
    if (this.#isWaitingInPoll && this.#needsRejoin && !this.#reply.isPending) return now;
    if (this.#state !== 'stable') return null;
    const instants = this.#isWaitingInPoll ? [] : [this.#pollDeadline];
    if (!this.#needsRejoin && this.#requests.heartbeatError() !== null) instants.push(this.#nextHeartbeat());
    if (this.#isWaitingInPoll && this.#isLeader && this.#metadata.isOutdated())
      instants.push(this.#metadata.nextRefresh(this.#heartbeats.ranUntil));
    return earliest(instants);
  }

  tick(now: Instant): void {
    if (this.#heartbeats.isFrozen || this.#isClosed || this.#failure) return;
    if (this.#state !== 'stable') {
      if (this.#isWaitingInPoll) this.#maintainMembership(now);
      return;
    }
    if (!this.#isWaitingInPoll && now >= this.#pollDeadline) {
      // The application polled too late and is now a zombie (rule G5).
      this.#requests.leave(now);
      this.#resetMembership('max.poll.interval.ms');
      return;
    }
    if (this.link.network.isBrokerDown) return;
    if (!this.#needsRejoin && now >= this.#nextHeartbeat()) this.#heartbeat(now);
    this.#heartbeats.runUntil(now);
    if (this.#isWaitingInPoll) this.#maintainMembership(now);
  }

  close(now: Instant): void {
    this.#isClosed = true;
    this.#reply.cancel();
    this.#requests.leave(now);
  }

  crash(now: Instant): void {
    this.#isClosed = true;
    this.#reply.cancel();
    this.#heartbeats.pause(now);
  }

  /** Freezes the background thread too. */
  freeze(now: Instant): void {
    this.#heartbeats.freeze(now);
  }

  thaw(now: Instant): void {
    this.#heartbeats.thaw(now);
    if (!this.#cannotReadReply) this.#heartbeats.resume(now);
    this.#reply.release(now);
  }

  /** The heartbeat thread is disabled during a JoinGroup, so only poll can read the reply. */
  get #cannotReadReply(): boolean {
    return this.#leftPollDuringRebalance && this.#state === 'joining';
  }

  get #pollDeadline(): Instant {
    return this.#lastPoll + this.options.config['max.poll.interval.ms'];
  }

  #enterPoll(now: Instant): void {
    if (!this.#leftPollDuringRebalance) return;
    this.#leftPollDuringRebalance = false;
    if (this.#state === 'joining') this.#heartbeats.resume(now, now);
    this.#reply.release(now);
    if (this.#pendingAssignment) this.#applyAssignment(this.#pendingAssignment, now);
  }

  #maintainMembership(now: Instant): void {
    if (this.#failure || this.#isClosed) return;
    this.#lastPoll = now;
    if (this.#reply.isPending || this.link.network.isBrokerDown) return;
    // Poll sends a heartbeat only if one is due (`AbstractCoordinator.pollHeartbeat`).
    if (this.#state === 'stable' && now >= this.#nextHeartbeat()) this.#heartbeat(now);
    // Only the leader starts a rebalance for new partitions, once a metadata refresh shows them (rule L11).
    if (this.#metadata.refreshIfExpired(now) && this.#isLeader) this.#needsRejoin = true;
    if (this.#needsRejoin && !this.#failure) this.#join(now);
  }

  #heartbeat(now: Instant): void {
    const error = this.#heartbeats.send(now);
    // Another instance replaced this one. The next poll throws, and the one after it rejoins (rule G7).
    if (error === 'FENCED_INSTANCE_ID') this.#fail(error);
    if (error === 'REBALANCE_IN_PROGRESS') this.#needsRejoin = true;
    else if (error) this.#resetMembership(error);
  }

  #join(now: Instant): void {
    // A member that is only retrying JoinGroup has nothing more to commit or revoke.
    if (this.#state === 'stable' || this.#state === 'unjoined')
      this.listener.beforeJoin(
        { lost: this.generation < 0, cooperative: isCooperative(this.#requests.assignors) },
        now,
      );
    this.#state = 'joining';
    this.#needsRejoin = false;
    const onReply = this.#reply.expect<JoinGroupReply>(
      (reply, readAt) => (reply.errorCode ? this.#onError(reply.errorCode, readAt) : this.#onJoin(reply, readAt)),
      ({ errorCode, memberId }, arrivedAt) => {
        // A static member learns its id only now, even if another instance has fenced it.
        this.#requests.memberId ||= memberId;
        const isReading = !this.#heartbeats.isFrozen && !this.#cannotReadReply;
        if (!errorCode && isReading) this.#heartbeats.resume(arrivedAt, arrivedAt);
      },
    );
    this.#requests.join(this.listener.owned, now, onReply);
  }

  #onJoin(reply: JoinGroupReply, now: Instant): void {
    this.#state = 'syncing';
    this.#requests.generationId = reply.generationId;
    this.#isLeader = reply.leader === reply.memberId;
    this.#heartbeats.restart(now);
    const onReply = this.#reply.expect<SyncGroupReply>((syncReply, readAt) =>
      syncReply.errorCode ? this.#onError(syncReply.errorCode, readAt) : this.#onSync(syncReply, readAt),
    );
    this.#requests.sync(reply, (topic) => this.#metadata.partitionsOf(topic), now, onReply);
  }

  #onSync({ assignment }: SyncGroupReply, now: Instant): void {
    this.#state = 'stable';
    if (this.#leftPollDuringRebalance) this.#pendingAssignment = assignment;
    else this.#applyAssignment(assignment, now);
  }

  /**
   * A cooperative member that must revoke partitions rejoins immediately, so that they can be reassigned (rule G15).
   */
  #applyAssignment(assignment: Uint8Array, now: Instant): void {
    const { memberId, generation } = this;
    const partitions = listPartitions(decodeAssignment(assignment));
    this.#pendingAssignment = null;
    this.#lastPoll = now;
    this.#requests.lastAssignment = { partitions, generation };
    const cooperative = isCooperative(this.#requests.assignors);
    const hasRevoked = this.listener.afterSync(partitions, { memberId, generation, cooperative }, now);
    if (hasRevoked) this.#join(now);
  }

  /** After a JoinGroup or SyncGroup error, either rejoins at once or makes poll throw (`joinGroupIfNeeded`). */
  #onError(error: NonNullable<ErrorCode>, now: Instant): void {
    if (error === 'UNKNOWN_MEMBER_ID' || error === 'ILLEGAL_GENERATION') this.#resetMembership(error);
    else if (error !== 'REBALANCE_IN_PROGRESS') {
      // The client keeps its member id, so a fenced member fails on every poll until it restarts.
      this.listener.onLost(this.memberId, error);
      this.#needsRejoin = true;
      this.#fail(error);
      return;
    }
    if (this.#leftPollDuringRebalance) this.#needsRejoin = true;
    else this.#join(now);
  }

  #fail(error: NonNullable<ErrorCode>): void {
    this.#failure = new KafkaRejection(error, `the broker answers ${error} to ${this.memberId || 'the consumer'}`);
  }

  /** Marks the client as out of the group. It rejoins at its next poll (`resetStateAndRejoin`). */
  #resetMembership(cause: string): void {
    if (this.#state !== 'unjoined') this.listener.onLost(this.memberId, cause);
    this.#state = 'unjoined';
    this.#requests.generationId = -1;
    this.#isLeader = false;
    this.#needsRejoin = true;
    this.#reply.cancel();
    this.#pendingAssignment = null;
    if (cause !== 'ILLEGAL_GENERATION') this.#requests.memberId = '';
  }

  #nextHeartbeat(): Instant {
    return this.#heartbeats.nextDue(this.link.network.now);
  }
}
