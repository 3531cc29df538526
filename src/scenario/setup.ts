import type { Instant } from '../base/time.js';
import type { ResetPolicy } from '../model/names.js';
import type { Headers } from '../model/record.js';
import type { RoleBinding, Row } from '../model/sql.js';
import type { LocalText } from '../model/text.js';
import type { KnobValues } from '../programs/knob.js';

/** Settings by Kafka's own names; durations in milliseconds. */
export type ConfigValues = Readonly<Record<string, string | number | boolean>>;

export interface DatabaseSpec {
  readonly name: string;
  readonly line: number;
  readonly schema: SchemaSource;
  /** Null for a database of its own; a replica has the schema and the rows of its primary. */
  readonly replica: ReplicaSpec | null;
  /** What its tables are to the checks; null leaves that to the schema. */
  readonly bindings: readonly RoleBinding[] | null;
  /** Rows that are there from the start. */
  readonly rows: readonly SeedRows[];
}

export interface ReplicaSpec {
  readonly of: string;
  /** How long after a commit it repeats it; null where the steps say when. */
  readonly lagMilliseconds: number | null;
}

/** A built-in schema, or statements of the scenario's own. `from` is the file's name as the scenario has it. */
export type SchemaSource =
  | { readonly kind: 'built-in'; readonly name: string }
  | { readonly kind: 'own'; readonly sql: string; readonly from: string | null };

export interface SeedRows {
  readonly line: number;
  readonly table: string;
  /** Null: the columns of the table in its own order. */
  readonly columns: readonly string[] | null;
  readonly row: Row;
}

/** A query that must return no row. It is asked of the committed state. */
export interface OwnInvariant {
  readonly name: string;
  readonly line: number;
  readonly database: string;
  readonly sql: string;
  readonly message: LocalText;
}

export interface TopicSpec {
  readonly name: string;
  readonly partitions: number;
  readonly config: ConfigValues;
}

export interface EventSpec {
  readonly name: string;
  readonly topic: string;
  readonly partition: number | null;
  readonly key: string | null;
  readonly value: string | null;
  readonly headers: Headers;
  /** CreateTime where the scenario names it; null for the instant of the step that sends it. */
  readonly timestamp: Instant | null;
}

export interface GroupSpec {
  readonly name: string;
  readonly topic: string;
  readonly reset: ResetPolicy;
  /** What the group has committed before the scenario starts. */
  readonly committed: readonly { readonly partition: number; readonly offset: number }[];
}

/** How somebody reads: with partitions of its own choice, or as a member of the group that is given its partitions. */
export interface ConsumerSpec {
  readonly group: string;
  /** Null: as a member of the group. */
  readonly partitions: readonly number[] | null;
  readonly config: ConfigValues;
}

/** Somebody who runs a program. What its program does not need is null. */
export interface ProcessSpec {
  readonly name: string;
  readonly program: string;
  /** What the scenario names, or what its knobs make. */
  readonly variant: string;
  readonly database: string | null;
  readonly reader: ConsumerSpec | null;
  /** The topic that it writes to. */
  readonly topic: string | null;
  readonly producer: ConfigValues;
  /** The knobs that the scenario sets; the others are as the variant or the program has them. */
  readonly knobs: KnobValues;
}

/** Somebody without a program, whose every operation the scenario writes out. */
export interface ActorSpec {
  readonly name: string;
  /** The sessions it may open, each with its database. The one called '' is used where a step names none. */
  readonly sessions: Readonly<Record<string, string>>;
  readonly reader: ConsumerSpec | null;
  readonly producer: ConfigValues;
  /** What it remembers from the start, and again after a restart. */
  readonly memory: Readonly<Record<string, string | null>>;
}
