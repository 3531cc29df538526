// The binary format: https://webassembly.github.io/spec/core/binary/modules.html

export const sections = { imports: 2, exports: 7, elements: 9, code: 10, data: 11 };
const functionKind = 0;
const preambleBytes = 8;

export class WasmReader {
  readonly bytes: Uint8Array;
  position: number;
  readonly #decoder = new TextDecoder();

  constructor(bytes: Uint8Array, position = preambleBytes) {
    this.bytes = bytes;
    this.position = position;
  }

  readByte(): number {
    return this.bytes[this.position++] ?? 0;
  }

  /** Reads an unsigned LEB128 number. */
  readNumber(): number {
    let value = 0;
    for (let scale = 1; ; scale *= 0x80) {
      const byte = this.readByte();
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) return value;
    }
  }

  /** Reads bytes that are preceded by their length. */
  readBlock(): Uint8Array {
    const length = this.readNumber();
    this.position += length;
    return this.bytes.subarray(this.position - length, this.position);
  }

  readName(): string {
    return this.#decoder.decode(this.readBlock());
  }

  /** Skips to the section `id`, and returns the number of its entries. */
  enterSection(id: number): number {
    this.position = preambleBytes;
    while (this.position < this.bytes.length) {
      const sectionId = this.readNumber();
      if (sectionId === id) break;
      this.readBlock();
    }
    this.readNumber(); // Skips the section's size.
    return this.readNumber();
  }

  readImportedFunctions(): string[] {
    const names: string[] = [];
    for (let remainingEntries = this.enterSection(sections.imports); remainingEntries > 0; remainingEntries--) {
      this.readBlock(); // Skips the module name.
      const name = this.readName();
      const isFunction = this.readNumber() === functionKind;
      if (isFunction) names.push(name);
      // A function has a type. The only other import is the memory, with flags, a minimum and a maximum.
      const fieldCount = isFunction ? 1 : 3;
      for (let field = 0; field < fieldCount; field++) this.readNumber();
    }
    return names;
  }

  readExportedFunctions(): Map<string, number> {
    const indexes = new Map<string, number>();
    for (let remainingEntries = this.enterSection(sections.exports); remainingEntries > 0; remainingEntries--) {
      const name = this.readName();
      const kind = this.readNumber();
      const index = this.readNumber();
      if (kind === functionKind) indexes.set(name, index);
    }
    return indexes;
  }
}
