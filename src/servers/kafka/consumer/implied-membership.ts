import type { Instant } from '../../../common/base/time.ts';
import type { ConsumerConfig } from '../config/client-config.ts';
import { checkCanCommit } from './membership-state.ts';
import type { RebalanceListener } from './rebalance-listener.ts';

/**
 * The only member of a group, without the group protocol. It has every partition and joins in no time, but loses its
 * membership if it polls too late (rule G5).
 */
export class ImpliedMembership {
  readonly group: string;
  readonly config: ConsumerConfig;
  readonly listener: RebalanceListener;
  /** When a poll last gave the application records; null while the client waits in poll. */
  #leftPollAt: Instant | null = null;
  #isEvicted = false;

  constructor(group: string, config: ConsumerConfig, listener: RebalanceListener) {
    this.group = group;
    this.config = config;
    this.listener = listener;
  }

  get isEvicted(): boolean {
    return this.#isEvicted;
  }

  /** @throws KafkaRejection CommitFailedException */
  checkCanCommit(): void {
    if (this.#isEvicted) checkCanCommit('unjoined', this.group);
  }

  /** Rejoins if needed, and so continues at the committed offsets. */
  poll(now: Instant): void {
    this.#leftPollAt = null;
    if (!this.#isEvicted) return;
    this.#isEvicted = false;
    const { listener } = this;
    const partitions = listener.owned;
    listener.beforeJoin({ lost: true, cooperative: false }, now);
    listener.partitions.assign(partitions, { memberId: '', generation: -1, cooperative: false }, now);
  }

  leavePoll(now: Instant): void {
    this.#leftPollAt = now;
  }

  waitInPoll(): void {
    this.#leftPollAt = null;
  }

  nextInstant(): Instant | null {
    return this.#leftPollAt === null ? null : this.#leftPollAt + this.config['max.poll.interval.ms'];
  }

  tick(now: Instant): void {
    const deadline = this.nextInstant();
    if (deadline === null || now < deadline) return;
    this.#leftPollAt = null;
    this.#isEvicted = true;
    this.listener.onLost('', 'max.poll.interval.ms');
  }
}
