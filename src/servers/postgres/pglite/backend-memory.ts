import { assert } from '../../../common/base/assert.js';

/** The memory and the exports of one instance of PostgreSQL's WebAssembly module. Pointers have 32 bits. */
export class BackendMemory {
  /** Set once the module is instantiated. */
  exports: Readonly<Record<string, unknown>> = {};
  module: unknown = null;
  #view: DataView<ArrayBuffer> | null = null;
  readonly #addresses = new Map<string, number>();

  /** `memory.buffer` is replaced whenever the memory grows. */
  constructor(readonly memory: { readonly buffer: ArrayBuffer }) {}

  get view(): DataView<ArrayBuffer> {
    const { buffer } = this.memory;
    if (this.#view?.buffer !== buffer) this.#view = new DataView(buffer);
    return this.#view;
  }

  /** The address of an exported C variable. */
  address(name: string): number {
    const cached = this.#addresses.get(name);
    if (cached !== undefined) return cached;
    const { value } = Object(this.exports[name]);
    assert(typeof value === 'number', `PostgreSQL exports no ${name}`);
    this.#addresses.set(name, value);
    return value;
  }

  /** The value of an exported C variable. */
  variable(name: string): number {
    return this.read(this.address(name));
  }

  /** Calls an exported C function. */
  call(name: string, ...values: number[]): number {
    const found = this.exports[name];
    assert(typeof found === 'function', `PostgreSQL exports no ${name}`);
    return found(...values);
  }

  read(at: number): number {
    return this.view.getUint32(at, true);
  }

  write(at: number, value: number): void {
    this.view.setUint32(at, value, true);
  }

  readArray(at: number, length: number): number[] {
    return Array.from({ length }, (_, index) => this.read(at + 4 * index));
  }

  readString(at: number): string {
    if (at === 0) return '';
    const bytes = new Uint8Array(this.memory.buffer, at);
    return new TextDecoder().decode(bytes.slice(0, bytes.indexOf(0)));
  }

  /** Returns the address of a new array. PostgreSQL frees it at the end of the transaction. */
  allocateArray(values: readonly number[]): number {
    const at = this.call('MemoryContextAlloc', this.variable('TopTransactionContext'), 4 * values.length) >>> 0;
    for (const [index, value] of values.entries()) this.write(at + 4 * index, value);
    return at;
  }
}
