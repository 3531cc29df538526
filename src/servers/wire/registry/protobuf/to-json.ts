// Converts a Protobuf message to JSON. As in Protobuf's own JSON, a field with its zero value is left out, so the result
// does not change when a schema gains a field.

import { compareStrings } from '../../../../common/base/compare.ts';
import {
  type FieldEncoding,
  formatEncoding,
  numbersMember,
  typeMember,
} from '../../../../common/model/schema-marks.ts';
import { formatTime } from '../avro/times.ts';
import { avroLimits } from '../avro/types.ts';
import { type FieldDescriptor, kindOfField, labels } from './descriptor.ts';
import type { MessageType, ProtobufSchema } from './schema.ts';
import { numberToJson, readFields, unpack, type WireValue, wireTypeOf, wireTypes } from './wire.ts';

interface Converted {
  readonly json: string;
  readonly wireText?: string | undefined;
  readonly isMap?: boolean;
}

interface Member {
  readonly name: string;
  readonly json: string;
  /** An unknown field has none. */
  readonly encoding?: FieldEncoding;
}

type Fields = ReadonlyMap<number, WireValue[]>;

const wrapperName = /^\.google\.protobuf\.(?:Double|Float|U?Int(?:32|64)|Bool|String|Bytes)Value$/;
/** A message whose first field is a string starts with a line break. */
const notText = /^\n|^\\x|[^\P{Cc}\t\n\r]|\ufffd/u;
/** A key such as `host` or `X-Tenant`, which cannot be a generated id. */
const wordKey = /^"(?:[\p{Lu}_.-]+|\p{Lu}?(?:[\p{Ll}_.-]|(?<=[\p{Ll}_.-]{2})\p{Lu}(?=[\p{Ll}_.-]{2}))+)"$/u;
const nanosPerSecond = 1_000_000_000n;
const nanosPerMillisecond = 1_000_000n;

/**
 * Returns null unless the bytes are a message of that type in the first schema. The other schemas may define the
 * content of an `Any`.
 */
export function messageToJson(
  bytes: Buffer,
  fullName: string,
  schemas: readonly [ProtobufSchema, ...ProtobufSchema[]],
): { json: string; hasUnknownFields: boolean } | null {
  const [schema] = schemas;
  const type = schema.findMessage(fullName);
  if (!type) return null;
  try {
    const converter = new Converter(schema, schemas);
    const { json } = converter.convertMessage(bytes, type, { depth: 0, namesType: true });
    return { json, hasUnknownFields: converter.hasUnknownFields };
  } catch {
    return null;
  }
}

const toMember = (name: string, json: string): string => `${JSON.stringify(name)}:${json}`;

/** Other bytes are written as in a `bytea` column, so that a message or an id in them is still recognized. */
function rawToJson({ value }: WireValue): string {
  if (typeof value === 'bigint') return String(value);
  const text = value.toString();
  return JSON.stringify(notText.test(text) ? `\\x${value.toString('hex')}` : text);
}

const isZero = ({ value }: WireValue): boolean => (typeof value === 'bigint' ? value === 0n : value.length === 0);

const zeroOf = (field: FieldDescriptor): WireValue => {
  const wireType = wireTypeOf(kindOfField(field) ?? 'bytes');
  return { wireType, value: wireType === wireTypes.bytes ? Buffer.alloc(0) : 0n };
};

class Converter {
  private readonly schema: ProtobufSchema;
  private readonly knownSchemas: readonly ProtobufSchema[];
  hasUnknownFields = false;

  constructor(schema: ProtobufSchema, knownSchemas: readonly ProtobufSchema[]) {
    this.schema = schema;
    this.knownSchemas = knownSchemas;
  }

  convertMessage(
    bytes: Buffer,
    type: MessageType,
    { depth, namesType }: { depth: number; namesType: boolean },
  ): Converted {
    const fields = readFields(bytes);
    const scalar = this.#convertWellKnown(fields, type);
    if (scalar) return scalar;
    const members = this.#convertAny(fields, type, depth) ?? this.#convertFields(fields, type, depth);
    const items = members.map(({ name, json }) => toMember(name, json));
    if (namesType) items.push(toMember(typeMember, JSON.stringify(type.fullName.slice(1))));
    const encodings = members.flatMap(({ encoding }) => (encoding ? formatEncoding(encoding) : []));
    items.push(toMember(numbersMember, JSON.stringify(encodings.join(' '))));
    return { json: `{${items}}` };
  }

  #convertFields(fields: Fields, type: MessageType, depth: number): Member[] {
    if (depth > avroLimits.depth) throw new RangeError('too deep');
    return [...fields]
      .sort(([one], [other]) => one - other)
      .flatMap(([number, values]): Member[] => {
        const field = type.descriptor.field.find((candidate) => candidate.number === number);
        if (!field) {
          this.hasUnknownFields = true;
          const items = values.map(rawToJson);
          return [{ name: String(number), json: items.length === 1 ? items.join() : `[${items}]` }];
        }
        const converted = this.#convertField(values, field, type, depth);
        if (!converted) return [];
        const { json, wireText, isMap = false } = converted;
        return [{ name: field.name, json, encoding: { number: String(number), isMap, wireText } }];
      });
  }

  /** As in Protobuf's own JSON, the fields of the content follow the type's URL. Returns null if the type is unknown. */
  #convertAny(fields: Fields, any: MessageType, depth: number): Member[] | null {
    if (any.fullName !== '.google.protobuf.Any' || depth > avroLimits.depth) return null;
    const url = String(fields.get(1)?.at(-1)?.value ?? '');
    const bytes = fields.get(2)?.at(-1)?.value ?? Buffer.alloc(0);
    const fullName = `.${url.slice(url.lastIndexOf('/') + 1)}`;
    const schema = this.knownSchemas.find((candidate) => candidate.findMessage(fullName));
    const type = schema?.findMessage(fullName);
    if (!schema || !type || typeof bytes === 'bigint') return null;
    const converter = new Converter(schema, this.knownSchemas);
    const encodingOf = (number: string, wireText?: string) => ({ number, isMap: false, wireText });
    const urlMember = { name: 'type_url', json: JSON.stringify(url), encoding: encodingOf('1') };
    if (fullName.startsWith('.google.protobuf.') || type.descriptor.field.some(({ name }) => name === urlMember.name)) {
      const { json, wireText } = converter.convertMessage(bytes, type, { depth: depth + 1, namesType: false });
      return [urlMember, { name: 'value', json, encoding: encodingOf('2', wireText) }];
    }
    const content = converter.#convertFields(readFields(bytes), type, depth + 1).map(({ encoding, ...member }) => ({
      ...member,
      ...(encoding && { encoding: { ...encoding, number: `2.${encoding.number}` } }),
    }));
    return [urlMember, ...content];
  }

  /** A timestamp and a wrapped scalar scalar are single values in JSON. */
  #convertWellKnown(fields: Fields, { fullName, descriptor }: MessageType): Converted | null {
    const [firstField] = descriptor.field;
    const first = fields.get(1)?.at(-1);
    if (firstField && wrapperName.test(fullName))
      return { json: this.#convertValue(first ?? zeroOf(firstField), firstField, 0).json, wireText: '' };
    const seconds = first?.value ?? 0n;
    const nanos = fields.get(2)?.at(-1)?.value ?? 0n;
    if (fullName !== '.google.protobuf.Timestamp' || typeof seconds !== 'bigint' || typeof nanos !== 'bigint')
      return null;
    const total = seconds * nanosPerSecond + nanos;
    const time =
      total % nanosPerMillisecond === 0n
        ? formatTime(total / nanosPerMillisecond, { name: 'timestamp', digits: 3 })
        : formatTime(total, { name: 'timestamp', digits: 9 });
    return time === null ? null : { json: JSON.stringify(time), wireText: '' };
  }

  /** Returns null for a field that counts as not set. */
  #convertField(
    values: readonly WireValue[],
    field: FieldDescriptor,
    owner: MessageType,
    depth: number,
  ): Converted | null {
    if (field.label === labels.repeated) return this.#convertRepeated(values, field, depth);
    const last = values.at(-1) ?? zeroOf(field);
    const isMessage = kindOfField(field) === 'message';
    const hasPresence = isMessage || !owner.isProto3 || field.oneofIndex !== undefined;
    if (!hasPresence && isZero(last)) return null;
    // The last value wins, but the parts of a message are merged.
    const parts = isMessage ? values.flatMap(({ value }) => (typeof value === 'bigint' ? [] : [value])) : [];
    return this.#convertValue(parts.length > 1 ? { ...last, value: Buffer.concat(parts) } : last, field, depth);
  }

  #convertRepeated(values: readonly WireValue[], field: FieldDescriptor, depth: number): Converted | null {
    const itemType = this.schema.messageOf(field)?.descriptor;
    if (itemType?.options?.mapEntry) return this.#convertMap(values, itemType.field, depth);
    const { wireType } = zeroOf(field);
    const isNumeric = wireType !== wireTypes.bytes;
    const items = values
      .flatMap((item) => (isNumeric && typeof item.value !== 'bigint' ? unpack(item.value, wireType) : item))
      .map((item) => this.#convertValue(item, field, depth));
    if (items.length === 0) return null;
    const looksDifferent = isNumeric || items.some(({ wireText }) => wireText !== undefined);
    return { json: `[${items.map(({ json }) => json)}]`, wireText: looksDifferent ? '' : undefined };
  }

  /** Only values are searched for generated ids, so a map whose keys may be ids stays a list of pairs. */
  #convertMap(values: readonly WireValue[], entryFields: readonly FieldDescriptor[], depth: number): Converted {
    const entries = values.map(({ value }) => {
      if (typeof value === 'bigint') throw new RangeError('map entry');
      const fields = readFields(value);
      const [key = '', item = ''] = entryFields.map(
        (field) => this.#convertValue(fields.get(field.number)?.at(-1) ?? zeroOf(field), field, depth).json,
      );
      return [key, item] as const;
    });
    const pairs = [...new Map(entries)].sort(([one], [other]) => compareStrings(one, other));
    const json = pairs.every(([key]) => wordKey.test(key))
      ? `{${pairs.map(([key, item]) => `${key}:${item}`)}}`
      : `[${pairs.map(([key, item]) => `{"key":${key},"value":${item},${toMember(numbersMember, '"1 2"')}}`)}]`;
    return { json, isMap: true, wireText: '' };
  }

  #convertValue(item: WireValue, field: FieldDescriptor, depth: number): Converted {
    const { value } = item;
    const kind = kindOfField(field) ?? 'bytes';
    const type = this.schema.messageOf(field);
    // The type comes from an import that the registry does not have.
    if (kind === 'message' && !type) return { json: rawToJson(item) };
    if (item.wireType !== wireTypeOf(kind)) throw new RangeError('wire type');
    if (typeof value !== 'bigint') {
      // The branches of a oneof may be empty messages, which would otherwise count as missing.
      const namesType = field.oneofIndex !== undefined && !field.proto3Optional;
      return type ? this.convertMessage(value, type, { depth: depth + 1, namesType }) : { json: rawToJson(item) };
    }
    const number = numberToJson(value, kind);
    const symbol = this.schema.enumOf(field)?.value.find((candidate) => String(candidate.number ?? 0) === number);
    const json = symbol ? JSON.stringify(symbol.name) : number;
    return { json, wireText: json === String(value) ? undefined : String(value) };
  }
}
