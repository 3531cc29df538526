import type { Instant } from '../base/time.js';
import type { ConsumerConfig } from './client-config.js';

/** The part of the consumer that auto-commit uses. */
export interface AutoCommitHost {
  /** All positions, whether or not the records below them were processed. */
  positions(): readonly { readonly partition: number; readonly offset: number }[];
  committed(partition: number): number | null;
  /** Returns false if the commit fails. */
  send(partition: number, offset: number, now: Instant): boolean;
}

/**
 * Commits all positions inside poll, before a rebalance and on close, even if they have not moved (rule C11). A commit
 * that only renews the commit time gets no timer; `catchUp` applies it later.
 */
export class AutoCommit {
  #next: Instant = 0;
  /** Suspends the timer until the next poll, since a retry would fail in the same way. */
  #refused = false;

  constructor(
    readonly config: ConsumerConfig,
    readonly host: AutoCommitHost,
  ) {}

  /** Called on each commit and on assignment (`ConsumerCoordinator.onJoinComplete`). */
  begin(now: Instant): void {
    this.#next = now + this.config['auto.commit.interval.ms'];
  }

  /** Commits if the interval has elapsed, even if the last commit failed. */
  poll(now: Instant): void {
    this.#refused = false;
    if (now >= this.#next) this.commit(now);
  }

  /** The consumer starts or resumes waiting in poll. An overdue commit happens now, not in the past. */
  wait(now: Instant): void {
    this.#next = Math.max(this.#next, now);
  }

  /**
   * Applies the last commit that fell due while the consumer waited in poll. The earlier ones can be skipped: a commit
   * that changes an offset gets its own tick (see `nextInstant`).
   */
  catchUp(now: Instant): void {
    if (now < this.#next || this.#refused) return;
    const interval = Math.max(1, this.config['auto.commit.interval.ms']);
    this.commit(this.#next + Math.floor((now - this.#next) / interval) * interval);
  }

  commit(now: Instant): void {
    if (!this.config['enable.auto.commit']) return;
    this.begin(now);
    this.#refused = this.host.positions().some(({ partition, offset }) => !this.host.send(partition, offset, now));
  }

  /** When the next commit is due; null if it would change no offset. */
  nextInstant(): Instant | null {
    if (!this.config['enable.auto.commit'] || this.#refused) return null;
    const news = this.host.positions().some(({ partition, offset }) => this.host.committed(partition) !== offset);
    return news ? this.#next : null;
  }
}
