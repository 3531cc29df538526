// The playground's files: our bundles, the lessons, and PostgreSQL from the installed PGlite package.
// Paths call the playground `lab`, its former name.

import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { platform } from '#platform';
import { extensionBundles } from '../../../servers/postgres/sql/extensions.ts';
import { bundledPath, catalog } from '../../../simulator/catalog/catalog.ts';
import { withoutTestSolutions } from '../../challenge/public-source.ts';
import type { PlaygroundAssets } from '../../site/site.ts';

const { packagePath } = platform.files;
const pgliteFolder = dirname(createRequire(import.meta.url).resolve('@electric-sql/pglite'));
const compress = promisify(gzip);

export function playgroundAssets(): PlaygroundAssets {
  const archive = `dist/postgres/${readdirSync(packagePath('dist/postgres')).find((name) => name.endsWith('.tar'))}`;
  const bundles = readdirSync(packagePath('dist/lab/assets'))
    .sort()
    .map((name) => ({ name, path: packagePath(`dist/lab/assets/${name}`) }));
  const assets = [...bundles, { name: 'data.tar.gz', path: packagePath(archive) }, ...pgliteAssets()];
  const indexFiles = ['dist/scenarios.json', 'dist/course.json'];
  const read = (name: string) => readFileSync(packagePath(name), 'utf8');
  const scenarios = catalog().map(bundledPath);
  const manifest = JSON.stringify({
    pgliteVersion: platform.pgliteVersion(),
    sizes: Object.fromEntries(assets.map(({ name, path }) => [name, statSync(path).size])),
    files: Object.fromEntries([
      ...indexFiles.map((name) => [name, read(name)]),
      ...scenarios.map((name) => [name, withoutTestSolutions(read(name))]),
    ]),
  });
  // The PGlite version and the archive's name identify their contents, which therefore need not be hashed.
  const hash = createHash('sha256').update(manifest).update(archive);
  for (const { path } of bundles) hash.update(readFileSync(path));
  const files = new Map<string, () => Promise<Uint8Array>>([['files.json.gz', () => compress(manifest)]]);
  for (const { name, path } of assets) {
    const needsCompressing = name.endsWith('.gz') && !path.endsWith('.gz');
    files.set(name, async () => (needsCompressing ? compress(readFileSync(path)) : readFileSync(path)));
  }
  return { folder: `assets/lab-${hash.digest('hex').slice(0, 12)}/`, files };
}

/**
 * Returns each PGlite file's name in the site and its path on disk. Large files are precompressed, because many hosts
 * do not compress them.
 */
function pgliteAssets(): { readonly name: string; readonly path: string }[] {
  const file = (name: string, source = name) => ({ name: `pglite/${name}`, path: join(pgliteFolder, source) });
  return [
    file('index.cjs'),
    file('pglite.wasm.gz', 'pglite.wasm'),
    file('pglite.data.gz', 'pglite.data'),
    ...[...new Set(extensionBundles.values())].map((name) => file(`${name}.tar.gz`)),
    file('licence.txt', '../LICENSE'),
  ];
}
