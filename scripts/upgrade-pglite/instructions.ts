// Decodes the body of a WebAssembly function. https://webassembly.github.io/spec/core/binary/instructions.html

import { WasmReader } from '../../src/servers/postgres/backends/wasm-reader.ts';

export const opcodes = {
  call: 0x10,
  localGet: 0x20,
  loadWord: 0x28,
  loadLong: 0x29,
  loadByte: 0x2d,
  storeWord: 0x36,
  constant: 0x41,
} as const;

export interface Instruction {
  readonly opcode: number;
  /** A constant's value, a called function's index, or the offset of a memory access. */
  readonly operand: number;
}

const branchTable = 0x0e;
const miscellaneousPrefix = 0xfc;
/** The size of the operand of `f32.const` and `f64.const`. */
const floatBytes: Readonly<Record<number, number>> = { 67: 4, 68: 8 };
/** After the prefix: `memory.copy` and `memory.fill`. The conversions before them have no operand. */
const miscellaneousOperands: readonly (number | undefined)[] = [0, 0, 0, 0, 0, 0, 0, 0, 2, 1, 2, 1];

/** For each range of opcodes, the number of LEB128 operands. */
const operandCounts: readonly (readonly [first: number, last: number, count: number])[] = [
  [0x00, 0x01, 0], // unreachable, nop
  [0x02, 0x04, 1], // block, loop, if
  [0x05, 0x05, 0], // else
  [0x0b, 0x0b, 0], // end
  [0x0c, 0x0d, 1], // br, br_if
  [0x0f, 0x0f, 0], // return
  [0x10, 0x10, 1], // call
  [0x11, 0x11, 2], // call_indirect
  [0x1a, 0x1b, 0], // drop, select
  [0x20, 0x24, 1], // locals and globals
  [0x28, 0x3e, 2], // loads and stores
  [0x3f, 0x42, 1], // memory.size, memory.grow, integer constants
  [0x45, 0xc4, 0], // arithmetic
];

/** Reads each operand as unsigned, so a negative constant is wrong. No address is negative. */
export function decodeBody(body: Uint8Array): Instruction[] {
  const reader = new WasmReader(body, 0);
  const localGroups = reader.readNumber();
  readLast(reader, 2 * localGroups);
  const instructions: Instruction[] = [];
  while (reader.position < body.length) {
    const opcode = reader.readByte();
    instructions.push({ opcode, operand: readOperand(reader, opcode) });
  }
  return instructions;
}

function readOperand(reader: WasmReader, opcode: number): number {
  const bytes = floatBytes[opcode];
  if (bytes !== undefined) {
    reader.position += bytes;
    return 0;
  }
  if (opcode === branchTable) return readLast(reader, reader.readNumber() + 1);
  const count =
    opcode === miscellaneousPrefix
      ? miscellaneousOperands[reader.readNumber()]
      : operandCounts.find(([first, last]) => opcode >= first && opcode <= last)?.[2];
  if (count === undefined) throw new Error(`the binary has the unknown opcode 0x${opcode.toString(16)}`);
  return readLast(reader, count);
}

/** Reads `count` numbers, and returns the last. */
function readLast(reader: WasmReader, count: number): number {
  let last = 0;
  for (let index = 0; index < count; index++) last = reader.readNumber();
  return last;
}
