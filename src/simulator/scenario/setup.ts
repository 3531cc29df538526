import type { Instant } from '../../common/base/time.ts';
import type { EventIdPaths } from '../../common/model/event-id.ts';
import type { ExternalHandler } from '../../common/model/external-handler.ts';
import type { ResetPolicy } from '../../common/model/names.ts';
import type { ProgramModule } from '../../common/model/program-module.ts';
import type { Headers, NewRecord } from '../../common/model/record.ts';
import type { RoleBinding, Row } from '../../common/model/sql.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { CheckTime } from '../invariants/custom-invariant.ts';
import type { OptionValues } from '../programs/option.ts';

/** Settings under their Kafka names. Durations are in the setting's unit, usually milliseconds. */
export type ConfigValues = Readonly<Record<string, string | number | boolean>>;

export interface DatabaseSpec {
  readonly name: string;
  readonly line: number;
  readonly schema: SchemaSource;
  /** The replication settings; null for a primary. A replica has its primary's schema and rows. */
  readonly replica: ReplicaSpec | null;
  /** The table roles, for invariants. Null uses the roles that the schema implies. */
  readonly bindings: readonly RoleBinding[] | null;
  readonly rows: readonly SeedRow[];
}

export interface ReplicaSpec {
  readonly of: string;
  /** The delay before the replica replays a commit; null if only `replay` steps advance it. */
  readonly lagMilliseconds: number | null;
}

/** A built-in schema or the author's SQL. `from` has the paths as written; null for inline SQL. */
export type SchemaSource =
  | { readonly kind: 'built-in'; readonly name: string }
  | {
      readonly kind: 'custom';
      readonly sql: string;
      readonly from: string | null;
      readonly files: readonly SchemaFile[];
    };

/** A schema file: its path relative to the scenario, and its range in the combined schema SQL. */
export interface SchemaFile {
  readonly name: string;
  readonly start: number;
  readonly end: number;
}

export interface SeedRow {
  readonly line: number;
  readonly table: string;
  /** Null means all columns in table order. */
  readonly columns: readonly string[] | null;
  readonly row: Row;
}

/** An invariant that the scenario defines: a query on the committed state that must return no rows. */
export interface CustomInvariantSpec {
  /** Set if the query names a database, as in `shop.orders`. */
  readonly scope?: 'all-databases';
  readonly name: string;
  readonly line: number;
  readonly database: string;
  readonly sql: string;
  readonly message: LocalText;
  readonly when?: CheckTime;
}

export interface TopicSpec {
  readonly name: string;
  readonly partitions: number;
  /** The replication factor. Replication rules apply only to topics that set it. */
  readonly replicas?: number;
  /** Set if the topic's contents, not the producers' partitioners, decide where a record goes. */
  readonly spread?: true;
  readonly config: ConfigValues;
  /** Where records store the event id; absent for the default, a string in `value.event_id`. */
  readonly eventId?: EventIdPaths;
  /** The records before the first step, oldest first. */
  readonly records?: readonly InitialRecord[];
}

export function isCompacted({ config }: Pick<TopicSpec, 'config'>): boolean {
  return String(config['cleanup.policy']).includes('compact');
}

export interface InitialRecord extends NewRecord {
  /** The name of the scenario's event; null for an inline record. */
  readonly event: string | null;
  readonly count: number;
  /** The record's CreateTime; null for the start of the scenario. */
  readonly timestamp: Instant | null;
}

export interface EventSpec {
  readonly name: string;
  readonly topic: string;
  readonly partition: number | null;
  readonly key: string | null;
  readonly value: string | null;
  readonly headers: Headers;
  /** The record's CreateTime; null for the time of the step that sends it. */
  readonly timestamp: Instant | null;
}

export interface GroupSpec {
  readonly name: string;
  /** The group's only topic, or the first of `topics`. */
  readonly topic: string;
  /** Present only if the group reads several topics. */
  readonly topics?: readonly string[];
  readonly reset: ResetPolicy;
  /** The dead-letter topic for records that the group rejects. */
  readonly deadLetter?: string;
  /** The committed offsets at the start of the scenario. They name their topic only if the group has several. */
  readonly committed: readonly { readonly topic?: string; readonly partition: number; readonly offset: number }[];
}

export interface ConsumerSpec {
  readonly group: string;
  /**
   * The manually assigned partitions, in each topic that has them; null if the consumer subscribes and the group
   * assigns them.
   */
  readonly partitions: readonly number[] | null;
  /** Whether the scenario lists `partitions`. */
  readonly listsPartitions?: boolean;
  /**
   * Whether the scenario does not say how it gets its partitions. An actor then assigns itself all of them, and a process
   * is a member of its group; see `consumer-defaults.ts`.
   */
  readonly isImplicit?: boolean;
  /** Set if the consumer also assigns itself partitions that are added to the topic later. */
  readonly discoversPartitions?: true;
  /** Set if the offsets of its group do not expire while it runs, even if it is not a member. */
  readonly keepsOffsets?: true;
  readonly config: ConfigValues;
  /** Present for a process, in a run. */
  readonly defaults?: ConsumerDefaults;
}

/** How a process's consumer behaves where `config` has no setting. */
export interface ConsumerDefaults {
  readonly autoCommit: boolean;
  readonly batchSize: number;
  /** Whether it commits by itself, and nothing in the scenario looks at its group. A report then leaves out its batches. */
  readonly isLone: boolean;
  /** Whether it is the only member of its group, and has `partitions` without asking the broker for them. */
  readonly impliesMembership: boolean;
}

/** A participant that runs a program. Fields that the program does not need are null. */
export interface ProcessSpec {
  readonly name: string;
  /** The key under `processes`, if it has `instances`: `worker` for `worker-1`. */
  readonly instanceOf?: string;
  /** Set if it does not run before a step starts it. */
  readonly isAbsent?: true;
  readonly program: string;
  /** The variant named in the scenario or implied by the options. */
  readonly variant: string;
  readonly database: string | null;
  readonly consumer: ConsumerSpec | null;
  /** The topic that the process writes to. */
  readonly topic: string | null;
  /** The topics that its code sends to. */
  readonly sendsTo: readonly string[];
  /** For each line of its code, the line in the scenario. */
  readonly codeLines: readonly number[];
  /** The SQLSTATEs of invalid SQL that it runs on purpose. */
  readonly expectedErrors: readonly string[];
  readonly producer: ConfigValues;
  /** Only the options that the scenario sets. The variant or the program supplies the rest. */
  readonly programOptions: OptionValues;
  /** Replaces the handler of `program`. Only `withExternalHandlers` sets it, never a file. */
  readonly externalHandler?: ExternalHandler;
  /** Replaces the `code`. The caller of inbox-sim supplies it, never a file. */
  readonly module?: ProgramModule;
}

/** A participant without a program: the steps script each of its operations. */
export interface ActorSpec {
  readonly name: string;
  /** The actor's name before it was renamed. */
  readonly formerly?: string;
  /** Inline code that describes its steps. It is shown, and never run. */
  readonly listing?: string;
  /** Maps session names to databases. The default session has the name ''. */
  readonly sessions: Readonly<Record<string, string>>;
  readonly consumer: ConsumerSpec | null;
  readonly producer: ConfigValues;
  /** The actor's variables at the start and after each restart. */
  readonly memory: Readonly<Record<string, string | null>>;
}
