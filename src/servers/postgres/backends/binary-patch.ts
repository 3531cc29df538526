// Redirects a few C functions of PGlite to JavaScript. The file on disk is not changed.
// The binary format: https://webassembly.github.io/spec/core/binary/modules.html

import { assume, pgliteBuild } from './pglite-build.ts';

/** The redirected functions. All their parameters and results are 32-bit integers. */
const parameterCounts = { WaitLatch: 4, kill: 2, pgl_shmget: 3, pgl_shmat: 3, pgl_shmdt: 1, pgl_shmctl: 3 };

export type Hook = keyof typeof parameterCounts;

export const hooks = Object.keys(parameterCounts) as readonly Hook[];

/**
 * A new import would renumber all functions, so the hooks share this one, which PostgreSQL does not use. Its first
 * argument is the index in {@link hooks}.
 */
export const hookImport = '__syscall_socket';
const hookImportParameters = 6;

const sections = { imports: 2, exports: 7, code: 10 };
const opcodes = { nop: 0x01, end: 0x0b, call: 0x10, localGet: 0x20, i32Const: 0x41 };
const functionKind = 0;
const preambleBytes = 8;

class Reader {
  readonly bytes: Uint8Array;
  position = preambleBytes;
  readonly #decoder = new TextDecoder();

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  /** Reads an unsigned LEB128 number. */
  readNumber(): number {
    let value = 0;
    for (let scale = 1; ; scale *= 0x80) {
      const byte = this.bytes[this.position++] ?? 0;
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
}

/** Replaces the body of each hook with a call of {@link hookImport}. Works in place, because the binary is large. */
export function redirectHooks(wasm: Uint8Array): void {
  assume(wasm.length === pgliteBuild.wasmBytes, `pglite.wasm has ${pgliteBuild.wasmBytes} bytes`);
  const reader = new Reader(wasm);
  const importedFunctions = readImportedFunctions(reader);
  const indexes = readExportedFunctions(reader).set('kill', pgliteBuild.killFunction);
  const importIndex = importedFunctions.indexOf(hookImport);
  assume(importIndex >= 0, `it imports ${hookImport}`);
  const unpatchedHooks = new Map(hooks.map((hook) => [indexes.get(hook), hook]));
  const end = importedFunctions.length + reader.enterSection(sections.code);
  for (let index = importedFunctions.length; index < end; index++) {
    const length = reader.readNumber();
    const hook = unpatchedHooks.get(index);
    if (hook) writeCall(wasm.subarray(reader.position, reader.position + length), hook, importIndex);
    unpatchedHooks.delete(index);
    reader.position += length;
  }
  assume(unpatchedHooks.size === 0, `it exports ${[...unpatchedHooks.values()].join(', ')}`);
}

function readImportedFunctions(reader: Reader): string[] {
  const names: string[] = [];
  for (let remainingEntries = reader.enterSection(sections.imports); remainingEntries > 0; remainingEntries--) {
    reader.readBlock(); // Skips the module name.
    const name = reader.readName();
    const isFunction = reader.readNumber() === functionKind;
    if (isFunction) names.push(name);
    // A function has a type. The only other import is the memory, with flags, a minimum and a maximum.
    const fieldCount = isFunction ? 1 : 3;
    for (let field = 0; field < fieldCount; field++) reader.readNumber();
  }
  return names;
}

function readExportedFunctions(reader: Reader): Map<string, number> {
  const indexes = new Map<string, number>();
  for (let remainingEntries = reader.enterSection(sections.exports); remainingEntries > 0; remainingEntries--) {
    const name = reader.readName();
    const kind = reader.readNumber();
    const index = reader.readNumber();
    if (kind === functionKind) indexes.set(name, index);
  }
  return indexes;
}

function writeCall(body: Uint8Array, hook: Hook, importIndex: number): void {
  const localCount = 0;
  const code = [localCount, opcodes.i32Const, hooks.indexOf(hook)];
  for (let parameter = 0; parameter < hookImportParameters - 1; parameter++) {
    code.push(...(parameter < parameterCounts[hook] ? [opcodes.localGet, parameter] : [opcodes.i32Const, 0]));
  }
  const targetAsLeb128 = [(importIndex & 0x7f) | 0x80, importIndex >> 7];
  code.push(opcodes.call, ...targetAsLeb128);
  assume(code.length < body.length, `the body of ${hook} has room for a call`);
  body.fill(opcodes.nop).set(code);
  body[body.length - 1] = opcodes.end;
}
