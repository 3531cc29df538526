import type { Instant } from '../../common/base/time.ts';
import type { EventIdPaths } from '../../common/model/event-id.ts';
import type { InvariantName, ResetPolicy } from '../../common/model/names.ts';
import type { PublishOptions } from '../../common/model/outbox-records.ts';
import type { TableInfo } from '../../common/model/sql.ts';

/** The first event of a trace, and its parts. */

export interface DatabaseInfo {
  readonly name: string;
  /** Absent for a primary. */
  readonly replica?: ReplicaInfo;
  readonly tables: readonly TableInfo[];
}

/** A replica replays the commits of the primary named in `of`. */
export interface ReplicaInfo {
  readonly of: string;
  /** The replay delay in milliseconds; null if the steps control the replay. */
  readonly lag: number | null;
}

export interface TopicInfo {
  readonly name: string;
  readonly partitions: number;
  readonly eventId?: EventIdPaths;
  /** Set if `cleanup.policy` includes `compact`. */
  readonly compacted?: true;
  /** Present only if the topic declares its replicas, as is `minInSync`. */
  readonly replicas?: number;
  readonly minInSync?: number;
}

export interface GroupInfo {
  readonly name: string;
  /** The group's only topic, or the first of `topics`. */
  readonly topic: string;
  /** Present only if the group reads several topics. */
  readonly topics?: readonly string[];
  readonly reset: ResetPolicy;
  readonly deadLetter?: string;
}

export function topicsOf({ topic, topics }: Pick<GroupInfo, 'topic' | 'topics'>): readonly string[] {
  return topics ?? [topic];
}

export type PartitionsByTopic = Readonly<Record<string, readonly number[]>>;

/** A process, which runs a program, or an actor, which the steps script. */
export interface ParticipantInfo {
  readonly name: string;
  /** The program name. For an actor, this and `variant` are null. */
  readonly program: string | null;
  readonly variant: string | null;
  /** The consumer group; null if the participant does not consume. */
  readonly group: string | null;
  /** The database of the first session; null if the participant has no session. */
  readonly database: string | null;
  /** The manually assigned partitions; null for a group member, empty if the participant does not consume. */
  readonly partitions: readonly number[] | null;
  /** The manually assigned partitions of each topic, if the group reads several. `partitions` is for the first. */
  readonly byTopic?: PartitionsByTopic;
  /** Set for a consumer with `isolation.level: read_committed`. */
  readonly readsCommitted?: true;
  readonly transactionalId?: string;
  /** The opt-in invariants that the process's variant guarantees, such as the repository contract. */
  readonly claims: readonly InvariantName[];
  /** Present for a relay that can turn one outbox row into several records. */
  readonly publishes?: PublishOptions;
}

/**
 * Information that only a client can supply. Server events are in every trace.
 * - `operations`: each request and reply as the client saw it;
 * - `positions`: where a consumer starts or continues to read;
 * - `outcomes`: how a consumer has handled each record.
 */
export const OBSERVATIONS = ['operations', 'positions', 'outcomes'] as const;
export type Observation = (typeof OBSERVATIONS)[number];

export interface WorldBegan {
  readonly kind: 'world-began';
  readonly clock: Instant;
  readonly databases: readonly DatabaseInfo[];
  readonly topics: readonly TopicInfo[];
  readonly groups: readonly GroupInfo[];
  readonly processes: readonly ParticipantInfo[];
  /**
   * The observations that this trace lacks, so the absence of such events proves nothing. Absent for a scenario, which
   * records everything.
   */
  readonly unobserved?: readonly Observation[];
}
