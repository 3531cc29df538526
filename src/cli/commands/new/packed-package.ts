// A course includes the inbox-sim package that created it, so that its CI workflow and its students can install it from
// there.

import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { globSync } from 'tinyglobby';
import { platform } from '#platform';
import { withoutTestSolutions } from '../../../app/challenge/public-source.js';

const tarBlockBytes = 512;

interface Manifest {
  readonly files: readonly string[];
}

/** This package as a tarball that npm installs. `npm pack` would try to build it, which an installed copy cannot do. */
export function buildTarball(): Promise<Uint8Array> {
  const root = platform.files.packagePath('.');
  const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as Manifest;
  const paths = globSync(['package.json', 'README.md', 'LICENSE', ...manifest.files], { cwd: root }).sort();
  const entries = paths.flatMap((path) => {
    const content = readPublicFile(join(root, path));
    return [tarHeader(path, content.length), content, Buffer.alloc(-content.length & (tarBlockBytes - 1))];
  });
  return promisify(gzip)(Buffer.concat([...entries, Buffer.alloc(2 * tarBlockBytes)]));
}

/** A site offers the tarball for download. */
function readPublicFile(path: string): Buffer {
  return path.endsWith('.yaml') ? Buffer.from(withoutTestSolutions(readFileSync(path, 'utf8'))) : readFileSync(path);
}

/** Builds a POSIX ustar header without an owner or a timestamp. */
function tarHeader(path: string, size: number): Buffer {
  const header = Buffer.alloc(tarBlockBytes);
  const writeOctal = (value: number, at: number, length: number) =>
    header.write(value.toString(8).padStart(length - 1, '0'), at);
  const { dir, base } = posix.parse(`package/${path}`);
  header.write(base, 0, 100);
  writeOctal(path.startsWith('bin/') ? 0o755 : 0o644, 100, 8);
  writeOctal(0, 108, 8);
  writeOctal(0, 116, 8);
  writeOctal(size, 124, 12);
  writeOctal(0, 136, 12);
  header.write('        0', 148);
  header.write('ustar\u000000', 257);
  header.write(dir, 345, 155);
  const checksum = header.reduce((sum, byte) => sum + byte, 0);
  header.write(`${checksum.toString(8).padStart(6, '0')}\0`, 148);
  return header;
}
