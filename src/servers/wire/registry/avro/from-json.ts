// Checks JSON against an Avro type, and converts it.

import { isJsonObject, parseJson } from '../../../../common/model/json.ts';
import type { LocalText } from '../../../../common/model/text.ts';
import { losesDigits, readEncodedDecimal, toScalar } from './scalars.ts';
import { expectations, showJson } from './texts.ts';
import { type AvroType, avroLimits, branchName, type Datum, type RecordType } from './types.ts';

/** A value that does not fit its type. */
export class Mismatch {
  /** The field names, map keys and list indexes that lead to it. */
  readonly path: readonly (string | number)[];
  readonly expected: LocalText;
  readonly found: string | undefined;

  constructor(path: readonly (string | number)[], expected: LocalText, found?: string) {
    this.path = path;
    this.expected = expected;
    this.found = found;
  }

  /** The path as in `items[0].price`. */
  get field(): string {
    return this.path
      .map((step, index) => (typeof step === 'number' ? `[${step}]` : `${index > 0 ? '.' : ''}${step}`))
      .join('');
  }

  inside(step: string | number): Mismatch {
    return new Mismatch([step, ...this.path], this.expected, this.found);
  }
}

type Result = Datum | Mismatch;

interface Context {
  readonly depth: number;
  /** Whether the value is part of a default in the schema. */
  readonly isDefault: boolean;
}

/** The text is JSON, or else a string without its quotes, as a key usually is. */
export function datumFromJson(text: string, type: AvroType): Result {
  const converter = new Converter();
  const json = parseJson(text);
  const context = { depth: 0, isDefault: false };
  const result = converter.convert(json === undefined ? text : json, type, context);
  if (converter.isOverLimit) return new Mismatch([], expectations.smallerValue);
  const isString = result instanceof Mismatch && (type.kind === 'string' || type.kind === 'bytes');
  return isString ? converter.convert(text, type, context) : result;
}

class Converter {
  isOverLimit = false;
  /** Includes the attempts at the wrong branch of a union. */
  #valueCount = 0;

  convert(json: unknown, type: AvroType, outer: Context): Result {
    const context = { ...outer, depth: outer.depth + 1 };
    this.#valueCount++;
    this.isOverLimit ||= this.#valueCount > avroLimits.values || context.depth > avroLimits.depth;
    if (this.isOverLimit) return new Mismatch([], expectations.smallerValue);
    switch (type.kind) {
      case 'union':
        return this.#convertUnion(json, type, outer);
      case 'record':
        return isJsonObject(json) ? this.#convertRecord(json, type, context) : mismatch(json, type);
      case 'array':
        return Array.isArray(json)
          ? convertEach(json.entries(), (item) => this.convert(item, type.items, context))
          : mismatch(json, type);
      case 'map':
        return isJsonObject(json)
          ? convertEach(Object.entries(json), (item, key) => withPrefix(key, this.convert(item, type.items, context)))
          : mismatch(json, type);
      default: {
        const scalar = toScalar(json, type, context.isDefault);
        if (scalar !== undefined) return scalar;
        const isAmbiguous = type.kind === 'bytes' && !type.logical && typeof json === 'string';
        return isAmbiguous ? new Mismatch([], expectations.hexBytes, json) : mismatch(json, type);
      }
    }
  }

  #convertRecord(json: Readonly<Record<string, unknown>>, record: RecordType, context: Context): Result {
    const fields = new Map(record.fields.map((field) => [field.name, field]));
    const unknownName = Object.keys(json).find((name) => !fields.has(name));
    if (unknownName !== undefined) return new Mismatch([], expectations.knownField(record), unknownName);
    const missing = record.fields.find(
      ({ name, type, defaultValue }) => !Object.hasOwn(json, name) && defaultValue === undefined && !isNullable(type),
    );
    if (missing) return new Mismatch([], expectations.field(missing.name));
    return convertEach(fields, ({ name, type, defaultValue = null }) =>
      Object.hasOwn(json, name)
        ? this.convert(json[name], type, context)
        : this.convert(defaultValue, type, { ...context, isDefault: true }),
    );
  }

  /** Avro's own JSON wraps a value in the name of its branch. Without that, the first branch that fits exactly is used. */
  #convertUnion(json: unknown, union: AvroType & { readonly kind: 'union' }, context: Context): Result {
    const [member, otherMember] = isJsonObject(json) ? Object.entries(json) : [];
    const named = member && !otherMember ? union.branches.filter((branch) => hasName(branch, member[0])) : [];
    // A number may be written as a string, but a branch for strings has priority.
    const isStringAsNumber = ({ kind }: AvroType) => typeof json === 'string' && (kind === 'int' || kind === 'long');
    const hasString = union.branches.some(({ kind }) => kind === 'string');
    const unnamed = union.branches.filter(
      (branch) => (branch.kind === 'null') === (json === null) && !(hasString && isStringAsNumber(branch)),
    );
    const loss = (branch: AvroType) => Number(losesDigits(json, branch));
    const attempts = [
      ...named.map((branch) => ({ branch, isWrapped: true })),
      ...unnamed.toSorted((one, other) => loss(one) - loss(other)).map((branch) => ({ branch, isWrapped: false })),
    ];
    let firstMismatch: Mismatch | undefined;
    for (const { branch, isWrapped } of attempts) {
      const result = isWrapped
        ? this.#convertWrapped(member?.[1], branch, context)
        : this.convert(json, branch, context);
      if (!(result instanceof Mismatch)) return [union.branches.indexOf(branch), result];
      firstMismatch ??= result;
    }
    return firstMismatch && (named.length > 0 || unnamed.length === 1) ? firstMismatch : mismatch(json, union);
  }

  /** A wrapper suggests Avro's JSON encoding, in which the decimal "2" is the byte 0x32. */
  #convertWrapped(json: unknown, branch: AvroType, context: Context): Result {
    const result = this.convert(json, branch, context);
    const encoded = readEncodedDecimal(json, branch);
    if (!encoded) return result;
    return result instanceof Mismatch ? encoded : new Mismatch([], expectations.plainNumber, String(json));
  }
}

const isNullable = (type: AvroType): boolean =>
  type.kind === 'null' || (type.kind === 'union' && type.branches.some(isNullable));

const hasName = (branch: AvroType, name: string): boolean => `.${branchName(branch)}`.endsWith(`.${name}`);

const mismatch = (json: unknown, type: AvroType): Mismatch =>
  new Mismatch([], expectations.type(type), typeof json === 'string' ? json : showJson(json));

const withPrefix = (key: string, result: Result): Result => (result instanceof Mismatch ? result : [key, result]);

/** Stops at the first mismatch. */
function convertEach<Key extends string | number, Item>(
  entries: Iterable<readonly [Key, Item]>,
  convert: (item: Item, key: Key) => Result,
): Result {
  const data: Datum[] = [];
  for (const [key, item] of entries) {
    const result = convert(item, key);
    if (result instanceof Mismatch) return result.inside(key);
    data.push(result);
  }
  return data;
}
