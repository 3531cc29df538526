import { earliest, type Instant } from '../../../common/base/time.ts';
import type { BrokerLink } from '../client/broker-link.ts';
import { partitionName } from '../client/topic-partition.ts';
import { KafkaRejection } from '../errors.ts';
import type { MemberIdentity } from '../protocol/heartbeat.ts';
import { EpochRequests } from './epoch-requests.ts';
import type { MembershipOptions } from './group-requests.ts';
import { HeartbeatThread } from './heartbeat-thread.ts';
import type { MembershipState } from './membership-state.ts';
import type { RebalanceListener } from './rebalance-listener.ts';

/**
 * The client side of the consumer group protocol (`ConsumerMembershipManager`, rule G8). A background thread exchanges
 * heartbeats with the broker, but the client takes and gives up partitions only inside poll. It has the methods of
 * `Membership`.
 */
export class EpochMembership {
  readonly link: BrokerLink;
  readonly options: MembershipOptions;
  readonly listener: RebalanceListener;
  /** `outside`: it joins at its next poll. `ended`: it never joins again, because it is closed or has had a fatal error. */
  #phase: 'outside' | 'member' | 'ended' = 'outside';
  /** The next poll throws this error, once. */
  #failure: KafkaRejection | null = null;
  #isWaitingInPoll = false;
  #lastPoll: Instant = 0;
  readonly #requests: EpochRequests;
  readonly #heartbeats: HeartbeatThread;

  constructor(link: BrokerLink, options: MembershipOptions, listener: RebalanceListener) {
    this.link = link;
    this.options = options;
    this.listener = listener;
    this.#requests = new EpochRequests(link, options);
    // The broker's first reply replaces this interval.
    this.#heartbeats = new HeartbeatThread(this.#requests, options.config['heartbeat.interval.ms']);
  }

  get memberId(): string {
    return this.#requests.memberId;
  }

  get heartbeatInterval(): number {
    return this.#heartbeats.interval;
  }

  /** A member is `joining` while it has no partitions, and the broker may still give it some. */
  get state(): MembershipState {
    if (this.#phase !== 'member') return 'unjoined';
    const isWaiting = this.listener.owned.length === 0 && (this.#hasNewTarget || !this.#requests.isSettled);
    return isWaiting ? 'joining' : 'stable';
  }

  get failure(): KafkaRejection | null {
    return this.#failure;
  }

  get fingerprint(): unknown[] {
    const { epoch, target, subscriptionVersion } = this.#requests;
    return [this.#phase, epoch, target, subscriptionVersion];
  }

  /** The client sends every commit, and leaves the decision to the broker. */
  identity(): MemberIdentity {
    return this.#requests.identity;
  }

  /** A failed commit does not change the membership. */
  handleCommitError(): null {
    return null;
  }

  poll(now: Instant): void {
    this.#isWaitingInPoll = false;
    this.#heartbeatIfDue(now);
    this.#workInPoll(now);
  }

  /** @throws KafkaRejection FENCED_INSTANCE_ID, UNRELEASED_INSTANCE_ID, GROUP_ID_NOT_FOUND */
  throwFailure(): void {
    const failure = this.#failure;
    this.#failure = null;
    if (failure) throw failure;
  }

  /** Starts a new group epoch, in which no partition moves. */
  changeMetadata(): void {
    this.#requests.subscriptionVersion++;
    if (this.#phase === 'member' && !this.link.network.isBrokerDown) this.#heartbeat(this.link.network.now);
  }

  waitInPoll(): void {
    this.#isWaitingInPoll = true;
  }

  /** The broker hears from it with its next heartbeat, unless it must first poll to give up a partition. */
  get nextRejoin(): { readonly isInPoll: boolean; readonly dueAt: Instant } {
    if (this.#phase !== 'member') return { isInPoll: false, dueAt: Number.POSITIVE_INFINITY };
    if (this.#hasNewTarget && !this.#isWaitingInPoll) return { isInPoll: false, dueAt: this.#pollDeadline };
    return { isInPoll: true, dueAt: this.#nextHeartbeat() };
  }

  /** When the client next needs a tick. Heartbeats that would change nothing need no tick. */
  nextInstant(): Instant | null {
    if (this.#heartbeats.isFrozen || this.#phase === 'ended') return null;
    const { isBrokerDown, now } = this.link.network;
    const hasWorkInPoll = this.#phase === 'outside' || this.#hasNewTarget;
    if (this.#isWaitingInPoll && hasWorkInPoll && !isBrokerDown) return now;
    if (this.#phase === 'outside') return null;
    const needsHeartbeat = !isBrokerDown && !this.#requests.isSettled;
    return earliest([this.#isWaitingInPoll ? null : this.#pollDeadline, needsHeartbeat ? this.#nextHeartbeat() : null]);
  }

  tick(now: Instant): void {
    if (this.#heartbeats.isFrozen) return;
    if (this.#phase === 'member' && !this.#isWaitingInPoll && now >= this.#pollDeadline) {
      // The application polled too late (rule G5).
      this.#requests.leave(now);
      this.#dropOut('max.poll.interval.ms');
      return;
    }
    this.#heartbeatIfDue(now);
    if (this.#isWaitingInPoll) this.#workInPoll(now);
  }

  close(now: Instant): void {
    if (this.#phase === 'member') this.#requests.leave(now);
    this.#phase = 'ended';
  }

  crash(now: Instant): void {
    this.#phase = 'ended';
    this.#heartbeats.pause(now);
  }

  freeze(now: Instant): void {
    this.#heartbeats.freeze(now);
  }

  thaw(now: Instant): void {
    this.#heartbeats.thaw(now);
    if (this.#phase === 'member') this.#heartbeats.resume(now);
  }

  get #pollDeadline(): Instant {
    return this.#lastPoll + this.options.config['max.poll.interval.ms'];
  }

  get #hasNewTarget(): boolean {
    const { target, acknowledged } = this.#requests;
    return String(target.map(partitionName)) !== String(acknowledged.map(partitionName));
  }

  #nextHeartbeat(): Instant {
    return this.#heartbeats.nextDue(this.link.network.now);
  }

  #heartbeatIfDue(now: Instant): void {
    if (this.#phase !== 'member' || this.link.network.isBrokerDown) return;
    if (now >= this.#nextHeartbeat()) this.#heartbeat(now);
    this.#heartbeats.runUntil(now);
  }

  #workInPoll(now: Instant): void {
    this.#lastPoll = now;
    if (this.#phase !== 'member') this.listener.partitions.revoke([], { lost: true, cooperative: true });
    if (this.link.network.isBrokerDown) return;
    if (this.#phase === 'outside') {
      this.#phase = 'member';
      this.#heartbeat(now);
    }
    // The reply to an acknowledgment may bring the next assignment.
    while (this.#phase === 'member' && this.#hasNewTarget) {
      const { target, memberId, epoch } = this.#requests;
      this.listener.autoCommit.commit(now);
      this.listener.afterSync(target, { memberId, generation: epoch, cooperative: true }, now);
      this.#requests.acknowledged = target;
      this.#heartbeat(now);
    }
  }

  /** Each heartbeat restarts the interval. */
  #heartbeat(now: Instant): void {
    const error = this.#heartbeats.send(now);
    if (error === null) {
      const { memberId, epoch, heartbeatInterval } = this.#requests;
      this.listener.lastJoined = { memberId, generationId: epoch };
      this.#heartbeats.interval = heartbeatInterval;
      this.#heartbeats.restart(now);
      this.#heartbeats.resume(now);
      return;
    }
    this.#dropOut(error);
    if (error === 'UNKNOWN_MEMBER_ID' || error === 'FENCED_MEMBER_EPOCH') return;
    this.#phase = 'ended';
    this.#failure = new KafkaRejection(error, `the broker answers ${error} to ${this.memberId || 'the consumer'}`);
  }

  /** The application learns of the lost partitions in its next poll. */
  #dropOut(cause: string): void {
    this.listener.onLost(this.memberId, cause);
    this.#requests.reset();
    this.#phase = 'outside';
  }
}
