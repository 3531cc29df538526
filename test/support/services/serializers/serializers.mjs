// Each serializer encodes an event, which is given as the full name of its type and Protobuf's JSON.
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const require = createRequire(import.meta.url);
const { createMutableRegistry, fromJson, toBinary } = require('@bufbuild/protobuf');
const { fileDesc } = require('@bufbuild/protobuf/codegenv2');
const { file_google_protobuf_timestamp: timestampFile } = require('@bufbuild/protobuf/wkt');

const url = process.env.SCHEMA_REGISTRY_URL;
const pathOf = (name) => fileURLToPath(new URL(name, import.meta.url));
const read = (name) => readFileSync(pathOf(name), 'utf8');
/** The descriptor is what protoc made of decision.proto. */
const types = createMutableRegistry(fileDesc(read('decision.base64').trim(), [timestampFile]));

function javascript(name, event) {
  const { SchemaRegistryClient } = require('@confluentinc/schemaregistry/dist/schemaregistry-client.js');
  const { ProtobufSerializer } = require('@confluentinc/schemaregistry/dist/serde/protobuf.js');
  const { SerdeType } = require('@confluentinc/schemaregistry/dist/serde/serde.js');
  const client = new SchemaRegistryClient({ baseURLs: [url] });
  const serializer = new ProtobufSerializer(client, SerdeType.VALUE, { autoRegisterSchemas: true, registry: types });
  return serializer.serialize('decisions', fromJson(types.getMessage(name), event));
}

async function python(name, event) {
  const args = ['-B', pathOf('serialize.py'), name, JSON.stringify(event)];
  return (await promisify(execFile)(process.env.PYTHON, args, { encoding: 'buffer', timeout: 30_000 })).stdout;
}

async function kafkajs(name, { decidedAt, ...event }) {
  const { SchemaRegistry } = require('@kafkajs/confluent-schema-registry');
  const registry = new SchemaRegistry({ host: url }, { PROTOBUF: { messageName: name.replace('shop.', '') } });
  const subject = 'google/protobuf/timestamp.proto';
  const timestamp =
    'syntax = "proto3"; package google.protobuf; message Timestamp { int64 seconds = 1; int32 nanos = 2; }';
  await new SchemaRegistry({ host: url }).register({ type: 'PROTOBUF', schema: timestamp }, { subject });
  const schema = {
    type: 'PROTOBUF',
    schema: read('decision.proto'),
    references: [{ name: subject, subject, version: 1 }],
  };
  const { id } = await registry.register(schema, { subject: 'decisions-value' });
  const time = Date.parse(decidedAt);
  const fields = decidedAt && { decidedAt: { seconds: Math.floor(time / 1000), nanos: (time % 1000) * 1e6 } };
  return registry.encode(id, { ...event, ...fields });
}

/** Confluent's Java serializer is not on Maven Central, so this does what `ProtobufSchema.java` does. */
async function java(name, event) {
  const body = JSON.stringify({ schemaType: 'PROTOBUF', schema: read('decision-java.proto') });
  const response = await fetch(`${url}/subjects/decisions-value/versions`, { method: 'POST', body });
  const type = types.getMessage(name);
  const index = type.parent.proto.nestedType.indexOf(type.proto);
  // The count and the indexes are zigzag varints.
  const header = Buffer.of(0, 0, 0, 0, (await response.json()).id, 2 * 2, 0, 2 * index);
  return Buffer.concat([header, toBinary(type, fromJson(type, event))]);
}

export const serializers = { javascript, python, kafkajs, java };
