declare module 'lz4js' {
  /** Returns where the written bytes end. */
  export function decompressBlock(from: Uint8Array, to: Uint8Array, start: number, size: number, at: number): number;
}
