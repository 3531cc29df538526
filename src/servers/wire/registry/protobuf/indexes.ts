// The message indexes after the schema id select a top-level message, then one nested in it, and so on.

import type { FileDescriptor, MessageDescriptor } from './descriptor.ts';
import { loadProtobuf } from './library.ts';

/**
 * How a client numbers nested messages. protoc adds an entry type for each map, at the position of its field. Confluent's
 * JavaScript client skips these, and the other clients count those that their own copy of the schema lists.
 */
export interface Numbering {
  readonly file: FileDescriptor;
  readonly skipsMapEntries: boolean;
}

export const scopeOf = (file: FileDescriptor): string => (file.package ? `.${file.package}` : '');

const isMapEntry = ({ options }: MessageDescriptor) => options?.mapEntry === true;

/** Returns the full name of the message, with a leading dot. */
export function selectMessage(indexes: readonly number[], { file, skipsMapEntries }: Numbering): string | null {
  let name = scopeOf(file);
  let candidates = file.messageType;
  for (const index of indexes) {
    const message = (skipsMapEntries ? candidates.filter((candidate) => !isMapEntry(candidate)) : candidates)[index];
    if (!message || isMapEntry(message)) return null;
    name = `${name}.${message.name}`;
    candidates = message.nestedType;
  }
  return name;
}

/** Returns the indexes of each message that a record can hold, by its full name. The file's first message is first. */
export function listMessageIndexes(file: FileDescriptor): Map<string, number[]> {
  const indexesByName = new Map<string, number[]>();
  const add = (scope: string, outerIndexes: readonly number[], messages: readonly MessageDescriptor[]) => {
    for (const [index, message] of messages.entries()) {
      if (isMapEntry(message)) continue;
      indexesByName.set(`${scope}.${message.name}`, [...outerIndexes, index]);
      add(`${scope}.${message.name}`, [...outerIndexes, index], message.nestedType);
    }
  };
  add(scopeOf(file), [], file.messageType);
  return indexesByName;
}

/** Returns null if the bytes do not start with indexes. A count of 0 stands for the first message. */
export function readIndexes(bytes: Buffer): { indexes: number[]; message: Buffer } | null {
  try {
    const reader = loadProtobuf().Reader.create(bytes);
    const count = reader.sint32();
    if (count < 0 || count > bytes.length) return null;
    const indexes = count === 0 ? [0] : Array.from({ length: count }, () => reader.sint32());
    return { indexes, message: bytes.subarray(reader.pos) };
  } catch {
    return null;
  }
}

export function writeIndexes(indexes: readonly number[]): Uint8Array {
  const writer = loadProtobuf().Writer.create();
  const isFirstMessage = indexes.length === 1 && indexes[0] === 0;
  for (const number of isFirstMessage ? [0] : [indexes.length, ...indexes]) writer.sint32(number);
  return writer.finish();
}
