import { ByteReader } from './byte-reader.js';
import { BrokenMessage } from './codec-errors.js';
import { type FieldLayout, type Layout, maxStringBytes, type Struct } from './layout.js';

export class StructReader extends ByteReader {
  #items = 0;

  /** `maxItems` limits the total number of items across all arrays. */
  constructor(
    bytes: Uint8Array,
    readonly maxItems: number,
  ) {
    super(bytes);
  }

  struct({ isFlexible, plain, tagged, defaults }: Layout): Struct {
    const struct = { ...defaults };
    for (const slot of plain) struct[slot.name] = this.#readField(slot, isFlexible);
    if (isFlexible) this.taggedFields(tagged, struct);
    return struct;
  }

  /** Reads tagged fields, skipping unknown tags. */
  taggedFields(known: readonly FieldLayout[] = [], struct: Record<string, unknown> = {}): void {
    for (let left = this.unsignedVarint(); left > 0; left--) {
      const tag = this.unsignedVarint();
      const size = this.unsignedVarint();
      const end = this.at + size;
      const slot = known.find((layout) => layout.tag === tag);
      if (slot !== undefined) struct[slot.name] = this.#readField(slot, true);
      this.skip(end - this.at);
    }
  }

  #readField(slot: FieldLayout, isFlexible: boolean): unknown {
    if (!slot.isArray) return this.#readItem(slot, slot.isNullable, isFlexible);
    const count = isFlexible ? this.unsignedVarint() - 1 : this.int32();
    if (count < 0) return nullIn(slot, slot.isNullable);
    if (count > this.remaining) throw new BrokenMessage(`${slot.name} has ${count} items in ${this.remaining} bytes`);
    this.#items += count;
    if (this.#items > this.maxItems) throw new BrokenMessage(`the lists have more than ${this.maxItems} items`);
    const items: unknown[] = [];
    while (items.length < count) items.push(this.#readItem(slot, false, isFlexible));
    return items;
  }

  #readItem(slot: FieldLayout, isNullable: boolean, isFlexible: boolean): unknown {
    switch (slot.type) {
      case 'bool':
        return this.int8() !== 0;
      case 'int8':
      case 'int16':
      case 'int32':
      case 'int64':
        return this[slot.type]();
      case 'uuid':
        return this.text(16, 'base64url');
      case 'string': {
        const size = isFlexible ? this.unsignedVarint() - 1 : this.int16();
        if (size < 0) return nullIn(slot, isNullable);
        const text = this.text(size);
        // Each invalid UTF-8 byte becomes a three-byte replacement character, and the string may have to fit in a
        // reply.
        if (3 * size > maxStringBytes && Buffer.byteLength(text) > maxStringBytes)
          throw new BrokenMessage(`${slot.name} is longer than ${maxStringBytes} bytes`);
        return text;
      }
      case 'bytes':
      case 'records': {
        const size = isFlexible ? this.unsignedVarint() - 1 : this.int32();
        return size < 0 ? nullIn(slot, isNullable) : this.bytes(size);
      }
      case 'struct':
        return isNullable && this.int8() < 0 ? null : this.struct(slot.layout);
    }
  }
}

function nullIn({ name }: FieldLayout, isNullable: boolean): null {
  if (!isNullable) throw new BrokenMessage(`${name} is null`);
  return null;
}
