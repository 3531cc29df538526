import { earliest, type Instant } from '../../base/time.js';
import type { LogRecord } from '../../model/record.js';
import { type BackgroundClient, BrokerLink, type ClientNetwork } from '../client/broker-link.js';
import { commitException } from '../client/exceptions.js';
import { type SentCommit, sendOffsetCommit } from '../client/offset-commit.js';
import { requireTopic } from '../client/topic-metadata.js';
import { type ConsumerConfig, configureConsumer } from '../config/client-config.js';
import { KafkaRefusal } from '../errors.js';
import { noMember } from '../protocol/heartbeat.js';
import { AsyncCommits } from './async-commits.js';
import { AutoCommit } from './auto-commit.js';
import type { ConsumerEvent } from './consumer-event.js';
import type { ConsumerOptions } from './consumer-options.js';
import { Fetcher } from './fetcher.js';
import { Membership } from './membership.js';
import { parseOffsetReset } from './offset-reset.js';
import { Positions } from './positions.js';

/**
 * The simulated `KafkaConsumer`. Java's `poll()` is split up: `poll` does the housekeeping, `readyPartitions` finds
 * partitions with records, and `read` takes one record. If there is none, the caller can `waitInPoll`.
 */
export class Consumer implements BackgroundClient {
  readonly config: ConsumerConfig;
  readonly fetcher: Fetcher;
  readonly #membership: Membership | null;
  readonly #asyncCommits = new AsyncCommits(
    (commit, now, inBackground) => this.#send(commit, 'async', now, inBackground),
    (event) => void this.#events.push(event),
  );
  readonly #positions: Positions;
  readonly #autoCommit: AutoCommit;
  #events: ConsumerEvent[] = [];
  #waitingInPoll = false;
  #state: 'new' | 'alive' | 'frozen' | 'closed' = 'new';

  /** @throws KafkaRefusal ConfigException */
  constructor(
    readonly network: ClientNetwork,
    readonly options: ConsumerOptions,
  ) {
    this.config = configureConsumer(options.config ?? {});
    const { group, topic, partitions } = options;
    const reset = parseOffsetReset(options.reset);
    const link = new BrokerLink(network, this.config['client.id'] ?? `consumer-${group}-1`);
    this.fetcher = new Fetcher(link, group, topic);
    this.#positions = new Positions(this.fetcher, reset, (event) => void this.#events.push(event));
    if (options.discoversPartitions) this.#positions.discoverEvery(this.config['metadata.max.age.ms']);
    this.#autoCommit = new AutoCommit(this.config, {
      positions: () => this.#positions.list(),
      committed: (partition) => this.fetcher.committed(partition),
      send: (partition, offset, now) => this.#asyncCommits.trySend(() => this.prepareCommit(partition, offset), now),
    });
    const listener = {
      revoke: (lost: boolean, now: Instant) => this.#revoke(lost, now),
      assign: (assigned: readonly number[], now: Instant) => this.#assign(assigned, now),
      onLost: (memberId: string, cause: string) => void this.#events.push({ kind: 'membership-lost', memberId, cause }),
    };
    this.#membership = partitions ? null : new Membership(link, { group, topic, config: this.config }, listener);
  }

  /** Looks up provisional positions for manually assigned partitions. A subscriber joins at its first poll. */
  start(now: Instant): void {
    this.#state = 'alive';
    this.#autoCommit.restartInterval(now);
    requireTopic(this.fetcher.link, this.options.topic);
    this.network.attach(this);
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
    this.#autoCommit.waitInPoll(this.network.now);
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

  /** Up to `max` records from the position on. The position stays where it is. */
  peek(partition: number, max: number): LogRecord[] {
    return this.#positions.peek(partition, max);
  }

  /** Returns the next record and moves the position past it; null at the end of the partition. */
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
   * @throws KafkaRefusal an error of `prepareCommit` or of the broker.
   */
  commit(partition: number, offset: number, now: Instant, metadata = ''): void {
    this.sendCommit(this.prepareCommit(partition, offset, metadata), now);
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
  sendCommit(commit: SentCommit, now: Instant): void {
    this.#asyncCommits.flush(now);
    this.#send(commit, 'sync', now, false);
  }

  /** Puts a commit in flight; follow up with `deliver` or `loseCommit`. Throws like `prepareCommit`. */
  commitAsync(partition: number, offset: number, metadata = ''): SentCommit {
    return this.#asyncCommits.add(this.prepareCommit(partition, offset, metadata));
  }

  /**
   * Delivers an asynchronous commit, after those that were sent before it.
   * @returns false if it is no longer in flight, because a later commit has delivered it.
   * @throws KafkaRefusal the error that the commit's callback would get.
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
    const inPoll = [this.#autoCommit.nextInstant(), this.#positions.nextInstant(this.network.now)];
    return earliest([...(this.#isActiveInPoll() ? inPoll : []), this.#membership?.nextInstant() ?? null]);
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
    this.network.detach(this);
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

  #send(commit: SentCommit, kind: 'sync' | 'async', now: Instant, inBackground: boolean): void {
    const error = sendOffsetCommit(this.fetcher.link, this.options, commit, now);
    if (error)
      throw new KafkaRefusal(error, `the broker answers ${error}`, this.handleCommitError(commit, kind, error));
    this.options.onCommit?.(inBackground);
  }
}
