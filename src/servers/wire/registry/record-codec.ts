// Converts between JSON and the registry's wire format: a zero byte, the schema id, and the encoded value.

import { isJsonObject, parseJson } from '../../../common/model/json.ts';
import { typeMember } from '../../../common/model/schema-marks.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { BinaryCodec } from './avro/binary.ts';
import { datumFromJson, Mismatch } from './avro/from-json.ts';
import { schemaProblems } from './avro/texts.ts';
import { datumToJson } from './avro/to-json.ts';
import type { AvroType } from './avro/types.ts';
import { protobufToJson } from './protobuf/decode.ts';
import { protobufFromJson } from './protobuf/from-json.ts';
import { ProtobufSchema } from './protobuf/schema.ts';
import { headerSize, toProtobufBody } from './protobuf/wire.ts';
import { listRecordNames } from './schema-names.ts';
import type { SchemaStore, StoredSchema } from './store.ts';
import { decodeProblems, Undecodable } from './undecodable.ts';

/** Confluent's serializers write a value that is only bytes without its length. */
const isUnframed = ({ kind }: AvroType): boolean => kind === 'bytes';

export class RecordCodec {
  private readonly store: SchemaStore;
  private readonly anySchemas: readonly ProtobufSchema[];
  readonly #codecs = new Map<AvroType, BinaryCodec>();

  /** `anySchemas` may define the content of a Protobuf `Any`, besides the record's own schema. */
  constructor(store: SchemaStore, anySchemas: readonly ProtobufSchema[] = []) {
    this.store = store;
    this.anySchemas = anySchemas;
  }

  /** `content` is JSON, or with `isEncoded` a Protobuf message, which may have a header already. */
  encode(content: Uint8Array, { id, avroType, protobuf }: StoredSchema, isEncoded = false): Uint8Array | Mismatch {
    const header = Buffer.alloc(headerSize);
    header.writeUInt32BE(id, 1);
    if (isEncoded) return content[0] === 0 ? content : Buffer.concat([header, toProtobufBody(content)]);
    if (protobuf instanceof ProtobufSchema) {
      const body = protobufFromJson(Buffer.from(content).toString(), protobuf);
      return body instanceof Mismatch ? body : Buffer.concat([header, body]);
    }
    if (!avroType) return Buffer.concat([header, content]);
    const datum = datumFromJson(Buffer.from(content).toString(), avroType);
    if (datum instanceof Mismatch) return datum;
    return Buffer.concat([header, isUnframed(avroType) ? (datum as Buffer) : this.#codecOf(avroType).encode(datum)]);
  }

  /**
   * Returns JSON, or a string without its quotes. Returns null unless the content fits a known schema, and calls
   * `onProblem` if it names one.
   */
  decode(content: Uint8Array, onProblem?: (schema: StoredSchema, why: LocalText) => void): string | null {
    if (content.length < headerSize || content[0] !== 0) return null;
    const bytes = Buffer.from(content.buffer, content.byteOffset, content.length);
    const schema = this.store.findById(bytes.readUInt32BE(1));
    if (!schema) return null;
    const json = this.#toJson(bytes.subarray(headerSize), schema);
    if (typeof json === 'string') return json.startsWith('"') ? JSON.parse(json) : json;
    onProblem?.(schema, json.why);
    return null;
  }

  #toJson(body: Buffer, schema: StoredSchema): string | Undecodable {
    const { text, avroType, protobuf } = schema;
    if (protobuf instanceof Error) return new Undecodable(schemaProblems.notProtobuf(protobuf.message));
    if (protobuf)
      return protobufToJson(body, protobuf, { writers: this.store.writersOf(schema), otherSchemas: this.anySchemas });
    if (!avroType) return withTitle(body.toString(), text);
    const datum = isUnframed(avroType) ? body : this.#codecOf(avroType).decode(body);
    if (datum === undefined) return new Undecodable(decodeProblems.notValue('Avro'));
    return datumToJson(datum, avroType, { namesType: true });
  }

  #codecOf(type: AvroType): BinaryCodec {
    const codec = this.#codecs.get(type) ?? new BinaryCodec(type);
    this.#codecs.set(type, codec);
    return codec;
  }
}

/** The title of a JSON schema names the type of its records. */
function withTitle(json: string, schemaText: string): string | Undecodable {
  const value = parseJson(json);
  if (value === undefined) return new Undecodable(decodeProblems.notValue('JSON'));
  const [title] = listRecordNames('JSON', schemaText);
  if (title === undefined || !isJsonObject(value)) return json.trim();
  const separator = Object.keys(value).length > 0 ? ',' : '';
  return `${json.slice(0, json.lastIndexOf('}'))}${separator}"${typeMember}":${JSON.stringify(title)}}`;
}
