import type { PartitionOffset } from '../../common/model/record.ts';
import type { SqlValue } from '../../common/model/sql.ts';

/** An expected value and its line in the scenario. */
export interface ExpectedValue<T> {
  readonly line: number;
  readonly value: T;
}

/** All values in column order, or some values by column name. */
export type ExpectedRow = readonly SqlValue[] | Readonly<Record<string, SqlValue>>;

/** Only the fields that are present are compared. */
export interface ExpectedRecord {
  readonly event?: string | null;
  readonly topic?: string;
  readonly partition?: string;
  readonly offset?: string;
  readonly key?: string | null;
  readonly value?: string | null;
  readonly timestamp?: string;
  /** `commit` or `abort`; null for a record. */
  readonly marker?: string | null;
  readonly transaction?: string;
}

/** A group's committed offset or lag in one partition. Null means none, written as `-`. */
export interface ExpectedPartitionValue {
  readonly line: number;
  readonly group: string;
  readonly topic: string;
  readonly partition: number;
  readonly value: number | null;
}

export interface ExpectedOffset extends PartitionOffset {
  readonly line: number;
}

/** Expected partitions. `topic` is present only if the group reads several topics. */
export type ExpectedPartitions = readonly { readonly topic?: string; readonly partition: number }[];

/** The expected state of transactions, pauses and replicas. */
export interface KafkaExpectation {
  readonly lastStableOffset: readonly ExpectedOffset[];
  readonly highWatermark: readonly ExpectedOffset[];
  readonly paused: readonly {
    readonly line: number;
    readonly consumer: string;
    readonly partitions: ExpectedPartitions;
  }[];
  /** Only the fields that are present are compared. */
  readonly replicas: readonly {
    readonly line: number;
    readonly topic: string;
    readonly partition: number;
    readonly leader?: string;
    readonly inSync?: readonly number[];
    readonly logEnds: readonly { readonly broker: number; readonly end: number }[];
  }[];
  readonly transactions: readonly { readonly line: number; readonly id: string; readonly state: string }[];
}

/** The expected state at one point of a run. Each list of rows, records, effects or violations must match exactly. */
export interface StateExpectation extends KafkaExpectation {
  readonly tables: readonly {
    readonly line: number;
    readonly database: string;
    readonly table: string;
    readonly rows: readonly ExpectedRow[];
  }[];
  readonly offsets: readonly ExpectedPartitionValue[];
  readonly lag: readonly ExpectedPartitionValue[];
  readonly log: readonly {
    readonly line: number;
    readonly topic: string;
    readonly partition: number;
    readonly records: readonly ExpectedRecord[];
  }[];
  /** All members of a group, each with all its partitions. */
  readonly assignment: readonly {
    readonly line: number;
    readonly group: string;
    readonly members: Readonly<Record<string, ExpectedPartitions>>;
  }[];
  /** The WAL positions of replicas and their primaries. */
  readonly lsn: readonly { readonly line: number; readonly database: string; readonly lsn: string }[];
  /** The calls to external systems, in order. */
  readonly ledger: ExpectedValue<readonly { readonly effect: string; readonly event: string | null }[]> | null;
  readonly violates: ExpectedViolations | null;
}

export interface ExpectedResponse {
  /** A code such as `201`, a class such as `2xx`, or `none`. */
  readonly status: string;
  /** Only these fields are compared. */
  readonly body: Readonly<Record<string, SqlValue>>;
}

/** The `expect` of a step. A null field is not compared. */
export interface StepExpectation {
  readonly outcome: ExpectedValue<string> | null;
  readonly response: ExpectedValue<ExpectedResponse> | null;
  readonly rows: ExpectedValue<readonly ExpectedRow[]> | null;
  readonly count: ExpectedValue<number> | null;
  readonly tag: ExpectedValue<string> | null;
  /** SQLSTATEs or Kafka error names: one for all operations of the step, or one per operation (`-` for no error). */
  readonly error: ExpectedValue<readonly string[]> | null;
  readonly constraint: ExpectedValue<string> | null;
  /** The sessions that block the statement. Empty means any session; `['false']` means not blocked. */
  readonly blocked: ExpectedValue<readonly string[]> | null;
  /** The sessions that this step unblocks, each with the row count of its statement if given. */
  readonly resumed: ExpectedValue<readonly { readonly session: string; readonly rows: number | null }[]> | null;
  readonly records: ExpectedValue<readonly ExpectedRecord[]> | null;
  readonly client: ExpectedValue<string> | null;
  readonly server: ExpectedValue<string> | null;
  readonly state: StateExpectation;
}

/** The invariants that a run is expected to violate. */
export interface ExpectedViolations {
  readonly line: number;
  /** The expected violations for any variant that `byVariant` does not list. */
  readonly byDefault: readonly string[];
  readonly byVariant: Readonly<Record<string, readonly string[]>>;
}

export function expectedViolationsFor(
  violations: ExpectedViolations | null,
  variant: string | undefined,
): readonly string[] {
  if (!violations) return [];
  const { byVariant, byDefault } = violations;
  if (variant === undefined || !Object.hasOwn(byVariant, variant)) return byDefault;
  return byVariant[variant] ?? byDefault;
}

export const emptyStateExpectation: StateExpectation = {
  tables: [],
  offsets: [],
  lag: [],
  log: [],
  assignment: [],
  lastStableOffset: [],
  highWatermark: [],
  paused: [],
  replicas: [],
  transactions: [],
  lsn: [],
  ledger: null,
  violates: null,
};
