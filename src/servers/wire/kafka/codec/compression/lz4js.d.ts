declare module 'lz4js' {
  /** Returns the end offset of the output. */
  export function decompressBlock(
    input: Uint8Array,
    output: Uint8Array,
    inputOffset: number,
    inputSize: number,
    outputOffset: number,
  ): number;
}
