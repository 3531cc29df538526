import type { Instant } from '../base/time.ts';

/** An ordered list; a name may occur more than once (Kafka, `common/header/Headers`). */
export type Headers = readonly (readonly [name: string, value: string | null])[];

/** A record to send. Kafka's keys and values are bytes; here they are UTF-8 text, or null. */
export interface NewRecord {
  readonly topic: string;
  /** An explicit partition; null leaves the choice to the partitioner. */
  readonly partition: number | null;
  readonly key: string | null;
  readonly value: string | null;
  readonly headers: Headers;
}

/** A stored record, identified by topic, partition and offset. */
export interface LogRecord {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly key: string | null;
  readonly value: string | null;
  readonly headers: Headers;
  /** CreateTime, on the virtual clock. */
  readonly timestamp: Instant;
}

export interface PartitionOffset {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

/** Formats a record's position, for example `tickets.status.v1-1@0`. */
export function recordName(record: PartitionOffset): string {
  return `${record.topic}-${record.partition}@${record.offset}`;
}

/** Whether UTF-8 can encode the string. JSON allows lone surrogates, which a database cannot store. */
export function isWellFormedText(value: string): boolean {
  return !/\p{Surrogate}/u.test(value);
}

/** A map key for the state that `owner`, a group or a process, has for a partition. */
export function partitionKey(owner: string, topic: string, partition: number): string {
  return JSON.stringify([owner, topic, partition]);
}
