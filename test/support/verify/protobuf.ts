// Encodes Protobuf with protobufjs's own encoder, and decodes it as the registry does.

import protobuf from 'protobufjs';
import { RecordCodec } from '../../../src/servers/wire/registry/record-codec.ts';
import { SchemaStore } from '../../../src/servers/wire/registry/store.ts';

/** The records are of the first message in `declarations`. */
export function protobufCodec(declarations: string) {
  const text = `syntax = "proto3"; package shop; ${declarations}`;
  const root = new protobuf.Root();
  for (const name of ['timestamp', 'wrappers'])
    root.addJSON(protobuf.common.get(`google/protobuf/${name}.proto`)!.nested!);
  protobuf.parse(text, root, { keepCase: true });
  const type = root.lookupType(/message (\w+)/.exec(declarations)![1]!);
  const store = new SchemaStore();
  store.register('events', { type: 'PROTOBUF', text, references: [] });
  const encode = (fields: object) => Buffer.from(type.encode(type.fromObject(fields)).finish());
  const decodeHex = (hex: string) => new RecordCodec(store).decode(Buffer.from(`0000000001${hex}`, 'hex'));
  return { text, encode, decodeHex, toJson: (fields: object) => decodeHex(`00${encode(fields).toString('hex')}`) };
}
