import { ByteWriter } from './byte-writer.ts';
import { BrokenMessage } from './codec-errors.ts';
import { type FieldLayout, type Layout, maxStringBytes, type Struct } from './layout.ts';

const uuidBytes = 16;

export class StructWriter extends ByteWriter {
  struct({ isFlexible, regularFields, taggedFields }: Layout, draft: Struct): void {
    for (const field of regularFields) this.#writeField(field, draft[field.name], isFlexible);
    if (!isFlexible) return;
    const nonDefaultFields = taggedFields.filter((field) => !isDefault(field, draft[field.name]));
    this.unsignedVarint(nonDefaultFields.length);
    for (const field of nonDefaultFields) {
      const fieldWriter = new StructWriter();
      fieldWriter.#writeField(field, draft[field.name], isFlexible);
      this.unsignedVarint(Number(field.tag));
      this.unsignedVarint(fieldWriter.length);
      this.bytes(fieldWriter.writtenBytes());
    }
  }

  string(name: string, text: string | null, isFlexible: boolean): void {
    const size = text === null ? -1 : Buffer.byteLength(text);
    if (size > maxStringBytes) throw new BrokenMessage(`${name} is longer than ${maxStringBytes} bytes`);
    if (isFlexible) this.unsignedVarint(size + 1);
    else this.int16(size);
    if (text !== null) this.text(text, size);
  }

  #writeField(field: FieldLayout, draftValue: unknown, isFlexible: boolean): void {
    let value = draftValue === undefined ? field.default : draftValue;
    value ??= field.isNullable ? null : field.emptyValue;
    if (field.isArray) {
      const items = value as readonly unknown[] | null;
      this.#writeSize(items, isFlexible);
      for (const item of items ?? []) this.#writeItem(field, item, isFlexible);
      return;
    }
    if (field.type === 'struct' && field.isNullable) this.int8(value === null ? -1 : 1);
    this.#writeItem(field, value, isFlexible);
  }

  #writeItem({ name, type, layout }: FieldLayout, value: unknown, isFlexible: boolean): void {
    switch (type) {
      case 'bool':
        this.int8(value ? 1 : 0);
        break;
      case 'uuid': {
        const bytes = Buffer.from(value as string, 'base64url');
        if (bytes.length !== uuidBytes) throw new BrokenMessage(`${name} is not a uuid`);
        this.bytes(bytes);
        break;
      }
      case 'string':
        this.string(name, value as string | null, isFlexible);
        break;
      case 'bytes':
      case 'records':
        this.#writeSize(value as Uint8Array | null, isFlexible);
        if (value !== null) this.bytes(value as Uint8Array);
        break;
      case 'struct':
        if (value !== null) this.struct(layout, value as Struct);
        break;
      default:
        this[type](value as number);
    }
  }

  #writeSize(value: { readonly length: number } | null, isFlexible: boolean): void {
    const size = value === null ? -1 : value.length;
    if (isFlexible) this.unsignedVarint(size + 1);
    else this.int32(size);
  }
}

function isDefault(field: FieldLayout, value: unknown): boolean {
  if (value === undefined || value === field.default) return true;
  if (value === null || field.default === null) return false;
  if (field.isArray) return (value as readonly unknown[]).length === 0;
  return (
    field.type === 'struct' &&
    field.layout.regularFields.every((layout) => isDefault(layout, (value as Struct)[layout.name]))
  );
}
