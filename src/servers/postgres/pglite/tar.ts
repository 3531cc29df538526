import type { Files } from '../backends/cluster.ts';

const blockBytes = 512;
const headerFields = {
  path: { offset: 0, length: 100 },
  octalSize: { offset: 124, length: 12 },
  type: { offset: 156, length: 1 },
};
const entryTypes = { file: '0', folder: '5' };

/** The files and folders of an uncompressed tar. The files are views of `tar`, not copies. */
export function readTar(tar: Uint8Array): Files {
  const decoder = new TextDecoder();
  const readField = (headerStart: number, name: keyof typeof headerFields) => {
    const { offset, length } = headerFields[name];
    const [text = ''] = decoder
      .decode(tar.subarray(headerStart + offset, headerStart + offset + length))
      .split('\0', 1);
    return text;
  };
  const files = new Map<string, Uint8Array | null>();
  let headerStart = 0;
  // A block of zeros ends the archive.
  while (tar[headerStart]) {
    const size = Number.parseInt(readField(headerStart, 'octalSize'), 8);
    const dataStart = headerStart + blockBytes;
    const path = readField(headerStart, 'path').replace(/^\//, '');
    const type = readField(headerStart, 'type');
    // A plain view, because `slice()` of Node's Buffer does not copy.
    if (type === entryTypes.file) files.set(path, new Uint8Array(tar.buffer, tar.byteOffset + dataStart, size));
    if (type === entryTypes.folder) files.set(path, null);
    headerStart = dataStart + Math.ceil(size / blockBytes) * blockBytes;
  }
  return files;
}
