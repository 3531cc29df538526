import { assume } from './assumptions.ts';
import { privateVariables } from './pglite-build.ts';

/** `end` is exclusive. */
export type Range = readonly [start: number, end: number];

export type WasmExports = Readonly<Record<string, unknown>>;

const utf8 = new TextDecoder();

/** The memory, the C variables and the C functions of PostgreSQL's WebAssembly instance. Pointers have 32 bits. */
export class Memory {
  readonly wasmMemory: { readonly buffer: ArrayBuffer };
  readonly exports: WasmExports;
  #bytes = new Uint8Array(0);
  #view = new DataView(this.#bytes.buffer);
  readonly #addresses = new Map<string, number>(Object.entries(privateVariables));

  constructor(wasmMemory: { readonly buffer: ArrayBuffer }, exports: WasmExports) {
    this.wasmMemory = wasmMemory;
    this.exports = exports;
  }

  /** Do not keep the result: it becomes empty when the memory grows. */
  get bytes(): Uint8Array {
    this.#refreshViews();
    return this.#bytes;
  }

  get view(): DataView {
    this.#refreshViews();
    return this.#view;
  }

  #refreshViews(): void {
    if (this.#bytes.length > 0) return;
    this.#bytes = new Uint8Array(this.wasmMemory.buffer);
    this.#view = new DataView(this.wasmMemory.buffer);
  }

  read(address: number): number {
    return this.view.getUint32(address, true);
  }

  write(address: number, value: number): void {
    this.view.setUint32(address, value, true);
  }

  readString(address: number): string {
    return utf8.decode(this.bytes.subarray(address, this.bytes.indexOf(0, address)));
  }

  addressOf(variable: string): number {
    const address = this.#addresses.get(variable) ?? Object(this.exports[variable]).value;
    assume(typeof address === 'number', `it exports the variable ${variable}`);
    this.#addresses.set(variable, address);
    return address;
  }

  /** Reads a 32-bit variable. */
  get(variable: string): number {
    return this.read(this.addressOf(variable));
  }

  set(variable: string, value: number): void {
    this.write(this.addressOf(variable), value);
  }

  /** Calls a C function. Strings are passed on the stack, and a `Datum` is a bigint. */
  call(name: string, ...values: readonly (number | bigint | string)[]): number {
    const target = this.exports[name];
    assume(typeof target === 'function', `it exports the function ${name}`);
    if (values.every((value) => typeof value !== 'string')) return target(...values);
    const stack = this.stackPointer;
    const result = target(...values.map((value) => (typeof value === 'string' ? this.#pushString(value) : value)));
    this.stackPointer = stack;
    return result;
  }

  callPointer(pointer: number, value = 0): void {
    const table = this.exports.__indirect_function_table as { get(index: number): (value: number) => void };
    table.get(pointer)(value);
  }

  get stackPointer(): number {
    return this.call('emscripten_stack_get_current');
  }

  set stackPointer(address: number) {
    this.call('_emscripten_stack_restore', address);
  }

  #pushString(text: string): number {
    const encoded = new TextEncoder().encode(`${text}\0`);
    const address = this.call('_emscripten_stack_alloc', encoded.length);
    this.bytes.set(encoded, address);
    return address;
  }
}
