// A schema as the user gives it: the file that has it, and the files that it refers to.

import { isJsonObject, parseJson } from '../../../common/model/json.ts';
import { datumFromJson, Mismatch } from './avro/from-json.ts';
import { parseAvroSchema } from './avro/schema.ts';
import type { AvroType } from './avro/types.ts';
import { protobufToJson } from './protobuf/decode.ts';
import { protobufFromJson } from './protobuf/from-json.ts';
import { ProtobufSchema } from './protobuf/schema.ts';
import { toProtobufBody } from './protobuf/wire.ts';

export const schemaTypes = ['AVRO', 'PROTOBUF', 'JSON'] as const;
export type SchemaType = (typeof schemaTypes)[number];

export interface SchemaFiles {
  readonly type: SchemaType;
  /** The last file is the schema. Each `name` is the path as it is written. */
  readonly files: readonly { readonly name: string; readonly text: string }[];
}

export function detectSchemaType(name: string, text: string): SchemaType {
  if (/\.proto$/i.test(name)) return 'PROTOBUF';
  const json = /\.avsc$/i.test(name) ? null : parseJson(text);
  return isJsonObject(json) && (json.$schema !== undefined || json.type === 'object') ? 'JSON' : 'AVRO';
}

const avroTypes = new WeakMap<SchemaFiles, AvroType>();

/** @throws InvalidSchema */
function avroTypeOf(schema: SchemaFiles): AvroType {
  const type = avroTypes.get(schema) ?? parseAvroSchema(schema.files.map(({ text }) => text));
  avroTypes.set(schema, type);
  return type;
}

const protobufSchemas = new WeakMap<SchemaFiles, ProtobufSchema>();

/** The files must have been checked. */
function protobufSchemaOf(source: SchemaFiles): ProtobufSchema {
  const schema = protobufSchemas.get(source) ?? new ProtobufSchema(source.files.map(({ text }) => text));
  protobufSchemas.set(source, schema);
  return schema;
}

/** Values with a JSON schema are not checked. */
export function findMismatch(text: string, schema: SchemaFiles): Mismatch | null {
  if (schema.type === 'JSON') return null;
  const result =
    schema.type === 'AVRO' ? datumFromJson(text, avroTypeOf(schema)) : protobufFromJson(text, protobufSchemaOf(schema));
  return result instanceof Mismatch ? result : null;
}

/** Returns the JSON of a Protobuf input, which may have the registry's header. Returns null if it does not fit. */
export function decodeProtobufInput(content: Uint8Array, source: SchemaFiles): string | null {
  const json = protobufToJson(toProtobufBody(content), protobufSchemaOf(source));
  return typeof json === 'string' ? json : null;
}
