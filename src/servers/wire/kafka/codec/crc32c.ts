const reversedPolynomial = 0x82f63b78;

/** Lookup tables for slicing-by-8. Table `n` holds the CRC of each byte followed by `n` zero bytes. */
const tables = new Int32Array(8 * 256);
const entry = (index: number) => tables[index] as number;

for (let byte = 0; byte < 256; byte++) {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ reversedPolynomial : crc >>> 1;
  tables[byte] = crc;
}
for (let index = 256; index < tables.length; index++) {
  const previousTableEntry = entry(index - 256);
  tables[index] = (previousTableEntry >>> 8) ^ entry(previousTableEntry & 0xff);
}

/** Computes CRC-32C (Castagnoli) as a signed integer. Node provides only the IEEE CRC-32. */
export function crc32c(bytes: Uint8Array): number {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  let crc = -1;
  let offset = 0;
  for (const lastBlockStart = bytes.length - 8; offset <= lastBlockStart; offset += 8) {
    const low = crc ^ view.getInt32(offset, true);
    const high = view.getInt32(offset + 4, true);
    // Each byte uses the table for the number of bytes that follow it in the block: 0x700 is the start of table 7.
    crc =
      entry(0x700 + (low & 0xff)) ^
      entry(0x600 + ((low >>> 8) & 0xff)) ^
      entry(0x500 + ((low >>> 16) & 0xff)) ^
      entry(0x400 + (low >>> 24)) ^
      entry(0x300 + (high & 0xff)) ^
      entry(0x200 + ((high >>> 8) & 0xff)) ^
      entry(0x100 + ((high >>> 16) & 0xff)) ^
      entry(high >>> 24);
  }
  for (; offset < bytes.length; offset++) crc = (crc >>> 8) ^ entry((crc ^ view.getUint8(offset)) & 0xff);
  return ~crc;
}
