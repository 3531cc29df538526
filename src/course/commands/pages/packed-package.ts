// A course or a vitest project includes the inbox-sim package that created it, so that its users and its CI workflow can
// install it from there.

import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { globSync } from 'tinyglobby';
import { platform } from '#platform';
import { withoutTestSolutions } from '../../challenge/public-source.ts';

const tarBlockBytes = 512;

/** The fields of a ustar header that we write. */
const tarFields = {
  name: { offset: 0, length: 100 },
  mode: { offset: 100, length: 8 },
  uid: { offset: 108, length: 8 },
  gid: { offset: 116, length: 8 },
  size: { offset: 124, length: 12 },
  mtime: { offset: 136, length: 12 },
  checksum: { offset: 148, length: 8 },
  type: { offset: 156, length: 1 },
  magicAndVersion: { offset: 257, length: 8 },
  prefix: { offset: 345, length: 155 },
};
type TarField = keyof typeof tarFields;
const regularFileType = '0';

interface Manifest {
  readonly files: readonly string[];
}

/** This package as a tarball that npm installs. `npm pack` would try to build it, which an installed copy cannot do. */
export function buildTarball(): Promise<Uint8Array> {
  const entries = readPackageFiles().flatMap(({ path, content }) => {
    const paddedLength = Math.ceil(content.length / tarBlockBytes) * tarBlockBytes;
    return [tarHeader(path, content.length), content, Buffer.alloc(paddedLength - content.length)];
  });
  const endOfArchive = Buffer.alloc(2 * tarBlockBytes);
  return promisify(gzip)(Buffer.concat([...entries, endOfArchive]));
}

/** The files of the tarball, by their paths in it. */
export function readPackageFiles(): { readonly path: string; readonly content: Buffer }[] {
  const root = platform.files.packagePath('.');
  const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as Manifest;
  const paths = globSync(['package.json', 'README.md', 'LICENSE', ...manifest.files], { cwd: root }).sort();
  return paths.map((path) => ({ path, content: readPublicFile(join(root, path)) }));
}

/** Removes the test solutions from challenges, because students can download the tarball from a site. */
function readPublicFile(path: string): Buffer {
  return path.endsWith('.yaml') ? Buffer.from(withoutTestSolutions(readFileSync(path, 'utf8'))) : readFileSync(path);
}

/** Builds a POSIX ustar header without an owner or a timestamp. */
function tarHeader(path: string, size: number): Buffer {
  const header = Buffer.alloc(tarBlockBytes);
  const writeText = (field: TarField, text: string) =>
    header.write(text, tarFields[field].offset, tarFields[field].length);
  const writeOctal = (field: TarField, value: number) =>
    writeText(field, value.toString(8).padStart(tarFields[field].length - 1, '0'));
  const { dir, base } = posix.parse(`package/${path}`);
  writeText('name', base);
  writeOctal('mode', path.startsWith('bin/') ? 0o755 : 0o644);
  writeOctal('uid', 0);
  writeOctal('gid', 0);
  writeOctal('size', size);
  writeOctal('mtime', 0);
  // The checksum is computed with spaces in its own field.
  writeText('checksum', ' '.repeat(tarFields.checksum.length));
  writeText('type', regularFileType);
  writeText('magicAndVersion', 'ustar\u000000');
  writeText('prefix', dir);
  const checksum = header.reduce((sum, byte) => sum + byte, 0);
  writeText('checksum', `${checksum.toString(8).padStart(6, '0')}\0`);
  return header;
}
