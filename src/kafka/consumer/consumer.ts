import type { Instant } from '../../base/time.js';
import type { ResetPolicy } from '../../model/names.js';
import type { LogRecord } from '../../model/record.js';
import type { BackgroundClient, Cluster } from '../broker/cluster.js';
import { noMember } from '../broker/offset-commit.js';
import { commitException } from '../client-exceptions.js';
import { type ConsumerConfig, type ConsumerOverrides, configureConsumer } from '../config/client-config.js';
import { KafkaRefusal } from '../errors.js';
import { AsyncCommits, type SentCommit } from './async-commits.js';
import { AutoCommit } from './auto-commit.js';
import type { ConsumerEvent } from './consumer-event.js';
import { Membership } from './membership.js';
import { parseOffsetReset } from './offset-reset.js';
import { Positions } from './positions.js';

export interface ConsumerOptions {
  readonly group: string;
  readonly topic: string;
  /** Manually assigned partitions (`assign`); null subscribes to the topic as a group member. */
  readonly partitions: readonly number[] | null;
  readonly discoversPartitions?: boolean | undefined;
  /** `auto.offset.reset`. */
  readonly reset: ResetPolicy;
  readonly config?: ConsumerOverrides;
}

/**
 * The simulated `KafkaConsumer`. Java's `poll()` is split up: `poll` does the housekeeping, `readyPartitions` finds
 * partitions with records, and `read` takes one record. If there is none, the caller can `waitInPoll`.
 */
export class Consumer implements BackgroundClient {
  readonly config: ConsumerConfig;
  readonly #membership: Membership | null;
  readonly #asyncCommits = new AsyncCommits(
    (commit, now) => this.#send(commit, 'async', now),
    (event) => void this.#events.push(event),
  );
  readonly #positions: Positions;
  readonly #autoCommit: AutoCommit;
  #events: ConsumerEvent[] = [];
  #waitingInPoll = false;
  #state: 'new' | 'alive' | 'frozen' | 'closed' = 'new';

  /** @throws KafkaRefusal ConfigException */
  constructor(
    readonly cluster: Cluster,
    readonly options: ConsumerOptions,
  ) {
    this.config = configureConsumer(options.config ?? {});
    const { group, topic, partitions } = options;
    const reset = parseOffsetReset(options.reset);
    this.#positions = new Positions(cluster, { group, topic, reset }, (event) => void this.#events.push(event));
    if (options.discoversPartitions) this.#positions.discoverEvery(this.config['metadata.max.age.ms']);
    this.#autoCommit = new AutoCommit(this.config, {
      positions: () => this.#positions.list(),
      committed: (partition) => cluster.committed(group, topic, partition),
      send: (partition, offset, now) => this.#asyncCommits.trySend(() => this.prepareCommit(partition, offset), now),
    });
    const listener = {
      revoke: (lost: boolean, now: Instant) => this.#revoke(lost, now),
      assign: (assigned: readonly number[], now: Instant) => this.#assign(assigned, now),
      onLost: (memberId: string, cause: string) => void this.#events.push({ kind: 'membership-lost', memberId, cause }),
    };
    this.#membership = partitions ? null : new Membership(cluster, { group, topic, config: this.config }, listener);
  }

  /** Looks up provisional positions for manually assigned partitions. A subscriber joins at its first poll. */
  start(now: Instant): void {
    this.#state = 'alive';
    this.#autoCommit.restartInterval(now);
    this.cluster.partitions(this.options.topic); // Throws if the topic does not exist.
    this.cluster.attach(this);
    if (this.options.partitions) this.#positions.assignProvisionally(this.options.partitions, now);
  }

  /** The partitions that the consumer believes it owns. A zombie still lists the ones it has lost. */
  assignment(): readonly number[] {
    return this.#positions.assigned;
  }

  /** Null with manual assignment, or while the consumer has no member id. */
  get memberId(): string | null {
    return this.#membership?.memberId || null;
  }

  /** Null with manual assignment. */
  get membershipState(): 'unjoined' | 'joining' | 'syncing' | 'stable' | null {
    return this.#membership?.state ?? null;
  }

  /** The next offset to fetch; null if the partition is not assigned or the reset policy gave no position. */
  position(partition: number): number | null {
    return this.#positions.of(partition);
  }

  /**
   * Sends a heartbeat, rejoins and auto-commits (rule C11), each only if due. Fetches nothing.
   * @throws KafkaRefusal FENCED_INSTANCE_ID, INVALID_SESSION_TIMEOUT; IllegalStateException once closed.
   */
  poll(now: Instant): void {
    if (this.#state === 'closed')
      throw new KafkaRefusal('IllegalStateException', 'This consumer has already been closed.');
    this.#poll(now);
    this.#membership?.throwFailure();
  }

  /** Polls, then waits in poll. Any error is kept for the next `poll` to throw. */
  pollAndWait(now: Instant): void {
    this.#poll(now);
    this.waitInPoll();
  }

  /** Stays inside an empty poll until the next `poll`. Meanwhile the consumer rejoins and auto-commits on ticks. */
  waitInPoll(): void {
    this.#waitingInPoll = true;
    this.#autoCommit.waitInPoll(this.cluster.now);
    this.#membership?.waitInPoll();
  }

  /**
   * Resets out-of-range positions and returns the partitions that have a record to read. The list starts after the
   * partition read last and wraps around, so that no partition starves.
   * @throws KafkaRefusal NoOffsetForPartitionException, OffsetOutOfRangeException if the policy is `none` (rule C5).
   */
  readyPartitions(now: Instant): readonly number[] {
    return this.#positions.readyPartitions(now);
  }

  /** Returns the record at the position and advances the position; null at the end of the partition. */
  read(partition: number): LogRecord | null {
    return this.#positions.read(partition);
  }

  /**
   * Sets the position for the next fetch. Commits nothing (rule C12).
   * @throws KafkaRefusal IllegalArgumentException below 0, IllegalStateException if the partition is not assigned.
   */
  seek(partition: number, offset: number): void {
    this.#positions.seek(partition, offset);
  }

  /**
   * `commitSync`. Asynchronous commits in flight arrive first (rule C10). The position does not move (rule C2).
   * @returns the previously committed offset, or null.
   * @throws KafkaRefusal an error of `prepareCommit` or of the broker.
   */
  commit(partition: number, offset: number, now: Instant, metadata = ''): number | null {
    return this.sendCommit(this.prepareCommit(partition, offset, metadata), now);
  }

  /**
   * Builds the request and runs the client-side checks.
   * @throws KafkaRefusal IllegalArgumentException, CommitFailedException, RebalanceInProgressException
   */
  prepareCommit(partition: number, offset: number, metadata = ''): SentCommit {
    if (offset < 0) throw new KafkaRefusal('IllegalArgumentException', `Invalid negative offset ${offset}`);
    return { partition, offset, metadata, member: this.#membership?.identity() ?? noMember };
  }

  /** Delivers a prepared commit synchronously; see `commit`. */
  sendCommit(commit: SentCommit, now: Instant): number | null {
    this.#asyncCommits.flush(now);
    return this.#send(commit, 'sync', now);
  }

  /** Puts a commit in flight; follow up with `deliver` or `loseCommit`. Throws like `prepareCommit`. */
  commitAsync(partition: number, offset: number, metadata = ''): SentCommit {
    return this.#asyncCommits.add(this.prepareCommit(partition, offset, metadata));
  }

  /**
   * Delivers an asynchronous commit, after those that were sent before it.
   * @returns the previously committed offset, or null.
   * @throws KafkaRefusal the error that the commit's callback would get.
   */
  deliver(commit: SentCommit, now: Instant): number | null {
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
    this.#asyncCommits.flush(now);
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

  /** Returns the events since the last call, in order. */
  takeEvents(): ConsumerEvent[] {
    const events = this.#events;
    this.#events = [];
    return events;
  }

  nextInstant(): Instant | null {
    const inPoll = [this.#autoCommit.nextInstant(), this.#positions.nextInstant(this.cluster.now)];
    const all = [...(this.#isActiveInPoll() ? inPoll : []), this.#membership?.nextInstant() ?? null];
    const instants = all.filter((instant) => instant !== null);
    return instants.length === 0 ? null : Math.min(...instants);
  }

  tick(now: Instant): void {
    this.#membership?.tick(now);
    this.#catchUp(now);
  }

  #poll(now: Instant): void {
    this.#catchUp(now);
    this.#waitingInPoll = false;
    this.#membership?.poll(now);
    this.#positions.poll(now);
    if (this.#inGroup()) this.#autoCommit.poll(now);
  }

  #catchUp(now: Instant): void {
    if (!this.#isActiveInPoll()) return;
    this.#positions.catchUp(now);
    this.#autoCommit.catchUp(now);
  }

  /** Whether the consumer waits in poll and can work there: it is not frozen, rebalancing or out of its group. */
  #isActiveInPoll(): boolean {
    return this.#waitingInPoll && this.#state === 'alive' && this.#inGroup();
  }

  #inGroup(): boolean {
    return !this.#membership || this.#membership.state === 'stable';
  }

  #markClosed(): void {
    this.#state = 'closed';
    this.cluster.detach(this);
  }

  /** Auto-commits, then gives up all partitions. Runs before every JoinGroup (rules C11, G6). */
  #revoke(lost: boolean, now: Instant): void {
    this.#autoCommit.commit(now);
    const partitions = this.#positions.assigned;
    this.#positions.clear();
    if (partitions.length > 0) this.#events.push({ kind: 'partitions-revoked', partitions, lost });
  }

  #assign(partitions: readonly number[], now: Instant): void {
    const { memberId = '', generation = -1 } = this.#membership ?? {};
    this.#events.push({ kind: 'partitions-assigned', partitions, memberId, generation });
    this.#autoCommit.restartInterval(now);
    this.#positions.assign(partitions, now);
  }

  #send(commit: SentCommit, kind: 'sync' | 'async', now: Instant): number | null {
    const { group, topic } = this.options;
    const { partition, offset, metadata, member } = commit;
    try {
      return this.cluster.commitOffset(group, topic, partition, offset, { metadata, member, now });
    } catch (error) {
      if (!(error instanceof KafkaRefusal)) throw error;
      throw new KafkaRefusal(error.code, error.message, this.handleCommitError(commit, kind, error.code));
    }
  }
}
