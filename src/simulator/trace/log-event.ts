/** Trace events about log compaction and partition replicas. */

/** The cleaner removed the records and transaction markers at these offsets. */
export interface LogCompacted {
  readonly kind: 'log-compacted';
  readonly topic: string;
  readonly partition: number;
  readonly offsets: readonly number[];
  /** Why each of `offsets` was removed. `superseded` means that its key has a later record. */
  readonly causes: readonly ('superseded' | 'tombstone' | 'aborted' | 'marker')[];
}

export interface PartitionReplica {
  readonly broker: number;
  readonly logEnd: number;
  readonly inSync: boolean;
  /** A `stalled` broker runs, but does not fetch from leaders. */
  readonly state: 'running' | 'stalled' | 'stopped';
}

/** The whole state of a partition's replicas. Only topics that declare `replicas` have such events. */
export interface ReplicasChanged {
  readonly kind: 'replicas-changed';
  readonly topic: string;
  readonly partition: number;
  /** The leader's broker id; null while the partition is offline. */
  readonly leader: number | null;
  readonly leaderEpoch: number;
  readonly highWatermark: number;
  readonly replicas: readonly PartitionReplica[];
  /** The main change. After `progress`, the leader and the in-sync replicas are the same as before. */
  readonly change: 'progress' | 'in-sync' | 'election' | 'unclean-election' | 'offline';
}

export function inSyncBrokers({ replicas }: Pick<ReplicasChanged, 'replicas'>): number[] {
  return replicas.filter(({ inSync }) => inSync).map(({ broker }) => broker);
}
