import { platform } from '#platform';

const blockBytes = 512;

/** The files in one of PGlite's extension archives, by path. PGlite itself unpacks them only while it starts. */
export function extensionFiles(bundle: string): Map<string, Uint8Array> {
  const tar = platform.pgliteBundle(bundle);
  const field = (start: number, length: number) =>
    new TextDecoder().decode(tar.subarray(start, start + length)).split('\0', 1)[0] ?? '';
  const files = new Map<string, Uint8Array>();
  // A tar header has the path at offset 0, the octal size at 124, and the type at 156.
  for (let header = 0; tar[header]; ) {
    const size = Number.parseInt(field(header + 124, 12), 8);
    const data = header + blockBytes;
    if (field(header + 156, 1) === '0') files.set(field(header, 100), tar.subarray(data, data + size));
    header = data + Math.ceil(size / blockBytes) * blockBytes;
  }
  return files;
}
