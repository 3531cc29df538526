import type { Instant } from '../../../common/base/time.ts';

export interface CommittedOffset {
  readonly topic: string;
  readonly partition: number;
  /** The next offset that the group will read (rule C1). */
  readonly offset: number;
  /** The leader epoch of the last record read, or -1 (rule L12). */
  readonly leaderEpoch: number;
  readonly metadata: string;
  readonly committedAt: Instant;
}
