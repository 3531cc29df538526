import type { Instant } from '../../../common/base/time.ts';
import type { TopicPartition } from '../client/topic-partition.ts';
import type { ConsumerConfig } from '../config/client-config.ts';
import type { Position } from './fetcher.ts';

type PositionToCommit = TopicPartition & Position;

/** The part of the consumer that auto-commit uses. */
export interface AutoCommitHost {
  /** All positions, whether or not the records below them were processed. */
  positions(): readonly PositionToCommit[];
  committed(partition: TopicPartition): number | null;
  /** Returns false if the commit fails. */
  send(position: PositionToCommit, now: Instant): boolean;
}

/**
 * Commits all positions inside poll, before a rebalance and on close, even if they have not moved (rule C11). A commit
 * that only renews the commit time gets no timer; `catchUp` applies it later.
 */
export class AutoCommit {
  readonly config: ConsumerConfig;
  readonly host: AutoCommitHost;
  #dueAt: Instant = 0;
  /** Suspends the timer until the next poll, since a retry would fail in the same way. */
  #hasLastCommitFailed = false;

  constructor(config: ConsumerConfig, host: AutoCommitHost) {
    this.config = config;
    this.host = host;
  }

  /** What closing the consumer would commit. The trace does not show which positions it has looked up. */
  get fingerprint(): readonly unknown[] {
    if (!this.config['enable.auto.commit']) return [];
    return this.host.positions().map(({ topic, partition, offset }) => [topic, partition, offset]);
  }

  /** Called on each commit and on assignment (`ConsumerCoordinator.onJoinComplete`). */
  restartInterval(now: Instant): void {
    this.#dueAt = now + this.config['auto.commit.interval.ms'];
  }

  /** Commits if the interval has elapsed, even if the last commit failed. */
  poll(now: Instant): void {
    this.#hasLastCommitFailed = false;
    if (now >= this.#dueAt) this.commit(now);
  }

  /** The consumer starts or resumes waiting in poll. An overdue commit happens now, not in the past. */
  waitInPoll(now: Instant): void {
    this.#dueAt = Math.max(this.#dueAt, now);
  }

  /**
   * Applies the last commit that fell due while the consumer waited in poll. The earlier ones can be skipped: a commit
   * that changes an offset gets its own tick (see `nextInstant`).
   */
  catchUp(now: Instant): void {
    if (now < this.#dueAt || this.#hasLastCommitFailed) return;
    const interval = Math.max(1, this.config['auto.commit.interval.ms']);
    const elapsedIntervals = Math.floor((now - this.#dueAt) / interval);
    const lastDueAt = this.#dueAt + elapsedIntervals * interval;
    this.commit(lastDueAt);
  }

  commit(now: Instant): void {
    if (!this.config['enable.auto.commit']) return;
    this.restartInterval(now);
    this.#hasLastCommitFailed = this.host.positions().some((position) => !this.host.send(position, now));
  }

  /** When the next commit is due; null if it would change no offset. */
  nextInstant(): Instant | null {
    if (!this.config['enable.auto.commit'] || this.#hasLastCommitFailed) return null;
    const hasChanges = this.host.positions().some((position) => this.host.committed(position) !== position.offset);
    return hasChanges ? this.#dueAt : null;
  }
}
