import type { Instant } from '../../base/time.js';
import type { Cluster } from '../broker/cluster.js';
import type { JoinReply, MemberIdentity, SyncReply } from '../broker/group.js';
import type { ConsumerConfig } from '../config/client-config.js';
import { type BrokerErrorName, KafkaRefusal } from '../errors.js';
import { TopicMetadata } from '../topic-metadata.js';
import { HeartbeatTimer } from './heartbeat-timer.js';
import { PendingReply } from './pending-reply.js';
import { assignRanges } from './range-assignor.js';

export interface MembershipOptions {
  readonly group: string;
  readonly topic: string;
  readonly config: ConsumerConfig;
}

export interface MembershipListener {
  /** Called before every JoinGroup: the consumer auto-commits and gives up all partitions (rule G6). */
  revoke(lost: boolean, now: Instant): void;
  assign(partitions: readonly number[], now: Instant): void;
  /** The client is out of the group. `cause` is a broker error or `max.poll.interval.ms`. */
  onLost(memberId: string, cause: string): void;
}

/** Corresponds to `AbstractCoordinator.MemberState`. */
type MembershipState = 'unjoined' | 'joining' | 'syncing' | 'stable';

/**
 * The client side of the classic group protocol (`AbstractCoordinator`). A background thread sends heartbeats, but the
 * client rejoins only inside poll: at the next call, or at once if it is waiting in poll.
 */
export class Membership {
  #state: MembershipState = 'unjoined';
  #memberId = '';
  #generation = -1;
  #isLeader = false;
  #rejoinNeeded = true;
  #joinMetadataVersion = 0;
  /** The next poll throws this error, once. */
  #failure: KafkaRefusal | null = null;
  #frozen = false;
  #closed = false;
  /** While the client waits in poll, `max.poll.interval.ms` does not apply. */
  #waitingInPoll = false;
  #lastPoll: Instant = 0;
  /** The background thread has run up to this time. */
  #ranUntil: Instant = 0;
  readonly #heartbeats: HeartbeatTimer;
  readonly #metadata: TopicMetadata;
  /** The JoinGroup or SyncGroup in flight. */
  readonly #reply = new PendingReply();

  constructor(
    readonly cluster: Cluster,
    readonly options: MembershipOptions,
    readonly listener: MembershipListener,
  ) {
    this.#heartbeats = new HeartbeatTimer(options.config['heartbeat.interval.ms']);
    this.#metadata = new TopicMetadata(cluster, options.topic, options.config['metadata.max.age.ms']);
  }

  get memberId(): string {
    return this.#memberId;
  }

  get generation(): number {
    return this.#generation;
  }

  get state(): MembershipState {
    return this.#state;
  }

  /**
   * The identity to commit with. Fails locally if the client knows that it is out of the group or rebalancing.
   * @throws KafkaRefusal CommitFailedException, RebalanceInProgressException
   */
  identity(): MemberIdentity {
    if (this.#state === 'unjoined') {
      throw new KafkaRefusal(
        'CommitFailedException',
        `the consumer is not part of an active group; it is likely that it was kicked out of group ${this.options.group}`,
      );
    }
    if (this.#state !== 'stable')
      throw new KafkaRefusal('RebalanceInProgressException', 'the consumer is joining; commit after the next poll');
    return this.#currentIdentity();
  }

  /**
   * UNKNOWN_MEMBER_ID and ILLEGAL_GENERATION end the membership, unless the commit was sent with an older identity and
   * the client is already rejoining (`OffsetCommitResponseHandler`).
   * @returns the exception if it depends on the client's state, or null if the usual one for `code` applies.
   */
  handleCommitError(code: string, sender: MemberIdentity): string | null {
    const isOutdated = sender.memberId !== this.#memberId || sender.generation !== this.#generation;
    if (code === 'REBALANCE_IN_PROGRESS') this.#rejoinNeeded = true;
    if (code !== 'UNKNOWN_MEMBER_ID' && code !== 'ILLEGAL_GENERATION' && code !== 'FENCED_INSTANCE_ID') return null;
    if (isOutdated && this.#state === 'joining') return 'RebalanceInProgressException';
    if (code === 'FENCED_INSTANCE_ID') return isOutdated ? 'CommitFailedException' : null;
    this.#resetMembership(code);
    return null;
  }

  /** Sends a heartbeat if one is due, and rejoins if needed. */
  poll(now: Instant): void {
    this.#waitingInPoll = false;
    this.#maintain(now);
  }

  /** @throws KafkaRefusal FENCED_INSTANCE_ID, INVALID_SESSION_TIMEOUT: once per such reply from the broker. */
  throwFailure(): void {
    const failure = this.#failure;
    this.#failure = null;
    if (failure) throw failure;
  }

  changeMetadata(): void {
    this.#rejoinNeeded = true;
    this.#joinMetadataVersion++;
  }

  /** See `Consumer.waitInPoll`. */
  waitInPoll(): void {
    this.#waitingInPoll = true;
  }

  /** When the client next needs a tick. Heartbeats that would succeed need no tick. */
  nextInstant(): Instant | null {
    if (this.#frozen || this.#closed || this.#failure) return null;
    if (this.#waitingInPoll && this.#rejoinNeeded && !this.#reply.isPending) return this.cluster.now;
    if (this.#state !== 'stable') return null;
    const instants = this.#waitingInPoll ? [] : [this.#lastPoll + this.options.config['max.poll.interval.ms']];
    if (
      !this.#rejoinNeeded &&
      this.cluster.coordinator.heartbeatError(this.options.group, this.#currentIdentity()) !== null
    )
      instants.push(this.#nextHeartbeat());
    if (this.#waitingInPoll && this.#isLeader && this.#metadata.isOutdated())
      instants.push(this.#metadata.nextRefresh(this.#ranUntil));
    return instants.length === 0 ? null : Math.min(...instants);
  }

  tick(now: Instant): void {
    if (this.#frozen || this.#closed || this.#failure) return;
    if (this.#state !== 'stable') {
      if (this.#waitingInPoll) this.#maintain(now);
      return;
    }
    if (!this.#waitingInPoll && now >= this.#lastPoll + this.options.config['max.poll.interval.ms']) {
      // The application polled too late and is now a zombie (rule G5).
      this.#leaveOrStopHeartbeats(now);
      this.#resetMembership('max.poll.interval.ms');
      return;
    }
    if (!this.#rejoinNeeded && now >= this.#nextHeartbeat()) this.#heartbeat(now);
    this.#ranUntil = now;
    if (this.#waitingInPoll) this.#maintain(now);
  }

  /** A dynamic member leaves the group; a static one only stops its heartbeats (rule G7). */
  close(now: Instant): void {
    this.#closed = true;
    this.#reply.cancel();
    this.#leaveOrStopHeartbeats(now);
  }

  crash(now: Instant): void {
    this.#closed = true;
    this.#reply.cancel();
    this.cluster.coordinator.stopHeartbeats(this.options.group, this.#memberId, now);
  }

  /** Freezes the background thread too. */
  freeze(now: Instant): void {
    this.#frozen = true;
    this.#reply.freeze();
    this.#heartbeats.freeze(now);
    this.cluster.coordinator.stopHeartbeats(this.options.group, this.#memberId, now);
  }

  thaw(now: Instant): void {
    this.#frozen = false;
    this.#heartbeats.thaw(now);
    this.#ranUntil = now;
    const { since, interval } = this.#heartbeats;
    this.cluster.coordinator.resumeHeartbeats(this.options.group, this.#memberId, { since, interval });
    this.#reply.thaw(now);
  }

  #maintain(now: Instant): void {
    if (this.#failure || this.#closed) return;
    this.#lastPoll = now;
    if (this.#reply.isPending) return;
    // Poll sends a heartbeat only if one is due (`AbstractCoordinator.pollHeartbeat`).
    if (this.#state === 'stable' && now >= this.#nextHeartbeat()) this.#heartbeat(now);
    // Only the leader starts a rebalance for new partitions, once a metadata refresh shows them (rule L11).
    if (this.#metadata.refreshIfExpired(now) && this.#isLeader) this.#rejoinNeeded = true;
    if (this.#rejoinNeeded && !this.#failure) this.#join(now);
  }

  #heartbeat(now: Instant): void {
    this.#heartbeats.markSent();
    this.#ranUntil = now;
    const error = this.cluster.coordinator.heartbeat(this.options.group, this.#currentIdentity(), now);
    // Another instance replaced this one. The next poll throws, and the one after it rejoins (rule G7).
    if (error === 'FENCED_INSTANCE_ID') this.#fail(error);
    if (error === 'REBALANCE_IN_PROGRESS') this.#rejoinNeeded = true;
    else if (error) this.#resetMembership(error);
  }

  #join(now: Instant): void {
    const { group, topic, config } = this.options;
    this.listener.revoke(this.#generation < 0, now);
    this.#state = 'joining';
    this.#rejoinNeeded = false;
    const request = {
      group,
      topic,
      memberId: this.#memberId,
      instanceId: config['group.instance.id'],
      clientId: config['client.id'] ?? `consumer-${group}-1`,
      sessionTimeout: config['session.timeout.ms'],
      rebalanceTimeout: config['max.poll.interval.ms'],
      heartbeatInterval: config['heartbeat.interval.ms'],
      metadata: `${this.#generation}/${this.#joinMetadataVersion}`,
    };
    const onReply = this.#reply.expect((reply: JoinReply, at) =>
      reply.error ? this.#onError(reply.error, at) : this.#onJoin(reply, at),
    );
    const memberId = this.cluster.coordinator.joinGroup(request, now, onReply);
    // A new member gets its id before the JoinGroup reply.
    if (this.#state === 'joining' && this.#memberId === '') this.#memberId = memberId;
  }

  #onJoin(reply: JoinReply, now: Instant): void {
    this.#state = 'syncing';
    this.#memberId = reply.memberId;
    this.#generation = reply.generation;
    this.#isLeader = reply.leader;
    this.#heartbeats.restart(now);
    this.#ranUntil = now;
    const shouldAssign = reply.leader && !reply.skipAssignment;
    const assignments = shouldAssign ? assignRanges(reply.members, this.#metadata.partitions) : new Map();
    const onReply = this.#reply.expect((sync: SyncReply, at) =>
      sync.error ? this.#onError(sync.error, at) : this.#onSync(sync, at),
    );
    const request = { group: this.options.group, ...this.#currentIdentity(), assignments };
    this.cluster.coordinator.syncGroup(request, now, onReply);
  }

  #onSync(reply: SyncReply, now: Instant): void {
    this.#state = 'stable';
    this.#lastPoll = now;
    this.listener.assign(reply.partitions, now);
  }

  /** After a JoinGroup or SyncGroup error, either rejoins at once or makes poll throw (`joinGroupIfNeeded`). */
  #onError(error: BrokerErrorName, now: Instant): void {
    if (error === 'UNKNOWN_MEMBER_ID' || error === 'ILLEGAL_GENERATION') this.#resetMembership(error);
    else if (error !== 'REBALANCE_IN_PROGRESS') {
      // The client keeps its member id, so a fenced member fails on every poll until it restarts.
      this.listener.onLost(this.#memberId, error);
      this.#rejoinNeeded = true;
      this.#fail(error);
      return;
    }
    this.#join(now);
  }

  #fail(error: BrokerErrorName): void {
    this.#failure = new KafkaRefusal(error, `the broker answers ${error} to ${this.#memberId || 'the consumer'}`);
  }

  /** Marks the client as out of the group. It rejoins at its next poll (`resetStateAndRejoin`). */
  #resetMembership(cause: string): void {
    if (this.#state !== 'unjoined') this.listener.onLost(this.#memberId, cause);
    this.#state = 'unjoined';
    this.#generation = -1;
    this.#isLeader = false;
    this.#rejoinNeeded = true;
    this.#reply.cancel();
    if (cause !== 'ILLEGAL_GENERATION') this.#memberId = '';
  }

  #leaveOrStopHeartbeats(now: Instant): void {
    const { group, config } = this.options;
    if (config['group.instance.id'] === null) this.cluster.coordinator.leaveGroup(group, this.#memberId, now);
    else this.cluster.coordinator.stopHeartbeats(group, this.#memberId, now);
  }

  #nextHeartbeat(): Instant {
    return this.#heartbeats.nextAfter(Math.max(this.#ranUntil, this.cluster.now));
  }

  #currentIdentity(): MemberIdentity {
    const instanceId = this.options.config['group.instance.id'];
    return { memberId: this.#memberId, generation: this.#generation, instanceId };
  }
}
