import { earliest, type Instant } from '../../../common/base/time.ts';
import type { LogRecord, PartitionOffset } from '../../../common/model/record.ts';
import type { BackgroundClient, ClientNetwork } from '../client/broker-link.ts';
import { commitException } from '../client/exceptions.ts';
import { type GroupMetadata, type SentCommit, sendOffsetCommit } from '../client/offset-commit.ts';
import { requireTopic } from '../client/topic-metadata.ts';
import { KafkaRejection } from '../errors.ts';
import { noMember } from '../protocol/heartbeat.ts';
import { AsyncCommits } from './async-commits.ts';
import { AutoCommit } from './auto-commit.ts';
import type { ConsumerOptions } from './consumer-options.ts';
import { EpochMembership } from './epoch-membership.ts';
import { ImpliedMembership } from './implied-membership.ts';
import { Membership } from './membership.ts';
import { RebalanceListener } from './rebalance-listener.ts';
import { RecordReader } from './record-reader.ts';

const joinRejections: readonly string[] = [
  'INCONSISTENT_GROUP_PROTOCOL',
  'GROUP_ID_NOT_FOUND',
  'UNRELEASED_INSTANCE_ID',
];

/**
 * The simulated `KafkaConsumer`. Java's `poll()` is split up: `poll` does the housekeeping, `readyPartitions` finds
 * partitions with records, and `read` takes one record. If there is none, the caller can `waitInPoll`.
 */
export class Consumer extends RecordReader implements BackgroundClient {
  readonly #membership: Membership | EpochMembership | null;
  readonly #impliedMembership: ImpliedMembership | null;
  readonly #asyncCommits = new AsyncCommits(
    (commit, now, { inBackground }) => this.#send(commit, 'async', now, { inBackground }),
    this.emit,
  );
  readonly #autoCommit: AutoCommit;
  #isWaitingInPoll = false;
  #state: 'new' | 'alive' | 'frozen' | 'closed' = 'new';

  /** @throws KafkaRejection ConfigException */
  constructor(network: ClientNetwork, options: ConsumerOptions) {
    super(network, options);
    const { config, partitions, link } = this;
    if (options.discoversPartitions) partitions.discoverEvery(config['metadata.max.age.ms']);
    this.#autoCommit = new AutoCommit(config, {
      positions: () =>
        partitions.all.flatMap(({ topic, partition, position, isProvisional }) => {
          if (!position || isProvisional) return [];
          const limit = options.findUnfinished?.({ topic, partition }) ?? position.offset;
          return { topic, partition, ...(limit < position.offset ? { offset: limit, epoch: -1 } : position) };
        }),
      committed: ({ topic, partition }) => this.committed(partition, topic),
      send: ({ topic, partition, offset, epoch }, now) => {
        if (network.isBrokerDown) return false;
        const noMetadata = '';
        const prepare = () => ({ ...this.prepareCommit(partition, offset, noMetadata, topic), epoch });
        return this.#asyncCommits.trySend(topic, prepare, now);
      },
    });
    const { group, topics } = options;
    const listener = new RebalanceListener(partitions, this.#autoCommit);
    const GroupMembership = config['group.protocol'] === 'consumer' ? EpochMembership : Membership;
    const remoteAssignor = options.config?.['group.remote.assignor'];
    this.#membership = options.partitions
      ? null
      : new GroupMembership(link, { group, topics, config, remoteAssignor }, listener);
    this.#impliedMembership = options.impliesMembership ? new ImpliedMembership(group, config, listener) : null;
  }

  /** Looks up provisional positions for manually assigned partitions. A subscriber joins at its first poll. */
  start(now: Instant): void {
    const { topics, partitions } = this.options;
    this.#state = 'alive';
    this.#autoCommit.restartInterval(now);
    const partitionCounts = topics.map((topic) => requireTopic(this.link, topic));
    this.network.attach(this);
    if (!partitions) return;
    const assigned = topics.flatMap((topic, index) => {
      const partitionCount = partitionCounts[index] ?? 0;
      // With several topics, each gets only the partitions that it has.
      const numbers = topics.length > 1 ? partitions.filter((partition) => partition < partitionCount) : partitions;
      return numbers.map((partition) => ({ topic, partition }));
    });
    this.partitions.assignProvisionally(assigned, now);
  }

  /** Lets a member's first assignment resolve `auto.offset.reset` as of now, as if it had joined already. Returns the results. */
  backdateJoin(): PartitionOffset[] {
    return this.#membership ? this.partitions.rememberLogEnds() : [];
  }

  /** Whether it knows that it is out of its group. It rejoins at its next poll. */
  get isEvicted(): boolean {
    return this.#impliedMembership?.isEvicted ?? this.#membership?.state === 'unjoined';
  }

  /** Whether a poll would return nothing, because the member has no partitions until its group's rebalance ends. */
  get awaitsAssignment(): boolean {
    const membership = this.#membership;
    if (!membership || membership.state === 'stable' || membership.failure) return false;
    return membership.state === 'unjoined' || this.partitions.all.length === 0;
  }

  /** Does the part of a poll that rejoins the group. Call it while the consumer waits in poll. */
  rejoinIfNeeded(now: Instant): void {
    this.#membership?.tick(now);
  }

  /** Whether it has a position that no longer follows the committed offset. */
  get hasOwnPosition(): boolean {
    return this.partitions.all.some(({ position, isProvisional }) => position && !isProvisional);
  }

  get hasStarted(): boolean {
    return this.#state !== 'new';
  }

  /** Null with manual assignment, or while the consumer has no member id. */
  get memberId(): string | null {
    return this.#membership?.memberId || null;
  }

  /** Null with manual assignment. */
  get membershipState(): 'unjoined' | 'joining' | 'syncing' | 'stable' | null {
    return this.#membership?.state ?? null;
  }

  /** 0 with manual assignment. */
  get heartbeatInterval(): number {
    return this.#membership?.heartbeatInterval ?? 0;
  }

  /** See {@link Membership.nextRejoin}. Null with manual assignment. */
  get nextRejoin(): Membership['nextRejoin'] | null {
    return this.#membership?.nextRejoin ?? null;
  }

  /** The identity from the last completed rebalance. A zombie keeps it, so that the group can reject it (rule X6). */
  groupMetadata(): GroupMetadata {
    const groupInstanceId = this.config['group.instance.id'];
    return { groupId: this.options.group, ...noMember, groupInstanceId, ...this.#membership?.listener.lastJoined };
  }

  /** The state that can affect later steps but is not in the trace, as plain data; null if there is none. */
  get fingerprint(): unknown {
    const parts = [
      ...this.readerFingerprint,

      ...(this.#membership?.fingerprint ?? []),
    ];
    return parts.length > 0 ? parts : null;
  }

  /** See {@link AutoCommit.fingerprint}. */
  get autoCommitFingerprint(): unknown {
    return this.#autoCommit.fingerprint;
  }

  /**
   * Sends a heartbeat, rejoins and auto-commits (rule C11), each only if due. Fetches nothing.
   * @throws KafkaRejection FENCED_INSTANCE_ID, INVALID_SESSION_TIMEOUT; IllegalStateException once closed.
   */
  poll(now: Instant): void {
    if (this.#state === 'closed')
      throw new KafkaRejection('IllegalStateException', 'This consumer has already been closed.');
    this.#poll(now);
    this.#membership?.throwFailure();
  }

  /** Polls, then waits in poll. Any error is kept for the next `poll` to throw. */
  pollAndWait(now: Instant): void {
    this.#poll(now);
    this.waitInPoll();
  }

  /** @throws KafkaRejection if the group has rejected the member at once, as when they share no assignor (rule G16). */
  checkJoin(): void {
    const failure = this.#membership?.failure;
    if (failure && joinRejections.includes(failure.code)) throw failure;
  }

  /** Stays inside an empty poll until the next `poll`. Meanwhile the consumer rejoins and auto-commits on ticks. */
  waitInPoll(): void {
    this.#isWaitingInPoll = true;
    this.#autoCommit.waitInPoll(this.network.now);
    this.#membership?.waitInPoll();
    this.#impliedMembership?.waitInPoll();
  }

  /** A cooperative member keeps reading during a rebalance, which then waits for its next poll (rule G15). */
  override read(partition: number, topic = this.firstTopic): LogRecord | null {
    const record = super.read(partition, topic);
    if (!record) return null;
    if (this.#membership instanceof Membership) this.#membership.leavePoll();
    this.#impliedMembership?.leavePoll(this.network.now);
    return record;
  }

  /**
   * `commitSync`. Asynchronous commits in flight arrive first (rule C10). The position does not move (rule C2).
   * @throws KafkaRejection an error of `prepareCommit` or of the broker.
   */
  commit(partition: number, offset: number, now: Instant, metadata = '', topic = this.firstTopic): void {
    this.sendCommit(this.prepareCommit(partition, offset, metadata, topic), now);
  }

  /**
   * Builds the request and runs the client-side checks.
   * @throws KafkaRejection IllegalArgumentException, CommitFailedException, RebalanceInProgressException
   */
  prepareCommit(partition: number, offset: number, metadata = '', topic = this.firstTopic): SentCommit {
    if (offset < 0) throw new KafkaRejection('IllegalArgumentException', `Invalid negative offset ${offset}`);
    this.#impliedMembership?.checkCanCommit();
    return { topic, partition, offset, metadata, member: this.#membership?.identity() ?? noMember };
  }

  /** Delivers a prepared commit synchronously; see `commit`. */
  sendCommit(commit: SentCommit, now: Instant): void {
    this.#impliedMembership?.checkCanCommit();
    this.#asyncCommits.flush(now);
    this.#send(commit, 'sync', now, { inBackground: false });
  }

  /** Puts a commit in flight; follow up with `deliver` or `loseCommit`. Throws like `prepareCommit`. */
  commitAsync(partition: number, offset: number, metadata = '', topic = this.firstTopic): SentCommit {
    return this.#asyncCommits.add(this.prepareCommit(partition, offset, metadata, topic));
  }

  /**
   * Delivers an asynchronous commit, after those that were sent before it.
   * @returns false if it is no longer in flight, because a later commit has delivered it.
   * @throws KafkaRejection the error that the commit's callback would get.
   */
  deliver(commit: SentCommit, now: Instant): boolean {
    return this.#asyncCommits.deliver(commit, now);
  }

  loseCommit(commit: SentCommit): void {
    this.#asyncCommits.lose(commit);
  }

  /** Updates the membership after a broker error and returns the exception that the application gets. */
  handleCommitError(commit: SentCommit, kind: 'sync' | 'async', code: string): string {
    return this.#membership?.handleCommitError(code, commit.member) ?? commitException(code, kind);
  }

  /**
   * Auto-commits and, unless static, leaves the group (rules C11, G7). `leaveArrives` is false if the LeaveGroup
   * request is lost.
   */
  close(now: Instant, leaveArrives = true): void {
    if (!this.network.isBrokerDown) this.#asyncCommits.flush(now);
    this.#autoCommit.commit(now);
    if (leaveArrives) this.#membership?.close(now);
    else this.#membership?.crash(now);
    this.#markClosed();
  }

  /** Stops without notifying the broker. The group notices when the session expires (rule G4). */
  crash(now: Instant): void {
    this.#catchUp(now);
    this.#membership?.crash(now);
    this.#markClosed();
  }

  /** Stops polls and heartbeats, as a long GC pause or a suspended machine does. */
  freeze(now: Instant): void {
    this.#catchUp(now);
    if (this.#state === 'alive') this.#state = 'frozen';
    this.#membership?.freeze(now);
  }

  /** Resumes a frozen consumer, which does not yet know what it has missed. */
  thaw(now: Instant): void {
    if (this.#state === 'frozen') this.#state = 'alive';
    this.#autoCommit.waitInPoll(now);
    this.#membership?.thaw(now);
  }

  /** Forces a rebalance: the next poll rejoins with changed metadata, such as new assignor user data. */
  changeMetadata(): void {
    this.#membership?.changeMetadata();
  }

  nextInstant(): Instant | null {
    const instantsInPoll = [this.#autoCommit.nextInstant(), this.partitions.nextInstant(this.network.now)];
    const instants = this.#isActiveInPoll() ? instantsInPoll : [];
    const membership = this.#membership ?? this.#impliedMembership;
    return earliest([...instants, membership?.nextInstant() ?? null]);
  }

  tick(now: Instant): void {
    this.#membership?.tick(now);
    this.#impliedMembership?.tick(now);
    this.#catchUp(now);
  }

  #poll(now: Instant): void {
    this.#catchUp(now);
    this.#isWaitingInPoll = false;
    this.#membership?.poll(now);
    this.#impliedMembership?.poll(now);
    this.partitions.poll(now);
    if (this.#isInGroup() && !this.network.isBrokerDown) this.#autoCommit.poll(now);
  }

  #catchUp(now: Instant): void {
    if (!this.#isActiveInPoll()) return;
    this.partitions.catchUp(now);
    this.#autoCommit.catchUp(now);
  }

  /** Whether the consumer waits in poll and can work there: it is not frozen, rebalancing, out of its group or cut off. */
  #isActiveInPoll(): boolean {
    return this.#isWaitingInPoll && this.#state === 'alive' && this.#isInGroup() && !this.network.isBrokerDown;
  }

  #isInGroup(): boolean {
    return !this.#membership || this.#membership.state === 'stable';
  }

  #markClosed(): void {
    this.#state = 'closed';
    this.network.detach(this);
  }

  #send(
    commit: SentCommit,
    kind: 'sync' | 'async',
    now: Instant,
    { inBackground }: { readonly inBackground: boolean },
  ): void {
    const error = sendOffsetCommit(this.link, this.options.group, commit, now);
    if (error)
      throw new KafkaRejection(error, `the broker answers ${error}`, this.handleCommitError(commit, kind, error));
    this.options.onCommit?.(inBackground);
  }
}
