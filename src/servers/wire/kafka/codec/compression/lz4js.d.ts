declare module 'lz4js' {
  /** Returns the end offset of the output. */
  export function decompressBlock(from: Uint8Array, to: Uint8Array, start: number, size: number, at: number): number;
}
