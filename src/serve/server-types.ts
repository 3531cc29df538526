/// <reference lib="esnext.disposable" preserve="true" />
// The public types of `inbox-sim/servers`. This file has no imports, so that no internal type can become public.

export interface WaitOptions {
  /**
   * In milliseconds. After this time, the wait rejects with an error named `TimeoutError` that says what happened
   * instead. Default: the server's `waitTimeout`.
   */
  readonly timeout?: number | undefined;
}

/** An injected fault. */
export interface Fault {
  /** How many requests it has affected so far. */
  readonly count: number;
  /** Waits until it has affected `times` requests (default: 1). Resolves immediately if it already has. */
  fired(options?: WaitOptions & { readonly times?: number | undefined }): Promise<void>;
  /** Releases the requests or replies that this `delay` or `late-reply` fault holds. Await `fired()` first. */
  release(): void;
  /** Stops affecting further requests, and releases anything that it holds. Safe to call at any time. */
  remove(): void;
}

type FaultEffect<ErrorKind = 'error'> = {
  /** How many matching requests get the fault. Default: 1. With `Infinity`, all of them until `remove()`. */
  readonly times?: number | undefined;
} & (
  | {
      /** The connection closes before (`lost-request`) or after (`lost-reply`) the server executes the request. */
      readonly fault: 'lost-request' | 'lost-reply';
    }
  | {
      /** With `error`, the request has no effect. `partition-error` fails only the partitions that the rule matches. */
      readonly fault: ErrorKind;
      /** A Kafka error such as `NOT_ENOUGH_REPLICAS`, or a SQLSTATE such as `40001`. */
      readonly code: string;
    }
  | {
      /** `delay` holds the request, and `late-reply` holds the reply. */
      readonly fault: 'delay' | 'late-reply';
      /** In milliseconds. Default: until `release()`. */
      readonly duration?: number | undefined;
    }
);

interface PartitionCondition {
  readonly topic?: string | undefined;
  readonly partition?: number | undefined;
}

interface OffsetCondition extends PartitionCondition {
  /** Matches a commit of a greater offset, or a fetch that returns a record with a greater offset. */
  readonly pastOffset?: number | undefined;
}

/** Applies to the next request that matches the operation and all the given conditions. */
export type KafkaFaultRule = { readonly clientId?: string | undefined } & (
  | (FaultEffect<'error' | 'partition-error'> & { readonly operation: 'produce' } & PartitionCondition)
  | (FaultEffect &
      (
        | ({ readonly operation: 'fetch' } & OffsetCondition)
        | ({
            readonly operation: 'commit-offset' | 'send-offsets';
            readonly group?: string | undefined;
          } & OffsetCondition)
        | { readonly operation: 'join' | 'leave'; readonly group?: string | undefined }
        | { readonly operation: 'init-transactions' | 'commit-transaction' | 'abort-transaction' }
      ))
);

/** Applies to the next commit that changed rows, including that of an autocommit statement. */
export type PostgresFaultRule = FaultEffect & {
  readonly operation: 'commit';
  /** A table that the transaction must have changed. Add the schema unless it is `public`. */
  readonly table?: string | undefined;
};

interface ServerOptions {
  /** The port on 127.0.0.1. Default: any free port. */
  readonly port?: number | undefined;
  /** The default timeout of every wait, in milliseconds. Default: 10,000. */
  readonly waitTimeout?: number | undefined;
}

export interface TopicOptions {
  /** Default: 1. */
  readonly partitions?: number | undefined;
  /** Topic settings, such as `{ 'cleanup.policy': 'compact' }`. */
  readonly config?: Readonly<Record<string, string | number | boolean>> | undefined;
}

export interface KafkaOptions extends ServerOptions {
  /** The topics to create, by name. */
  readonly topics?: Readonly<Record<string, TopicOptions>> | undefined;
  /** Broker settings. The defaults are Kafka's, except that `group.initial.rebalance.delay.ms` is 0. */
  readonly config?: Readonly<Record<string, string | number | boolean>> | undefined;
  /** The user name for SCRAM. Default: `inbox_sim`. */
  readonly username?: string | undefined;
  /** The password for SCRAM. Default: `inbox_sim`. */
  readonly password?: string | undefined;
}

export interface NewKafkaRecord {
  readonly key?: string | Uint8Array | null | undefined;
  /** Null for a tombstone. */
  readonly value: string | Uint8Array | null;
  readonly headers?: Readonly<Record<string, string | Uint8Array | null>> | undefined;
  /** Default: the key's murmur2 hash, as in the Java client and kafkajs; round-robin without a key. */
  readonly partition?: number | undefined;
}

export interface KafkaRecord {
  readonly partition: number;
  readonly offset: number;
  readonly key: string | null;
  readonly value: string | null;
  /** If a name is repeated, its last value. */
  readonly headers: Readonly<Record<string, string | null>>;
}

export interface ReadOptions {
  /** How to convert keys, values and header values to strings. Default: `utf8`. */
  readonly encoding?: 'utf8' | 'base64' | 'hex' | undefined;
}

export interface KafkaServer extends AsyncDisposable {
  /** The bootstrap servers, such as `['127.0.0.1:41234']`. */
  readonly brokers: string[];
  /** The user name for SCRAM. Authentication is optional, and PLAIN accepts any credentials. */
  readonly username: string;
  /** The password for SCRAM. */
  readonly password: string;
  /**
   * Returns the path of a PEM file with the certificate authority that a TLS client must trust. All servers of a
   * process have the same authority. `close()` removes the file.
   */
  caFile(): Promise<string>;
  /** Arms a fault, such as `'commit-offset: lost-reply'`. It takes effect immediately. */
  inject(rule: string | KafkaFaultRule): Fault;
  /**
   * Appends the records in one request, as one batch per partition, and returns their positions in the same order.
   * Records with neither a key nor a partition all go to one partition.
   */
  produce(
    topic: string,
    records: readonly NewKafkaRecord[],
  ): Promise<{ readonly partition: number; readonly offset: number }[]>;
  /** Appends a record, and creates a missing topic as a producer would. Faults never affect this call. */
  produce(topic: string, record: NewKafkaRecord): Promise<{ readonly partition: number; readonly offset: number }>;
  /** Returns what a `read_committed` consumer can read, ordered by partition and then by offset. */
  records(topic: string, options?: ReadOptions): KafkaRecord[];
  /** Returns the group's committed offsets, indexed by partition; null where it has none. */
  committedOffsets(group: string, topic: string): (number | null)[];
  /** Waits until `records(topic)` has at least `count` records, and returns them all. */
  waitForRecords(topic: string, count: number, options?: ReadOptions & WaitOptions): Promise<KafkaRecord[]>;
  /** Waits until the group has committed past every record in the topic, except those of aborted transactions. */
  waitUntilCaughtUp(group: string, topic: string, options?: WaitOptions): Promise<void>;
  /** Removes the group's members, or only those with `clientId`, as if their sessions had timed out. */
  expireMembers(group: string, options?: { readonly clientId?: string | undefined }): Promise<void>;
  /** Closes all connections, discards held requests and rejects pending waits. Safe to call again. */
  close(): Promise<void>;
}

export interface PostgresOptions extends ServerOptions {
  /**
   * `local` (the default) starts a temporary server. A URL creates the database on that server, where the user needs
   * CREATEDB.
   */
  readonly server?: string | undefined;
  /** The major version of the temporary server, such as 18. It must be installed. Default: the first that is found. */
  readonly version?: number | undefined;
  /**
   * The locale of the temporary server: an ICU locale such as `en-US`, or a system locale such as `en_US.UTF-8`.
   * Default: the collation `C`, which sorts by code point.
   */
  readonly locale?: string | undefined;
  /**
   * Maps every database and role name to the default ones, and skips or rewrites the statements that manage them.
   * Default: false on a temporary server. On your own server, names are always mapped.
   */
  readonly mapNames?: boolean | undefined;
}

/** A statement that the proxy skipped or rewrote. */
export interface SqlRewrite {
  /**
   * - `server`: skipped, because it changes a role, a database or the server;
   * - `owner`: the owner was ignored;
   * - `database`: redirected to the test database;
   * - `alias`: a name from a login was mapped to the default database or user;
   * - `if-possible`: errors about a missing or existing role were ignored;
   * - `superuser`: run as a superuser.
   */
  readonly kind: 'server' | 'owner' | 'database' | 'if-possible' | 'superuser' | 'alias';
  /** The start of the statement, without its string literals. */
  readonly statement: string;
}

export interface PostgresServer extends AsyncDisposable {
  /** The connection string of the new database, through the proxy. */
  readonly url: string;
  /**
   * Returns the path of a PEM file with the certificate authority that a TLS client must trust. All servers of a
   * process have the same authority. `close()` removes the file.
   */
  caFile(): Promise<string>;
  /** Arms a fault, such as `'commit to payments: lost-reply'`. It takes effect immediately. */
  inject(rule: string | PostgresFaultRule): Fault;
  /** Returns the distinct statements that were skipped or rewritten so far. */
  rewrites(): SqlRewrite[];
  /** Closes all connections, rejects pending waits and removes the database. Safe to call again. */
  close(): Promise<void>;
}
