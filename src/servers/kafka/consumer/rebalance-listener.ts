import type { Instant } from '../../../common/base/time.ts';
import type { TopicPartition } from '../client/topic-partition.ts';
import type { Assignment } from './assignment.ts';
import type { AutoCommit } from './auto-commit.ts';

/** Applies a rebalance to a consumer's partitions and offsets (`ConsumerCoordinator`). */
export class RebalanceListener {
  readonly partitions: Assignment;
  readonly autoCommit: AutoCommit;
  /** Null until the first rebalance is complete. */
  lastJoined: { readonly memberId: string; readonly generationId: number } | null = null;

  constructor(partitions: Assignment, autoCommit: AutoCommit) {
    this.partitions = partitions;
    this.autoCommit = autoCommit;
  }

  get owned(): TopicPartition[] {
    return this.partitions.all.map(({ topic, partition }) => ({ topic, partition }));
  }

  /** Auto-commits. Only a cooperative member that is still in the group keeps its partitions (rules C11, G6, G15). */
  beforeJoin(flags: { readonly lost: boolean; readonly cooperative: boolean }, now: Instant): void {
    this.autoCommit.commit(now);
    if (flags.lost || !flags.cooperative) this.partitions.revoke([], flags);
  }

  /** Returns whether any partitions were revoked. Auto-commit does not cover them (rule G17). */
  afterSync(
    assigned: readonly TopicPartition[],
    member: { readonly memberId: string; readonly generation: number; readonly cooperative: boolean },
    now: Instant,
  ): boolean {
    this.lastJoined = { memberId: member.memberId, generationId: member.generation };
    const hasRevoked = this.partitions.revoke(assigned, { lost: false, cooperative: member.cooperative });
    this.autoCommit.restartInterval(now);
    this.partitions.assign(assigned, member, now);
    return hasRevoked;
  }

  /** The client is out of the group. `cause` is a broker error or `max.poll.interval.ms`. */
  onLost(memberId: string, cause: string): void {
    this.partitions.emit({ kind: 'membership-lost', memberId, cause });
  }
}
