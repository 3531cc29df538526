// Encodes an input that is written in Protobuf's JSON format: https://protobuf.dev/programming-guides/json/

import type { Root } from 'protobufjs';
import { isJsonObject, JsonNumber, parseJson } from '../../../../common/model/json.ts';
import { typeMember } from '../../../../common/model/schema-marks.ts';
import { Mismatch } from '../avro/from-json.ts';
import { listNames } from '../avro/texts.ts';
import { listMessageIndexes, writeIndexes } from './indexes.ts';
import { loadProtobuf, loadProtoJson } from './library.ts';
import { parseRoot } from './proto-file.ts';
import type { ProtobufSchema } from './schema.ts';

const expectations = {
  mapping: { en: 'a mapping with the fields of a message', ru: 'словарь с полями сообщения' },
  message: (names: string) => ({ en: `a message of the schema (${names})`, ru: `сообщение из схемы (${names})` }),
  field: (type: string, names: string) => ({ en: `a field of ${type} (${names})`, ru: `поле из ${type} (${names})` }),
  type: (type: string) => ({ en: `a value of the type ${type}`, ru: `значение типа ${type}` }),
  symbol: (names: string) => ({ en: `one of ${names}`, ru: `одно из: ${names}` }),
  imports: (name: string) => ({
    en: `"bytes", or a "schema" that lists the file with ${name}`,
    ru: `ключ "bytes" или файл с ${name} в списке "schema"`,
  }),
  json: (reason: string) => ({
    en: `a message in Protobuf's JSON format (${reason})`,
    ru: `сообщение в JSON-формате Protobuf (${reason})`,
  }),
};

const roots = new WeakMap<ProtobufSchema, Root>();

/** Returns the message indexes and the message. The member `@schema` names its type, by default the file's first. */
export function protobufFromJson(text: string, schema: ProtobufSchema): Uint8Array | Mismatch {
  const json = parseJson(text);
  if (!isJsonObject(json)) return new Mismatch([], expectations.mapping);
  const { [typeMember]: written, ...fields } = json;
  const messages = [...listMessageIndexes(schema.file)];
  const [name, indexes] = messages.find(([fullName]) => written === undefined || fullName === `.${written}`) ?? [];
  if (!name || !indexes) {
    const names = listNames(messages.map(([fullName]) => fullName.slice(1)));
    return new Mismatch(written === undefined ? [] : [typeMember], expectations.message(names));
  }
  const [unknownType] = schema.unknownTypes;
  if (unknownType) return new Mismatch([], expectations.imports(unknownType));
  const root = roots.get(schema) ?? parseRoot(schema.texts);
  roots.set(schema, root);
  try {
    const type = root.lookupType(name);
    const message = loadProtoJson().fromJson(type, withPlainNumbers(fields));
    const problem = type.verify(message);
    if (problem) return new Mismatch([], expectations.json(problem));
    return Buffer.concat([writeIndexes(indexes), type.encode(message).finish()]);
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return toMismatch(error.message, root);
  }
}

/** A large integer stays exact as a string. */
function withPlainNumbers(json: unknown): unknown {
  if (json instanceof JsonNumber) return /^-?\d{16,}$/.test(String(json)) ? String(json) : Number(String(json));
  if (Array.isArray(json)) return json.map(withPlainNumbers);
  if (!isJsonObject(json)) return json;
  return Object.fromEntries(Object.entries(json).map(([name, member]) => [name, withPlainNumbers(member)]));
}

/** Most of the library's errors have the full name of a field or a type, a reason, and the value. */
function toMismatch(message: string, root: Root): Mismatch {
  const { Enum, Field, Type } = loadProtobuf();
  const [, name = '', reason = '', value = ''] = /^(\.[\w.]+): ([^:]+): "?(.*?)"?$/s.exec(message) ?? [];
  const place = name ? root.lookup(name) : null;
  if (place instanceof Type && reason === 'unknown field')
    return new Mismatch([], expectations.field(name.slice(1), listNames(Object.keys(place.fields))), value);
  if (!(place instanceof Field)) return new Mismatch([], expectations.json(message.replace(/^\./, '').slice(0, 200)));
  if (reason === 'unknown enum value' && place.resolvedType instanceof Enum)
    return new Mismatch([place.name], expectations.symbol(listNames(Object.keys(place.resolvedType.values))), value);
  const single = 'keyType' in place ? `map<${place.keyType}, ${place.type}>` : place.type;
  return new Mismatch([place.name], expectations.type(place.repeated ? `repeated ${single}` : single), value);
}
