import { sections, WasmReader } from '../../src/servers/postgres/backends/wasm-reader.ts';
import { decodeBody, type Instruction, opcodes } from './instructions.ts';

export interface WasmFunction {
  readonly index: number;
  readonly code: readonly Instruction[];
}

/** The functions, the function table and the initial memory of a WebAssembly binary that has no debug names. */
export class Binary {
  readonly functions: readonly WasmFunction[];
  /** The function index of each C function pointer. */
  readonly table: readonly (number | undefined)[];
  readonly #memory: Buffer;
  readonly #exports: ReadonlyMap<string, number>;

  constructor(wasm: Uint8Array) {
    const reader = new WasmReader(wasm);
    const importCount = reader.readImportedFunctions().length;
    this.#exports = reader.readExportedFunctions();
    this.functions = Array.from({ length: reader.enterSection(sections.code) }, (_, position) => ({
      index: importCount + position,
      code: decodeBody(reader.readBlock()),
    }));
    this.table = readTable(reader);
    this.#memory = readMemory(reader);
  }

  /** Undefined for an imported function. */
  atIndex(index: number | undefined): WasmFunction | undefined {
    return index === undefined ? undefined : this.functions[index - (this.functions[0]?.index ?? 0)];
  }

  exported(name: string): WasmFunction {
    return required(this.atIndex(this.#exports.get(name)), `the exported function ${name}`);
  }

  /** A function that reports errors. It is the only one that uses its own name as a string. */
  named(name: string): WasmFunction {
    const addresses = this.#findAll(Buffer.from(`${name}\0`));
    const users = this.functions.filter(({ code }) =>
      code.some(({ opcode, operand }) => opcode === opcodes.constant && addresses.includes(operand)),
    );
    return required(users.length === 1 ? users[0] : undefined, `the function ${name}`);
  }

  /** A function of SQL. In PostgreSQL's `fmgr_builtins`, its pointer follows the pointer to its name. */
  builtIn(name: string): WasmFunction {
    const [entry] = this.#findAll(Buffer.from(`${name}\0`)).flatMap((address) =>
      this.#findAll(Buffer.from(Uint32Array.of(address).buffer)),
    );
    const pointer = this.#memory.readUInt32LE(required(entry, `the built-in function ${name}`) + 4);
    return required(this.atIndex(this.table[pointer]), `the code of ${name}`);
  }

  /** In the order of the calls. */
  listCallees({ code }: WasmFunction): WasmFunction[] {
    return code.flatMap(({ opcode, operand }) => (opcode === opcodes.call && this.atIndex(operand)) || []);
  }

  #findAll(bytes: Buffer): number[] {
    const addresses: number[] = [];
    for (let at = this.#memory.indexOf(bytes); at >= 0; at = this.#memory.indexOf(bytes, at + 1)) addresses.push(at);
    return addresses;
  }
}

export function required<Value>(value: Value | undefined, description: string): Value {
  if (value === undefined) throw new Error(`could not find ${description} in pglite.wasm`);
  return value;
}

/** Reads the start of an active segment: the flags, `i32.const OFFSET` and `end`. */
function readSegmentOffset(reader: WasmReader): number {
  const isActive = reader.readNumber() === 0 && reader.readByte() === opcodes.constant;
  const offset = required(isActive ? reader.readNumber() : undefined, 'the constant offset of a segment');
  reader.readByte();
  return offset;
}

function readTable(reader: WasmReader): number[] {
  const table: number[] = [];
  for (let segments = reader.enterSection(sections.elements); segments > 0; segments--) {
    const offset = readSegmentOffset(reader);
    const length = reader.readNumber();
    for (let position = 0; position < length; position++) table[offset + position] = reader.readNumber();
  }
  return table;
}

function readMemory(reader: WasmReader): Buffer {
  const segments = Array.from({ length: reader.enterSection(sections.data) }, () => ({
    offset: readSegmentOffset(reader),
    bytes: reader.readBlock(),
  }));
  const memory = Buffer.alloc(Math.max(...segments.map(({ offset, bytes }) => offset + bytes.length + 1)));
  for (const { offset, bytes } of segments) memory.set(bytes, offset);
  return memory;
}
