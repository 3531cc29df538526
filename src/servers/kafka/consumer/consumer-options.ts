import type { ResetPolicy } from '../../../common/model/names.ts';
import type { TopicPartition } from '../client/topic-partition.ts';
import type { ConsumerOverrides } from '../config/client-config.ts';

export interface ConsumerOptions {
  readonly group: string;
  readonly topics: readonly string[];
  /** Manually assigned partitions (`assign`), in each topic that has them; null subscribes as a group member. */
  readonly partitions: readonly number[] | null;
  /** Makes a consumer with `partitions` act as the only member of its group; see `ImpliedMembership`. */
  readonly impliesMembership?: boolean | undefined;
  readonly discoversPartitions?: boolean | undefined;
  /** `auto.offset.reset`. */
  readonly reset: ResetPolicy;
  readonly config?: ConsumerOverrides;
  /** Called when the broker accepts a commit. `inBackground` means that the application is not waiting for it. */
  readonly onCommit?: (inBackground: boolean) => void;
  /** Returns an offset that auto-commit must not pass. The real client has no such limit. */
  readonly findUnfinished?: (partition: TopicPartition) => number | undefined;
}
