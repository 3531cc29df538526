import type { Instant } from '../base/time.js';
import { AwaitedAnswer } from './awaited-answer.js';
import type { ConsumerConfig } from './client-config.js';
import type { Cluster } from './cluster.js';
import { type BrokerErrorName, KafkaRefusal } from './errors.js';
import type { JoinReply, MemberIdentity, SyncReply } from './group.js';
import { Heartbeats } from './heartbeats.js';
import { assignRanges } from './range-assignor.js';
import { TopicMetadata } from './topic-metadata.js';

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
  lost(memberId: string, cause: string): void;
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
  #leader = false;
  #rejoinNeeded = true;
  #metadataChanges = 0;
  /** The next poll throws this error, once. */
  #failure: KafkaRefusal | null = null;
  #frozen = false;
  #gone = false;
  /** While the client waits in poll, `max.poll.interval.ms` does not apply. */
  #waiting = false;
  #lastPoll: Instant = 0;
  /** The background thread has run up to this time. */
  #seen: Instant = 0;
  readonly #heartbeats: Heartbeats;
  readonly #metadata: TopicMetadata;
  /** The JoinGroup or SyncGroup in flight. */
  readonly #answer = new AwaitedAnswer();

  constructor(
    readonly cluster: Cluster,
    readonly options: MembershipOptions,
    readonly listener: MembershipListener,
  ) {
    this.#heartbeats = new Heartbeats(options.config['heartbeat.interval.ms']);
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
    return this.#self();
  }

  /**
   * Even an error about an older generation ends the membership, except while joining (`OffsetCommitResponseHandler`).
   * @returns the exception if it depends on the client's state, or null if the usual one for `code` applies.
   */
  commitRefused(code: string, sender: MemberIdentity): string | null {
    const isOutdated = sender.memberId !== this.#memberId || sender.generation !== this.#generation;
    if (code === 'REBALANCE_IN_PROGRESS') this.#rejoinNeeded = true;
    if (code !== 'UNKNOWN_MEMBER_ID' && code !== 'ILLEGAL_GENERATION' && code !== 'FENCED_INSTANCE_ID') return null;
    if (isOutdated && this.#state === 'joining') return 'RebalanceInProgressException';
    if (code === 'FENCED_INSTANCE_ID') return isOutdated ? 'CommitFailedException' : null;
    this.#lose(code);
    return null;
  }

  /** Sends a heartbeat if one is due, and rejoins if needed. */
  poll(now: Instant): void {
    this.#waiting = false;
    this.#upkeep(now);
  }

  /** @throws KafkaRefusal FENCED_INSTANCE_ID, INVALID_SESSION_TIMEOUT: once per such reply from the broker. */
  throwFailure(): void {
    const failure = this.#failure;
    this.#failure = null;
    if (failure) throw failure;
  }

  changeMetadata(): void {
    this.#rejoinNeeded = true;
    this.#metadataChanges++;
  }

  /** See `Consumer.waitInPoll`. */
  wait(): void {
    this.#waiting = true;
  }

  /** When the client next needs a tick. A heartbeat needs one only if it would get an error. */
  nextInstant(): Instant | null {
    if (this.#frozen || this.#gone || this.#failure) return null;
    if (this.#waiting && this.#rejoinNeeded && !this.#answer.isAwaited) return this.cluster.now;
    if (this.#state !== 'stable') return null;
    const instants = this.#waiting ? [] : [this.#lastPoll + this.options.config['max.poll.interval.ms']];
    if (!this.#rejoinNeeded && this.cluster.coordinator.heartbeatAnswer(this.options.group, this.#self()) !== null)
      instants.push(this.#nextHeartbeat());
    if (this.#waiting && this.#leader && this.#metadata.isOutdated())
      instants.push(this.#metadata.nextLook(this.#seen));
    return instants.length === 0 ? null : Math.min(...instants);
  }

  tick(now: Instant): void {
    if (this.#frozen || this.#gone || this.#failure) return;
    if (this.#state !== 'stable') {
      if (this.#waiting) this.#upkeep(now);
      return;
    }
    if (!this.#waiting && now >= this.#lastPoll + this.options.config['max.poll.interval.ms']) {
      // The application polled too late and is now a zombie (rule G5).
      this.#stop(now);
      this.#lose('max.poll.interval.ms');
      return;
    }
    if (!this.#rejoinNeeded && now >= this.#nextHeartbeat()) this.#heartbeat(now);
    this.#seen = now;
    if (this.#waiting) this.#upkeep(now);
  }

  /** A dynamic member leaves the group; a static one only stops its heartbeats (rule G7). */
  close(now: Instant): void {
    this.#gone = true;
    this.#answer.giveUp();
    this.#stop(now);
  }

  die(now: Instant): void {
    this.#gone = true;
    this.#answer.giveUp();
    this.cluster.coordinator.silence(this.options.group, this.#memberId, now);
  }

  /** Freezes the background thread too. */
  freeze(now: Instant): void {
    this.#frozen = true;
    this.#answer.freeze();
    this.#heartbeats.freeze(now);
    this.cluster.coordinator.silence(this.options.group, this.#memberId, now);
  }

  thaw(now: Instant): void {
    this.#frozen = false;
    this.#heartbeats.thaw(now);
    this.#seen = now;
    const { since, interval } = this.#heartbeats;
    this.cluster.coordinator.resume(this.options.group, this.#memberId, { since, interval });
    this.#answer.thaw(now);
  }

  #upkeep(now: Instant): void {
    if (this.#failure || this.#gone) return;
    this.#lastPoll = now;
    if (this.#answer.isAwaited) return;
    // Poll sends a heartbeat only if one is due (`AbstractCoordinator.pollHeartbeat`).
    if (this.#state === 'stable' && now >= this.#nextHeartbeat()) this.#heartbeat(now);
    // Only the leader starts a rebalance for new partitions, once a metadata refresh shows them (rule L11).
    if (this.#metadata.refresh(now) && this.#leader) this.#rejoinNeeded = true;
    if (this.#rejoinNeeded && !this.#failure) this.#join(now);
  }

  #heartbeat(now: Instant): void {
    this.#heartbeats.sent();
    this.#seen = now;
    const answer = this.cluster.coordinator.heartbeat(this.options.group, this.#self(), now);
    // Another instance replaced this one. The next poll throws, and the one after it rejoins (rule G7).
    if (answer === 'FENCED_INSTANCE_ID') this.#fail(answer);
    if (answer === 'REBALANCE_IN_PROGRESS') this.#rejoinNeeded = true;
    else if (answer) this.#lose(answer);
  }

  #join(now: Instant): void {
    const { group, topic, config } = this.options;
    this.listener.revoke(this.#generation < 0, now);
    this.#state = 'joining';
    this.#rejoinNeeded = false;
    const request = {
      ...{ group, topic, memberId: this.#memberId, instanceId: config['group.instance.id'] },
      clientId: config['client.id'] ?? `consumer-${group}-1`,
      sessionTimeout: config['session.timeout.ms'],
      rebalanceTimeout: config['max.poll.interval.ms'],
      heartbeatInterval: config['heartbeat.interval.ms'],
      metadata: `${this.#generation}/${this.#metadataChanges}`,
    };
    const answer = this.#answer.expect((reply: JoinReply, at) =>
      reply.error ? this.#refused(reply.error, at) : this.#joined(reply, at),
    );
    const memberId = this.cluster.coordinator.joinGroup(request, now, answer);
    // A new member gets its id before the JoinGroup reply.
    if (this.#state === 'joining' && this.#memberId === '') this.#memberId = memberId;
  }

  #joined(reply: JoinReply, now: Instant): void {
    this.#state = 'syncing';
    this.#memberId = reply.memberId;
    this.#generation = reply.generation;
    this.#leader = reply.leader;
    this.#heartbeats.begin(now);
    this.#seen = now;
    const computes = reply.leader && !reply.skipAssignment;
    const assignments = computes ? assignRanges(reply.members, this.#metadata.partitions) : new Map();
    const answer = this.#answer.expect((sync: SyncReply, at) =>
      sync.error ? this.#refused(sync.error, at) : this.#synced(sync, at),
    );
    this.cluster.coordinator.syncGroup({ group: this.options.group, ...this.#self(), assignments }, now, answer);
  }

  #synced(reply: SyncReply, now: Instant): void {
    this.#state = 'stable';
    this.#lastPoll = now;
    this.listener.assign(reply.partitions, now);
  }

  /** After a JoinGroup or SyncGroup error, either rejoins at once or makes poll throw (`joinGroupIfNeeded`). */
  #refused(error: BrokerErrorName, now: Instant): void {
    if (error === 'UNKNOWN_MEMBER_ID' || error === 'ILLEGAL_GENERATION') this.#lose(error);
    else if (error !== 'REBALANCE_IN_PROGRESS') {
      // The client keeps its member id, so a fenced member fails on every poll until it restarts.
      this.listener.lost(this.#memberId, error);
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
  #lose(cause: string): void {
    if (this.#state !== 'unjoined') this.listener.lost(this.#memberId, cause);
    this.#state = 'unjoined';
    this.#generation = -1;
    this.#leader = false;
    this.#rejoinNeeded = true;
    this.#answer.giveUp();
    if (cause !== 'ILLEGAL_GENERATION') this.#memberId = '';
  }

  #stop(now: Instant): void {
    const { group, config } = this.options;
    if (config['group.instance.id'] === null) this.cluster.coordinator.leaveGroup(group, this.#memberId, now);
    else this.cluster.coordinator.silence(group, this.#memberId, now);
  }

  #nextHeartbeat(): Instant {
    return this.#heartbeats.nextAfter(Math.max(this.#seen, this.cluster.now));
  }

  #self(): MemberIdentity {
    const instanceId = this.options.config['group.instance.id'];
    return { memberId: this.#memberId, generation: this.#generation, instanceId };
  }
}
