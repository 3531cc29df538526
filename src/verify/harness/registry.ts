// One schedule's schema registry. This module loads avsc, so import it only for a service that needs it.

import { assertDefined } from '../../common/base/assert.ts';
import type { RowChange } from '../../common/model/sql.ts';
import type { BrokerEvent } from '../../servers/kafka/broker/broker-event.ts';
import { textToBytes } from '../../servers/kafka/protocol/record-text.ts';
import { Mismatch } from '../../servers/wire/registry/avro/from-json.ts';
import { ProtobufSchema } from '../../servers/wire/registry/protobuf/schema.ts';
import { RecordCodec } from '../../servers/wire/registry/record-codec.ts';
import type { SchemaFiles } from '../../servers/wire/registry/schema-files.ts';
import { type LinkedFile, linkFiles, listRecordNames } from '../../servers/wire/registry/schema-names.ts';
import { openRegistry, type RegistryOptions } from '../../servers/wire/registry/server.ts';
import { SchemaStore, type StoredSchema, type SubjectVersion } from '../../servers/wire/registry/store.ts';
import type { UndecodedRecords } from '../model/result.ts';
import { CannotVerify } from '../model/setup-error.ts';
import type { Table } from '../model/state.ts';
import { contentToBytes } from '../service-file/bytes.ts';
import type { RecordSchemas, Service } from '../service-file/service.ts';

const longBytes = 8;

const toBase64 = (bytes: Uint8Array) => Buffer.from(bytes).toString('base64');

/** Stores the schemas of the service file, encodes the inputs, and decodes whatever has the registry's header. */
export class Registry {
  private readonly onUndecoded: ((records: UndecodedRecords) => void) | undefined;
  readonly #store = new SchemaStore();
  readonly #codec: RecordCodec;
  readonly #stored = new Map<SchemaFiles, StoredSchema>();
  /** The inputs that may have the header, in Base64. They may be malformed on purpose, and a service may forward them. */
  readonly #inputs = new Set<string>();

  constructor({ topics, input }: Service, onUndecoded?: (records: UndecodedRecords) => void) {
    this.onUndecoded = onUndecoded;
    const records = input.flatMap((item) => (item.kind === 'send' ? item : []));
    // The topic's own schema goes last, so that it is the latest version.
    for (const record of records) {
      const topic = topics.find(({ name }) => name === record.topic);
      if (record.schema !== topic?.schema) this.#register(record.topic, { schema: record.schema });
      if (record.keySchema !== topic?.keySchema) this.#register(record.topic, { keySchema: record.keySchema });
    }
    for (const topic of topics) this.#register(topic.name, topic);
    // A schema that the service registers would be known in some runs earlier than in others.
    const anySchemas = [...this.#stored.values()].flatMap(({ protobuf }) =>
      protobuf instanceof ProtobufSchema ? protobuf : [],
    );
    this.#codec = new RecordCodec(this.#store, anySchemas);
  }

  listen(options: RegistryOptions): ReturnType<typeof openRegistry> {
    return openRegistry(this.#store, options);
  }

  /**
   * Returns what to send for a part of an input. `isEncoded` means that it is a Protobuf message already.
   * @throws CannotVerify if a saved value does not fit. The loader has checked everything else.
   */
  encode(content: Uint8Array, schema: SchemaFiles | undefined, topic: string, isEncoded = false): Uint8Array {
    const result = schema
      ? this.#codec.encode(content, assertDefined(this.#stored.get(schema), 'schema'), isEncoded)
      : content;
    if (!(result instanceof Mismatch) && result[0] === 0) this.#inputs.add(toBase64(result));
    if (!(result instanceof Mismatch)) return result;
    throw new CannotVerify({ kind: 'schema-mismatch', topic, field: result.field, expected: result.expected });
  }

  decodeEvent(event: BrokerEvent): BrokerEvent {
    if (event.kind !== 'batch-appended') return event;
    const decode = (bytes: Uint8Array | null, part: 'key' | 'value') => {
      if (bytes === null) return null;
      const text = this.#codec.decode(bytes, (schema, why) => {
        // A key that is a big-endian number can look like the header of a value's schema.
        const isCoincidence =
          part === 'key' &&
          !this.#store.subjectsOf(schema).some((name) => name.endsWith('-key')) &&
          bytes.length === longBytes;
        if (!isCoincidence && !this.#inputs.has(toBase64(bytes))) this.onUndecoded?.({ topic: event.topic, part, why });
      });
      return text === null ? bytes : textToBytes(text);
    };
    const records = event.batch.records.map((record) => ({
      ...record,
      key: decode(record.key, 'key'),
      value: decode(record.value, 'value'),
    }));
    return { ...event, batch: { ...event.batch, records } };
  }

  /** Decodes the text form of a key, a value or a bytea. */
  readonly decodeText = (text: string | null): string | null => {
    const isHex = text?.startsWith('\\x00');
    if (text === null || (!isHex && !text.startsWith('\0'))) return text;
    return this.#codec.decode(contentToBytes(text, isHex)) ?? text;
  };

  /** An outbox or a dead-letter table may hold encoded records. */
  decodeTables(tables: readonly Table[]): Table[] {
    return tables.map((table) => ({ ...table, rows: table.rows.map((row) => row.map(this.decodeText)) }));
  }

  decodeRows(rows: readonly RowChange[]): RowChange[] {
    const decode = (row: RowChange['after']) => row?.map(this.decodeText) ?? null;
    return rows.map((change) => ({ ...change, before: decode(change.before), after: decode(change.after) }));
  }

  #register(topic: string, { schema, keySchema }: RecordSchemas): void {
    if (schema) this.#registerFiles(topic, 'value', schema);
    if (keySchema) this.#registerFiles(topic, 'key', keySchema);
  }

  /** Uses the subjects of all three name strategies, for a service that only looks its schemas up. */
  #registerFiles(topic: string, part: 'key' | 'value', schema: SchemaFiles): void {
    const { type } = schema;
    const files = linkFiles(schema);
    const versions: SubjectVersion[] = [];
    const define = ({ text, uses }: LinkedFile) => {
      const references = uses.map(({ index, name }) => {
        const { subject, version } = assertDefined(versions[index], 'version');
        return { name, subject, version };
      });
      return { type, text, references };
    };
    for (const file of files.slice(0, -1)) versions.push(this.#store.register(file.subject, define(file)));
    const definition = define(assertDefined(files.at(-1), 'file'));
    this.#stored.set(schema, this.#store.register(`${topic}-${part}`, definition).schema);
    for (const name of listRecordNames(type, definition.text))
      for (const subject of [name, `${topic}-${name}`]) this.#store.register(subject, definition);
  }
}
