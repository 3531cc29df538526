// Review a changed snapshot as a compatibility decision. Anything but an addition needs an upgrade step in the changelog.

import '../support/built.ts';
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, test } from 'vitest';

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8').replaceAll('\r', '');

const manifest: { exports: Record<string, { types?: string }> } = JSON.parse(read('package.json'));
const entries = Object.values(manifest.exports).flatMap(({ types }) => (types ? posix.normalize(types) : []));

/** Follows imports only to the API's own types. The trace schema and `test/compat` hold the types of the trace. */
function collectDeclarations(entry: string): string {
  const files = new Set([entry]);
  const sections: string[] = [];
  for (const file of files) {
    const code = read(file).replaceAll(/^ *\/\*\*.*?\*\/\n/gms, '');
    sections.push(`// ${file}\n${code}`);
    for (const [, name] of code.matchAll(/['"](\.[^'"]+)\.js['"]/g)) {
      const imported = posix.join(posix.dirname(file), `${name}.d.ts`);
      if (/\/(?:api|library|serve|javascript)\//.test(imported)) files.add(imported);
    }
  }
  return sections.join('\n');
}

test.each(entries)('%s declares the supported API', async (entry) => {
  await expect(collectDeclarations(entry)).toMatchFileSnapshot(`public-types/${posix.basename(entry, '.d.ts')}.txt`);
});
