// The consumer payloads in the opaque fields of JoinGroup and SyncGroup (`ConsumerProtocolSubscription` and
// `ConsumerProtocolAssignment`). Every version starts with the fields of version 0, so the decoders accept all
// versions.

import type { TopicPartition } from '../client/topic-partition.ts';
import { bytesToText, textToBytes } from './record-text.ts';

export const consumerProtocolType = 'consumer';

const int16Bytes = 2;
const int32Bytes = 4;

/** Partitions by topic. */
export type Assignment = ReadonlyMap<string, readonly number[]>;

export function toAssignment(partitions: Iterable<TopicPartition>): Assignment {
  const byTopic = Map.groupBy(partitions, ({ topic }) => topic);
  const toNumbers = (list: readonly TopicPartition[]) => list.map(({ partition }) => partition);
  return new Map([...byTopic].map(([topic, list]) => [topic, toNumbers(list).sort((one, other) => one - other)]));
}

export function listPartitions(assignment: Assignment): TopicPartition[] {
  return [...assignment].flatMap(([topic, numbers]) => numbers.map((partition) => ({ topic, partition })));
}

/** Encodes a version 2 subscription. Simulated members list their owned partitions in the user data. */
export function encodeSubscription(topics: readonly string[], userData: Uint8Array, generationId: number): Uint8Array {
  const version = int16(2);
  const ownedPartitions = int32(0);
  const userDataField = [...int32(userData.length), ...userData];
  return Uint8Array.from([
    ...version,
    ...array(topics, string),
    ...userDataField,
    ...ownedPartitions,
    ...int32(generationId),
  ]);
}

/** Encodes a version 0 assignment without user data. */
export function encodeAssignment(assignment: Assignment): Uint8Array {
  const topics = array([...assignment], ([topic, partitions]) => [...string(topic), ...array(partitions, int32)]);
  const version = int16(0);
  const nullUserData = int32(-1);
  return Uint8Array.from([...version, ...topics, ...nullUserData]);
}

/** Decodes a subscription's topics. Returns null if the bytes are not a subscription. */
export function decodeSubscribedTopics(bytes: Uint8Array): string[] | null {
  return decode(bytes, (reader) => reader.array(() => reader.string()));
}

/** Decodes the output of `encodeSubscription`. */
export function decodeSubscription(bytes: Uint8Array) {
  return decode(bytes, (reader) => {
    const topics = reader.array(() => reader.string());
    const userData = reader.take(reader.integer(int32Bytes));
    reader.take(int32Bytes); // The empty list of owned partitions.
    const generationId = reader.integer(int32Bytes) | 0; // `| 0` restores the sign.
    return { topics, userData, generationId };
  });
}

/** Decodes a member's assignment. The result is empty if the bytes are not an assignment. */
export function decodeAssignment(bytes: Uint8Array): Assignment {
  const readTopicEntry = (reader: Reader) => {
    const topic = reader.string();
    const partitions = reader.array(() => reader.integer(int32Bytes));
    return [topic, partitions] as const;
  };
  return new Map(decode(bytes, (reader) => reader.array(() => readTopicEntry(reader))));
}

function int16(value: number): number[] {
  return [(value >> 8) & 0xff, value & 0xff];
}

function int32(value: number): number[] {
  return [...int16(value >> 16), ...int16(value)];
}

function string(text: string): number[] {
  const bytes = textToBytes(text);
  return [...int16(bytes.length), ...bytes];
}

function array<Item>(items: readonly Item[], encode: (item: Item) => number[]): number[] {
  return [...int32(items.length), ...items.flatMap(encode)];
}

function decode<Value>(bytes: Uint8Array, read: (reader: Reader) => Value): Value | null {
  if (bytes.length === 0) return null;
  try {
    return read(new Reader(bytes));
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
}

/** Throws a RangeError at the end of the bytes. */
class Reader {
  readonly bytes: Uint8Array;
  /** Starts after the version. */
  #offset = int16Bytes;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  /** Unsigned, so that a negative length runs past the end. */
  integer(size: number): number {
    return this.take(size).reduce((value, byte) => value * 256 + byte, 0);
  }

  string(): string {
    return bytesToText(this.take(this.integer(int16Bytes)));
  }

  array<Item>(read: () => Item): Item[] {
    const items: Item[] = [];
    for (let remaining = this.integer(int32Bytes); remaining > 0; remaining--) items.push(read());
    return items;
  }

  take(size: number): Uint8Array {
    this.#offset += size;
    if (this.#offset > this.bytes.length) throw new RangeError('the message ends too early');
    return this.bytes.subarray(this.#offset - size, this.#offset);
  }
}
