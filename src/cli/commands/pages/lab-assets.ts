// The files of the laboratory: our bundles, the lessons, and PostgreSQL from the installed PGlite package.

import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { platform } from '#platform';
import { catalogue } from '../../../app/catalogue.js';
import { extensionBundles } from '../../../postgres/sql/extensions.js';
import type { LabAssets } from '../../../report/html/site.js';

const { packagePath } = platform.files;
const pglite = dirname(createRequire(import.meta.url).resolve('@electric-sql/pglite'));
const compress = promisify(gzip);

export function labAssets(): LabAssets {
  const files = new Map<string, () => Uint8Array | Promise<Uint8Array>>();
  const hash = createHash('sha256');
  for (const name of readdirSync(packagePath('dist/lab/assets')).sort()) {
    const bytes = readFileSync(packagePath(`dist/lab/assets/${name}`));
    hash.update(bytes);
    files.set(name, () => bytes);
  }
  for (const name of ['index.cjs', 'contrib/pageinspect.cjs'])
    files.set(`pglite/${name}`, () => readFileSync(join(pglite, name)));
  const archive = `dist/postgres/${readdirSync(packagePath('dist/postgres')).find((name) => name.endsWith('.tar'))}`;
  const large = Object.entries({
    'pglite/pglite.wasm.gz': join(pglite, 'pglite.wasm'),
    'pglite/pglite.data.gz': join(pglite, 'pglite.data'),
    'data.tar.gz': packagePath(archive),
  });
  const texts = [
    'dist/scenarios.json',
    archive.replace(/tar$/, 'json'),
    ...catalogue().map(({ id }) => `scenarios/${id}.yaml`),
  ];
  const listing = JSON.stringify({
    pgliteVersion: platform.pgliteVersion(),
    sizes: Object.fromEntries(large.map(([name, path]) => [name, statSync(path).size])),
    files: Object.fromEntries(texts.map((name) => [name, readFileSync(packagePath(name), 'utf8')])),
  });
  files.set('files.json.gz', () => compress(listing));
  // Many hosts compress only text, or nothing.
  for (const [name, path] of large) files.set(name, () => compress(readFileSync(path)));
  for (const name of extensionBundles.values())
    files.set(`pglite/${name}.tar.gz`, () => readFileSync(join(pglite, `${name}.tar.gz`)));
  files.set('pglite/licence.txt', () => readFileSync(join(pglite, '../LICENSE')));
  return { folder: `assets/lab-${hash.update(listing).digest('hex').slice(0, 12)}/`, files };
}
