/**
 * The source of a new position: the committed offset, the reset policy or a seek. `skipped` advances past transaction
 * markers and aborted records, and `truncated` rewinds to where a new leader's log diverges (rules L7, L12).
 */
export type PositionCause = 'committed' | 'reset' | 'seek' | 'skipped' | 'truncated';

/** A change in the partitions of one topic. */
type TopicChange =
  /** `partitions` is the whole assignment, old partitions included. */
  | { readonly kind: 'partitions-discovered'; readonly partitions: readonly number[] }
  | {
      readonly kind: 'position-moved';
      readonly partition: number;
      readonly offset: number;
      readonly cause: PositionCause;
    }
  /** `partitions` is the full new assignment. An eager member revoked everything first, so all of them are `added`. */
  | {
      readonly kind: 'partitions-assigned';
      readonly partitions: readonly number[];
      readonly added: readonly number[];
      readonly cooperative: boolean;
      readonly memberId: string;
      readonly generation: number;
    }
  /** `lost` means that the consumer was already out of the group (`onPartitionsLost`, not `onPartitionsRevoked`). */
  | {
      readonly kind: 'partitions-revoked';
      readonly partitions: readonly number[];
      readonly kept: readonly number[];
      readonly cooperative: boolean;
      readonly lost: boolean;
    }
  /** `partitions` lists all currently paused partitions. */
  | {
      readonly kind: 'pause-changed';
      readonly partitions: readonly number[];
      readonly cause: 'pause' | 'resume' | 'rebalance';
    }
  /** An auto-commit or a `commitAsync` failed in the background. */
  | { readonly kind: 'commit-failed'; readonly code: string; readonly exception: string };

/** A change inside a consumer. The engine turns these into trace events. */
export type ConsumerEvent =
  | (TopicChange & { readonly topic: string })
  /** The client found that it is out of its group, or left because the application polled too late (rule G5). */
  | { readonly kind: 'membership-lost'; readonly memberId: string; readonly cause: string };
