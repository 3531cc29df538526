// Converts between JSON and the registry's wire format: a zero byte, the schema id, and the encoded value.

import { BinaryCodec } from './avro/binary.js';
import { datumFromJson, Mismatch } from './avro/from-json.js';
import { datumToJson } from './avro/to-json.js';
import type { AvroType } from './avro/types.js';
import type { SchemaStore, StoredSchema } from './store.js';

const headerSize = 5;
/** The list of message indexes that selects the first message of a Protobuf schema. */
const firstMessage = Buffer.of(0);

/** Confluent's serializers write a value that is only bytes without its length. */
const isUnframed = ({ kind }: AvroType): boolean => kind === 'bytes';

export class RecordCodec {
  readonly #codecs = new Map<AvroType, BinaryCodec>();

  constructor(private readonly store: SchemaStore) {}

  /** `content` is JSON for Avro and JSON Schema. For Protobuf, it is a message, which may have a header already. */
  encode(content: Uint8Array, { id, type, avroType }: StoredSchema): Uint8Array | Mismatch {
    const header = Buffer.alloc(headerSize);
    header.writeUInt32BE(id, 1);
    // No message starts with a zero byte.
    if (type === 'PROTOBUF') return content[0] === 0 ? content : Buffer.concat([header, firstMessage, content]);
    if (!avroType) return Buffer.concat([header, content]);
    const datum = datumFromJson(Buffer.from(content).toString(), avroType);
    if (datum instanceof Mismatch) return datum;
    return Buffer.concat([header, isUnframed(avroType) ? (datum as Buffer) : this.#codecOf(avroType).encode(datum)]);
  }

  /** Returns JSON, or a string without its quotes. Returns null for anything but Avro or JSON with a known schema. */
  decode(content: Uint8Array): string | null {
    if (content.length < headerSize || content[0] !== 0) return null;
    const bytes = Buffer.from(content.buffer, content.byteOffset, content.length);
    const schema = this.store.findById(bytes.readUInt32BE(1));
    const body = bytes.subarray(headerSize);
    if (schema?.type === 'JSON') return /^[[{]/.test(body.toString('utf8', 0, 1)) ? body.toString() : null;
    if (!schema?.avroType) return null;
    const datum = isUnframed(schema.avroType) ? body : this.#codecOf(schema.avroType).decode(body);
    if (datum === undefined) return null;
    const json = datumToJson(datum, schema.avroType);
    return json.startsWith('"') ? JSON.parse(json) : json;
  }

  #codecOf(type: AvroType): BinaryCodec {
    const codec = this.#codecs.get(type) ?? new BinaryCodec(type);
    this.#codecs.set(type, codec);
    return codec;
  }
}
