// Redirects a few C functions of PGlite to JavaScript. The file on disk is not changed.

import { assume } from './assumptions.ts';
import { pgliteBuild } from './pglite-build.ts';
import { sections, WasmReader } from './wasm-reader.ts';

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

const opcodes = { nop: 0x01, end: 0x0b, call: 0x10, localGet: 0x20, i32Const: 0x41 };

/** Replaces the body of each hook with a call of {@link hookImport}. Works in place, because the binary is large. */
export function redirectHooks(wasm: Uint8Array): void {
  assume(wasm.length === pgliteBuild.wasmBytes, `pglite.wasm has ${pgliteBuild.wasmBytes} bytes`);
  const reader = new WasmReader(wasm);
  const importedFunctions = reader.readImportedFunctions();
  const indexes = reader.readExportedFunctions().set('kill', pgliteBuild.killFunction);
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
