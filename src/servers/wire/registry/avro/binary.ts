// Reads and writes Avro's binary encoding with avsc.
//
// avsc generates code from a schema. So it gets an equivalent schema that contains no text of the original one: every
// name is generated, an enum is an int, and a map is a list of pairs.

import avsc from 'avsc';
import { assertDefined } from '../../../../common/base/assert.ts';
import { type AvroType, avroLimits, type Datum } from './types.ts';

type Fields = Readonly<Record<string, unknown>>;

const exactLong = avsc.types.LongType.__with({
  fromBuffer: (buffer: Buffer) => buffer.readBigInt64LE(),
  toBuffer(long: bigint) {
    const buffer = Buffer.alloc(8);
    buffer.writeBigInt64LE(long);
    return buffer;
  },
  fromJSON: BigInt,
  toJSON: Number,
  isValid: (value: unknown) => typeof value === 'bigint',
  compare: (one: bigint, other: bigint) => Number(one > other) - Number(one < other),
});

/** Takes no bytes, and ends the reading of a list whose length is garbage. avsc would fill the memory with it. */
class ItemCounter extends avsc.types.LogicalType {
  remaining = 0;

  protected override _fromValue(): null {
    this.remaining--;
    if (this.remaining < 0) throw new RangeError('too many items');
    return null;
  }

  protected override _toValue(): null {
    return null;
  }
}

const toFields = (values: readonly unknown[]): Fields =>
  Object.fromEntries(values.map((value, index) => [`f${index}`, value]));

export class BinaryCodec {
  private readonly type: AvroType;
  readonly #counter = new ItemCounter({ type: 'null' });
  /** The generated names of the records and unions. */
  readonly #names = new Map<AvroType, string>();
  #nameCount = 0;
  readonly #avscType: avsc.Type;

  constructor(type: AvroType) {
    this.type = type;
    this.#avscType = avsc.Type.forSchema(this.#toSchema(type) as avsc.Schema, { wrapUnions: 'always' });
  }

  encode(datum: Datum): Buffer {
    return this.#avscType.toBuffer(this.#toAvsc(datum, this.type));
  }

  /** Returns undefined unless the bytes are exactly one value. */
  decode(bytes: Buffer): Datum | undefined {
    this.#counter.remaining = Math.min(bytes.length + avroLimits.types, avroLimits.values);
    try {
      return this.#fromAvsc(this.#avscType.fromBuffer(bytes), this.type, 0);
    } catch {
      return undefined;
    }
  }

  #toSchema(type: AvroType): unknown {
    const toRecord = (name: string, types: readonly unknown[]) => ({
      type: 'record',
      name,
      fields: types.map((fieldType, index) => ({ name: `f${index}`, type: fieldType })),
    });
    const knownName = this.#names.get(type);
    if (knownName !== undefined) return knownName;
    this.#nameCount++;
    const name = `T${this.#nameCount}`;
    switch (type.kind) {
      case 'record':
        this.#names.set(type, name);
        return toRecord(
          name,
          type.fields.map((field) => this.#toSchema(field.type)),
        );
      case 'union':
        this.#names.set(type, name);
        // Each branch gets a record of its own, so that a list and a map stay distinct.
        return type.branches.map((branch, index) => toRecord(`${name}_${index}`, [this.#toSchema(branch)]));
      case 'array':
        return { type: 'array', items: toRecord(name, [this.#counter, this.#toSchema(type.items)]) };
      case 'map':
        return { type: 'array', items: toRecord(name, [this.#counter, 'string', this.#toSchema(type.items)]) };
      case 'fixed':
        return { type: 'fixed', name, size: type.size };
      case 'enum':
        return 'int';
      case 'long':
        return exactLong;
      default:
        return type.kind;
    }
  }

  #toAvsc(datum: Datum | undefined, type: AvroType): unknown {
    const parts = datum as readonly Datum[];
    switch (type.kind) {
      case 'record':
        return toFields(type.fields.map((field, index) => this.#toAvsc(parts[index], field.type)));
      case 'union': {
        const [index, value] = parts;
        const branch = assertDefined(type.branches[Number(index)], 'branch');
        return { [`${this.#names.get(type)}_${index}`]: toFields([this.#toAvsc(value, branch)]) };
      }
      case 'array':
        return parts.map((item) => toFields([null, this.#toAvsc(item, type.items)]));
      case 'map':
        return (parts as readonly Datum[][]).map(([key, item]) =>
          toFields([null, key, this.#toAvsc(item, type.items)]),
        );
      default:
        return datum;
    }
  }

  #fromAvsc(value: unknown, type: AvroType, depth: number): Datum {
    if (depth > avroLimits.depth) throw new RangeError('too deep');
    const convert = (part: unknown, partType: AvroType) =>
      this.#fromAvsc(part, partType, partType.kind === 'union' ? depth : depth + 1);
    switch (type.kind) {
      case 'record':
        return type.fields.map((field, index) => convert((value as Fields)[`f${index}`], field.type));
      case 'union': {
        const [name, fields] = assertDefined(Object.entries(value as Record<string, Fields>)[0], 'branch');
        const index = Number(name.split('_')[1]);
        return [index, convert(fields.f0, assertDefined(type.branches[index], 'branch'))];
      }
      case 'array':
        return (value as Fields[]).map(({ f1 }) => convert(f1, type.items));
      case 'map':
        return (value as Fields[]).map(({ f1, f2 }) => [f1 as string, convert(f2, type.items)]);
      default:
        return value as Datum;
    }
  }
}
