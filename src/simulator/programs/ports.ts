// The interfaces through which programs reach the outside world. The engine implements them and injects the faults.

import type { Instant } from '../../common/base/time.ts';
import type { EventIdPaths } from '../../common/model/event-id.ts';
import type { ProgramAnswer } from '../../common/model/external-handler.ts';
import type { Outcome, StatementName } from '../../common/model/names.ts';
import type { OutboxRow } from '../../common/model/outbox-records.ts';
import type { Headers, NewRecord } from '../../common/model/record.ts';
import type { Response } from '../../common/model/response.ts';
import type { SqlFailure, SqlResult, SqlValue } from '../../common/model/sql.ts';
import type { Describer } from '../../servers/postgres/database.ts';
import type { RequestValue } from './request.ts';

export type { OutboxRow };

/** A PostgreSQL driver error. `code` is the server's SQLSTATE, or one of class 08 if the connection is lost. */
export class SqlError extends Error {
  readonly code: string;
  readonly constraint: string | null;
  override readonly name = 'SqlError';

  constructor(code: string, constraint: string | null, message: string) {
    super(message);
    this.code = code;
    this.constraint = constraint;
  }
}

/** A Kafka client error. `code` is Kafka's name for it. */
export class KafkaError extends Error {
  readonly code: string;
  /** The exception class of the Java client; null if that client throws none. */
  readonly exception: string | null | undefined;
  override readonly name = 'KafkaError';

  constructor(code: string, message: string, exception?: string | null) {
    super(message);
    this.code = code;
    this.exception = exception;
  }
}

/** An external system returned an error, whose code the scenario chooses, or did not reply. */
export class EffectError extends Error {
  readonly code: string;
  override readonly name = 'EffectError';

  constructor(code: string, message: string) {
    super(message);
    this.code = code;
  }
}

/** The text and the parameters that PostgreSQL gets in place of the traced ones. */
export interface TypedStatement {
  readonly text: string;
  readonly parameters: readonly SqlValue[];
  /** Makes an error refer to the traced statement. */
  restoreFailure(failure: SqlFailure): SqlFailure;
}

/** A process's connection to its database. Every method rejects with {@link SqlError}. */
export interface SqlClient {
  /** This is not an operation: it is not traced, and has no faults. Absent if recorded replies are replayed. */
  readonly describe?: Describer | undefined;
  /** Connects if necessary, then opens a transaction. */
  begin(): Promise<void>;
  /** `name` is one of `Program.statements`, or `sql`. */
  query(
    name: StatementName,
    statement: string,
    parameters: readonly SqlValue[],
    typed?: TypedStatement,
  ): Promise<SqlResult>;
  /** Succeeds only on the command tag COMMIT. An aborted transaction gets the tag ROLLBACK and rejects with 40000. */
  commit(): Promise<void>;
  rollback(): Promise<void>;
}

export interface ConsumedRecord {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly key: string | null;
  readonly value: string | null;
  readonly headers: Headers;
  /** The first offset that the partition still holds. Every fetch reply includes it. */
  readonly logStart: number;
  /** The consumer's position before the fetch. There are no readable records between that position and this record. */
  readonly gapStart?: number | undefined;
}

/** A process's Kafka consumer. Requests to the broker reject with {@link KafkaError}. */
export interface ConsumerClient {
  /** Where the topic's records store the event id, if configured. */
  readonly eventId?: EventIdPaths | undefined;
  /** Returns the next record of any assigned partition, or null if there is none. */
  fetch(): Promise<ConsumedRecord | null>;
  /** Commits `offset`, the next one to read, and waits for the broker's reply. */
  commitOffset(topic: string, partition: number, offset: number): Promise<void>;
  /** Makes the next fetch start at `offset`. @throws KafkaError if the partition is not assigned to this consumer. */
  seek(topic: string, partition: number, offset: number): void;
}

/** A record in the producer's buffer, not sent yet. */
export interface QueuedRecord {
  /** Sends the record and waits for the broker's ack. Rejects with {@link KafkaError}. */
  deliver(): Promise<void>;
}

/** A process's Kafka producer. */
export interface ProducerClient {
  /** The topic that the process writes to. */
  readonly topic: string;
  /** Where the topic's records must store the event id, if configured. */
  readonly eventId?: EventIdPaths | undefined;
  /** Sends a record and waits for the broker's ack. Rejects with {@link KafkaError}. */
  send(record: NewRecord): Promise<void>;
  /** Buffers a record and returns at once. The broker may never receive it. @throws KafkaError */
  enqueue(record: NewRecord): QueuedRecord;
}

/** A committed transaction, as logical decoding delivers it. */
export interface CommittedTransaction {
  /** The transaction's position in commit order. Confirming it also confirms all earlier transactions. */
  readonly position: number;
  /** The rows that the transaction inserted into the outbox, in insertion order. */
  readonly rows: readonly OutboxRow[];
}

/**
 * A replication slot and the connection that streams from it. The server stores the confirmed position, and a new
 * connection receives all later transactions again. Methods reject with {@link SqlError}.
 */
export interface ChangeStream {
  /** Returns whole transactions in commit order, up to `maxRows` rows in total. The first one may exceed the limit. */
  read(maxRows: number): Promise<readonly CommittedTransaction[]>;
  confirm(position: number): Promise<void>;
  /** Drops the connection. The next read starts after the confirmed position. */
  reconnect(): void;
}

/** Calls an external system, such as a payment provider. Rejects with {@link EffectError}. */
interface EffectClient {
  /** The system applies calls with the same name and `key` once. */
  perform(effect: string, event: string | null, key?: string | null): Promise<void>;
}

/** The fields of a client's request to a service. */
export type Request = Readonly<Record<string, RequestValue>>;

interface RequestQueue {
  /** Takes the next request, or returns null if there is none. */
  next(): Request | null;
}

export interface Clock {
  now(): Instant;
  /** Returns at once if the instant has passed. */
  sleepUntil(instant: Instant): Promise<void>;
}

/** The port for an external handler, which accesses the database through its own driver. */
export interface ExternalHandlerPort {
  handle(record: ConsumedRecord, eventId: EventIdPaths | undefined): Promise<ProgramAnswer>;
  /** Waits briefly for the program to end a transaction that was still open when it reported its outcome. */
  cleanUp(): Promise<void>;
}

/** What only inline code needs. */
interface InlineCodePort {
  /** Whether an invariant checks that a record's outcome precedes its offset commit. */
  readonly checksCommitOrder?: boolean;
  /** Reports the line that runs next; null for what the program does on its own. */
  atLine(line: number | null): void;
  /** Reports a `fail` line, or else the parameter that a command lacks. */
  reportFailure(missingName: string | null): void;
  /** The record's event id, or else its position. */
  identifyRecord(record: ConsumedRecord): string;
  /** Resolves to true if the process goes to sleep. The engine then holds back its next operation until it wakes. */
  wait(milliseconds: number | null): Promise<boolean>;
}

/** The dependencies of a unit of work. A program declares the ones that it needs in `Program.ports`. */
export interface Ports {
  readonly inline?: InlineCodePort;
  readonly sql: SqlClient;
  readonly consumer: ConsumerClient;
  readonly producer: ProducerClient;
  /** The producer for the dead-letter topic of the consumer's group, if the group has one. */
  readonly deadLetters?: ProducerClient | undefined;
  readonly effects: EffectClient;
  readonly changes: ChangeStream;
  readonly requests: RequestQueue;
  readonly clock: Clock;
  readonly externalHandler?: ExternalHandlerPort | undefined;
  /** Returns the producer for a topic. Null means the process's own topic. */
  producerTo(topic: string | null): ProducerClient;
  /** Sends a response. The process cannot tell whether the client receives it. */
  respond(response: Response): Promise<void>;
  /** Generates a UUID. */
  newId(): string;
  /** Reports the outcome of handling a record. */
  conclude(record: ConsumedRecord, outcome: Outcome, error?: unknown): void;
}

export type ConsumerPorts = Pick<Ports, 'sql' | 'consumer' | 'deadLetters' | 'conclude'>;
