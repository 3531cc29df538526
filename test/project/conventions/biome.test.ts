// A wrong glob or option in biome.json turns a rule off silently. This lints sample files to show that each one fires.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { inFolder } from '../../support/cli.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));

type Sample = readonly [path: string, text: string, rule: string | null];

const globals = [
  'Buffer',
  'console',
  'process',
  'globalThis',
  'performance',
  'setTimeout',
  'setInterval',
  'setImmediate',
];
const usesNode = "import 'node:fs'; use(process.argv, Buffer, setTimeout);";
const functionOf = (lines: number) => `export function f() {\n${'a();\n'.repeat(lines)}}`;

const samples: readonly Sample[] = [
  ['simulator/engine/a.ts', "import type { B } from './b.ts'; export type A = B[];", 'noImportCycles'],
  ['simulator/engine/b.ts', "import type { A } from './a.ts'; export type B = A[];", 'noImportCycles'],
  ['cli/c.ts', "export const d = import('./d.ts');", 'noImportCycles'],
  ['cli/d.ts', "import './c.ts';", 'noImportCycles'],
  ['simulator/engine/short.ts', 'a();\n'.repeat(400), null],
  ['simulator/engine/long.ts', 'a();\n'.repeat(401), 'noExcessiveLinesPerFile'],
  ['page/long.tsx', 'a(<b />);\n'.repeat(401), 'noExcessiveLinesPerFile'],
  ['course/short-function.ts', functionOf(100), null],
  ['course/long-function.ts', functionOf(101), 'noExcessiveLinesPerFunction'],
  ['page/node.tsx', "import 'node:fs';", 'noRestrictedImports'],
  ['cli/ternary.ts', 'use(a ? 1 : b ? 2 : 3);', 'noNestedTernary'],
  ['cli/declarators.ts', 'const a = 1, b = 2; use(a, b);', 'useSingleVarDeclarator'],
  ['cli/log.ts', 'console.log(1);', 'noConsole'],
  ['index.ts', "import 'node:url';", 'noRestrictedImports'],
  ['course/lazy.ts', "await import('node:fs/promises');", 'noRestrictedImports'],
  ['course/type.ts', "import type { Stats } from 'node:fs'; export type S = Stats;", 'noRestrictedImports'],
  ['course/bare.ts', "import 'fs';", 'useNodejsImportProtocol'],
  ['course/direct.ts', "import '../common/platform/node/host.ts';", 'noRestrictedImports'],
  ...globals.map((name): Sample => [`simulator/engine/${name}.ts`, `use(${name});`, 'noRestrictedGlobals']),
  ['simulator/engine/virtual.ts', 'for (const process of processes) process.alive = false;', null],
  ['common/platform/node/host.ts', usesNode, null],
  ['cli/main.ts', usesNode, null],
  ['build.ts', usesNode, null],
];

test('Biome enforces the project conventions', async () => {
  const { stdout } = await inFolder(async (folder) => {
    for (const name of ['biome.json', '.gitignore']) cpSync(join(root, name), join(folder, name));
    for (const [path, text] of samples) {
      mkdirSync(dirname(join(folder, 'src', path)), { recursive: true });
      writeFileSync(join(folder, 'src', path), text);
    }
    const args = ['lint', '--reporter=github', '--max-diagnostics=none'];
    return spawnSync(process.execPath, [join(root, 'node_modules/@biomejs/biome/bin/biome'), ...args], {
      cwd: folder,
      encoding: 'utf8',
    });
  });
  const found = [...stdout.replaceAll('\\', '/').matchAll(/(\w+),file=[^,]*src\/([^,]+)/g)].map(
    ([, rule, path]) => `${path}: ${rule}`,
  );
  expect(found.sort()).toEqual(samples.flatMap(([path, , rule]) => (rule ? [`${path}: ${rule}`] : [])).sort());
});
