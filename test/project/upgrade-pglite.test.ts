import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Binary } from '../../scripts/upgrade-pglite/binary.ts';
import { deriveBuild } from '../../scripts/upgrade-pglite/derive.ts';
import { pgliteBuild, privateVariables } from '../../src/servers/postgres/backends/pglite-build.ts';
import { readText } from '../support/pages.ts';

const readWasm = (name: string) =>
  readFileSync(new URL(`../../node_modules/@electric-sql/pglite/dist/${name}`, import.meta.url));

test('pglite-build.ts has the values that the script derives for the pinned PGlite', { tags: 'slow' }, () => {
  const version = JSON.parse(readText('package.json')).dependencies['@electric-sql/pglite'];
  expect(deriveBuild(version, readWasm('pglite.wasm'))).toEqual({ pgliteBuild, privateVariables });
});

test('a binary without the expected function is refused by its name', () => {
  const initdb = new Binary(readWasm('initdb.wasm'));
  expect(() => initdb.named('ProcSleep')).toThrow('could not find the function ProcSleep in pglite.wasm');
  expect(() => initdb.exported('WaitLatch')).toThrow('could not find the exported function WaitLatch in pglite.wasm');
});
