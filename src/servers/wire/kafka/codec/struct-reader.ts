import { ByteReader } from './byte-reader.ts';
import { BrokenMessage } from './codec-errors.ts';
import { type FieldLayout, type Layout, maxStringBytes, type Struct } from './layout.ts';

const uuidBytes = 16;

/** In flexible versions, a length is an unsigned varint that holds the length plus one, so that 0 means null. */
export class StructReader extends ByteReader {
  readonly maxItems: number;
  #itemCount = 0;

  /** `maxItems` limits the total number of items across all arrays. */
  constructor(bytes: Uint8Array, maxItems: number) {
    super(bytes);
    this.maxItems = maxItems;
  }

  struct({ isFlexible, regularFields, taggedFields, defaults }: Layout): Struct {
    const struct = { ...defaults };
    for (const field of regularFields) struct[field.name] = this.#readField(field, isFlexible);
    if (isFlexible) this.taggedFields(taggedFields, struct);
    return struct;
  }

  /** Reads tagged fields, skipping unknown tags. */
  taggedFields(knownFields: readonly FieldLayout[] = [], struct: Record<string, unknown> = {}): void {
    for (let remainingTags = this.unsignedVarint(); remainingTags > 0; remainingTags--) {
      const tag = this.unsignedVarint();
      const size = this.unsignedVarint();
      const end = this.offset + size;
      const field = knownFields.find((layout) => layout.tag === tag);
      const isFlexible = true;
      if (field !== undefined) struct[field.name] = this.#readField(field, isFlexible);
      this.skip(end - this.offset);
    }
  }

  #readField(field: FieldLayout, isFlexible: boolean): unknown {
    if (!field.isArray) return this.#readItem(field, field.isNullable, isFlexible);
    const count = isFlexible ? this.unsignedVarint() - 1 : this.int32();
    if (count < 0) return requireNullable(field, field.isNullable);
    if (count > this.remaining) throw new BrokenMessage(`${field.name} has ${count} items in ${this.remaining} bytes`);
    this.#itemCount += count;
    if (this.#itemCount > this.maxItems) throw new BrokenMessage(`the lists have more than ${this.maxItems} items`);
    const items: unknown[] = [];
    const isItemNullable = false;
    while (items.length < count) items.push(this.#readItem(field, isItemNullable, isFlexible));
    return items;
  }

  #readItem(field: FieldLayout, isNullable: boolean, isFlexible: boolean): unknown {
    switch (field.type) {
      case 'bool':
        return this.int8() !== 0;
      case 'int8':
      case 'int16':
      case 'uint16':
      case 'int32':
      case 'int64':
      case 'float64':
        return this[field.type]();
      case 'uuid':
        return this.text(uuidBytes, 'base64url');
      case 'string': {
        const size = isFlexible ? this.unsignedVarint() - 1 : this.int16();
        if (size < 0) return requireNullable(field, isNullable);
        const text = this.text(size);
        // Each invalid UTF-8 byte becomes a three-byte replacement character, and the string may have to fit in a
        // reply.
        if (3 * size > maxStringBytes && Buffer.byteLength(text) > maxStringBytes)
          throw new BrokenMessage(`${field.name} is longer than ${maxStringBytes} bytes`);
        return text;
      }
      case 'bytes':
      case 'records': {
        const size = isFlexible ? this.unsignedVarint() - 1 : this.int32();
        return size < 0 ? requireNullable(field, isNullable) : this.bytes(size);
      }
      case 'struct':
        return isNullable && this.int8() < 0 ? null : this.struct(field.layout);
    }
  }
}

function requireNullable({ name }: FieldLayout, isNullable: boolean): null {
  if (!isNullable) throw new BrokenMessage(`${name} is null`);
  return null;
}
