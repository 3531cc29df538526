// biome-ignore lint/suspicious/noTsIgnore: the error occurs only in a user's project
/** @ts-ignore A project without `@types/pg` gets an untyped pool. */
import type { Pool } from 'pg';

/** What a program gets at each start. A crash discards everything that the program created with it. */
export interface ProgramContext {
  /** A node-postgres pool for the process's database. Each client is a separate session. */
  readonly pool: Pool;
  /** For a library that creates its own node-postgres pool or client. It works only inside the program. */
  readonly connectionString: string;
  /** Sends a record to Kafka, and waits for the broker's ack. */
  send(record: OutgoingRecord): Promise<void>;
  /**
   * Calls an external system, such as a payment provider. `id` names the work that the call is for, usually the event
   * id. The system applies calls with the same `name` and `key` once.
   */
  effect(name: string, id: string | number, options?: { readonly key?: string | undefined }): Promise<void>;
  /** Registers a function that a graceful shutdown waits for. A crash does not call it. */
  onShutdown(hook: () => unknown): void;
}

export interface OutgoingRecord {
  /** Default: the `topic` of the process. */
  readonly topic?: string | undefined;
  readonly key?: string | null | undefined;
  /** A string or null is sent as it is, and any other value as JSON. */
  readonly value: unknown;
  readonly headers?: Readonly<Record<string, string | null>> | undefined;
  readonly partition?: number | undefined;
}

// biome-ignore lint/suspicious/noExplicitAny: like the result of JSON.parse
export interface IncomingRecord<Value = any> {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly key: string | null;
  /** The parsed JSON, or else the same as `text`. */
  readonly value: Value;
  readonly text: string | null;
  readonly headers: Readonly<Record<string, string | null>>;
  /** Commits the offset after this record, which also covers the earlier records of its partition. */
  commitOffset(): Promise<void>;
}

export interface EndpointResponse {
  readonly status: number;
  readonly body?: Readonly<Record<string, unknown>> | undefined;
}

type MaybePromise<Value> = Value | Promise<Value>;

/** Returns the function that handles each record, one at a time. If that function throws, the record is redelivered. */
// biome-ignore lint/suspicious/noExplicitAny: like the result of JSON.parse
export type Handler<Value = any> = (
  context: ProgramContext,
) => MaybePromise<(record: IncomingRecord<Value>) => unknown>;

/** Returns the function that handles each request, one at a time. If that function throws, the status is 500. */
// biome-ignore lint/suspicious/noExplicitAny: like the result of JSON.parse
export type Endpoint<Request = any> = (
  context: ProgramContext,
  // biome-ignore lint/suspicious/noConfusingVoidType: a function without `return` must be accepted
) => MaybePromise<(request: Request) => MaybePromise<EndpointResponse | void>>;

/** Either starts its own loop, or returns a function that polls once. That function is called again while it finds work. */
// biome-ignore lint/suspicious/noConfusingVoidType: a function without `return` must be accepted
export type Poller = (context: ProgramContext) => MaybePromise<(() => unknown) | void>;

/** The programs that replace the `code` of the processes with the same names. */
export type Programs = Readonly<Record<string, Handler | Endpoint | Poller>>;
