// The parts of the JSON trace about transactions, pauses, compaction and replicas, with their JSON Schema. A list that
// would be empty is absent.

import type { PartitionOffset } from '../../common/model/record.ts';
import { count, countOrNull, list, object, text } from './schema-parts.ts';

interface PartitionName {
  readonly topic: string;
  readonly partition: number;
}

interface KafkaLists {
  /**
   * The coordinator's state for each `transactional.id`. `cause` is set if the coordinator itself aborted the
   * transaction.
   */
  readonly transactions?: readonly {
    readonly transactionalId: string;
    readonly state: 'ready' | 'open' | 'committed' | 'aborted';
    readonly cause: 'timeout' | 'fenced' | null;
  }[];
  /** Transaction markers. They occupy offsets, but are not listed as records. */
  readonly markers?: readonly (PartitionOffset & {
    readonly transactionalId: string;
    readonly outcome: 'committed' | 'aborted';
  })[];
  /** Offsets that were sent to an open transaction. */
  readonly pendingOffsets?: readonly (PartitionOffset & { readonly group: string; readonly transactionalId: string })[];
  /** All partitions of a topic that a consumer has paused. */
  readonly paused?: readonly {
    readonly process: string;
    readonly topic: string;
    readonly partitions: readonly number[];
  }[];
}

export interface PartitionReplicasDocument extends PartitionName {
  /** Null while the partition is offline. */
  readonly leader: number | null;
  readonly leaderEpoch: number;
  readonly highWatermark: number;
  readonly replicas: readonly {
    readonly broker: number;
    readonly logEnd: number;
    readonly inSync: boolean;
    readonly state: 'running' | 'stalled' | 'stopped';
  }[];
}

export interface KafkaChangesDocument extends KafkaLists {
  /** The offsets that compaction has removed. */
  readonly compacted?: readonly (PartitionName & { readonly offsets: readonly number[] })[];
  /** `change` is `in-sync`, `election`, `unclean-election` or `offline`. */
  readonly partitionReplicas?: readonly (PartitionReplicasDocument & { readonly change: string })[];
}

export interface KafkaFinalDocument extends KafkaLists {
  /** The last stable offset of every partition. Present only if the run has a transactional producer. */
  readonly lastStableOffsets?: readonly PartitionOffset[];
  /** The replica state of topics that declare replicas. */
  readonly partitionReplicas?: readonly PartitionReplicasDocument[];
}

const partition = { topic: text, partition: count };
const partitionOffset = { ...partition, offset: count };
const replicas = {
  ...partition,
  leader: countOrNull,
  leaderEpoch: count,
  highWatermark: count,
  replicas: list(
    object({
      broker: count,
      logEnd: count,
      inSync: { type: 'boolean' },
      state: { enum: ['running', 'stalled', 'stopped'] },
    }),
  ),
};
const lists = {
  transactions: list(
    object({
      transactionalId: text,
      state: { enum: ['ready', 'open', 'committed', 'aborted'] },
      cause: { enum: ['timeout', 'fenced', null] },
    }),
  ),
  markers: list(object({ ...partitionOffset, transactionalId: text, outcome: { enum: ['committed', 'aborted'] } })),
  pendingOffsets: list(object({ ...partitionOffset, group: text, transactionalId: text })),
  paused: list(object({ process: text, topic: text, partitions: list(count) })),
};

export const kafkaChangesSchema = {
  ...lists,
  compacted: list(object({ ...partition, offsets: list(count) })),
  partitionReplicas: list(object({ ...replicas, change: text })),
};

export const kafkaFinalSchema = {
  ...lists,
  lastStableOffsets: list(object(partitionOffset)),
  partitionReplicas: list(object(replicas)),
};
