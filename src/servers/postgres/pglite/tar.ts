import type { Files } from '../backends/cluster.js';

const blockBytes = 512;

/** The files and folders of an uncompressed tar. The files are views of `tar`, not copies. */
export function readTar(tar: Uint8Array): Files {
  const decoder = new TextDecoder();
  const field = (start: number, length: number) =>
    decoder.decode(tar.subarray(start, start + length)).split('\0', 1)[0] ?? '';
  const files = new Map<string, Uint8Array | null>();
  // A tar header has the path at offset 0, the octal size at 124, and the type at 156.
  for (let header = 0; tar[header]; ) {
    const size = Number.parseInt(field(header + 124, 12), 8);
    const data = header + blockBytes;
    const path = field(header, 100).replace(/^\//, '');
    const type = field(header + 156, 1);
    // A plain view, because `slice()` of Node's Buffer does not copy.
    if (type === '0') files.set(path, new Uint8Array(tar.buffer, tar.byteOffset + data, size));
    if (type === '5') files.set(path, null);
    header = data + Math.ceil(size / blockBytes) * blockBytes;
  }
  return files;
}
