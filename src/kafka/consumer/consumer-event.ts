/** The source of a new position: the committed offset, the reset policy or a seek. */
export type PositionCause = 'committed' | 'reset' | 'seek';

/** A change inside a consumer. The engine turns these into trace events. */
export type ConsumerEvent =
  /** `partitions` is the whole assignment, old partitions included. */
  | { readonly kind: 'partitions-discovered'; readonly partitions: readonly number[] }
  | {
      readonly kind: 'position-moved';
      readonly partition: number;
      readonly offset: number;
      readonly cause: PositionCause;
    }
  | {
      readonly kind: 'partitions-assigned';
      readonly partitions: readonly number[];
      readonly memberId: string;
      readonly generation: number;
    }
  /** `lost` means that the consumer was already out of the group (`onPartitionsLost`, not `onPartitionsRevoked`). */
  | { readonly kind: 'partitions-revoked'; readonly partitions: readonly number[]; readonly lost: boolean }
  /** An auto-commit or a `commitAsync` failed in the background. */
  | { readonly kind: 'commit-failed'; readonly code: string; readonly exception: string }
  /** The client found that it is out of its group, or left because the application polled too late (rule G5). */
  | { readonly kind: 'membership-lost'; readonly memberId: string; readonly cause: string };
