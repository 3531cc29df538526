// Finds the message type of a record, as its serializer meant it.

import { decodeProblems, Undecodable } from '../undecodable.ts';
import { listMessageIndexes, type Numbering, readIndexes, selectMessage } from './indexes.ts';
import type { ProtobufSchema } from './schema.ts';
import { messageToJson } from './to-json.ts';

/** A tag starts with its field number, which is at least 1, above three bits. */
const lowestTag = 8;

/**
 * `body` follows the schema id. `writers` are the numberings of the clients that have sent the schema to the registry.
 */
export function protobufToJson(
  body: Buffer,
  schema: ProtobufSchema,
  {
    writers = [],
    otherSchemas = [],
  }: { writers?: readonly Numbering[]; otherSchemas?: readonly ProtobufSchema[] } = {},
): string | Undecodable {
  const convert = (bytes: Buffer, name: string) => messageToJson(bytes, name, [schema, ...otherSchemas]);
  const header = readIndexes(body);
  const numberings = writers.length > 0 ? writers : [{ file: schema.file, skipsMapEntries: false }];
  const names = new Set(numberings.flatMap((numbering) => (header && selectMessage(header.indexes, numbering)) ?? []));
  const [name] = names;
  if (names.size > 1) return new Undecodable(decodeProblems.ambiguous([...names]));
  if (header && name) return convert(header.message, name)?.json ?? new Undecodable(decodeProblems.notMessage(name));
  if ((body[0] ?? lowestTag) < lowestTag) return new Undecodable(decodeProblems.unknownIndexes);
  // `@kafkajs/confluent-schema-registry` writes no indexes. It uses the first message, unless an option names another.
  const [firstName = '', ...otherNames] = listMessageIndexes(schema.file).keys();
  const convertExactly = (candidate: string) => {
    const converted = convert(body, candidate);
    return converted && !converted.hasUnknownFields ? [{ name: candidate, json: converted.json }] : [];
  };
  const [first] = convertExactly(firstName);
  const matches = first ? [first] : otherNames.flatMap(convertExactly);
  if (matches.length > 1) return new Undecodable(decodeProblems.ambiguous(matches.map((match) => match.name)));
  return matches[0]?.json ?? new Undecodable(decodeProblems.noMessage);
}
