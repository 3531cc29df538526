// Writes the type declarations that the library's entry points reach into `dist/types`.

import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, posix } from 'node:path';
import { promisify } from 'node:util';
import { platform } from '#platform';

const { packagePath } = platform.files;

const relativeImportPattern = /(?<=\b(?:from|import\() ?['"])(\.[^'"]+)\.ts(?=['"])/g;
const extensions = { esm: { module: '.js', declaration: '.d.ts' }, cjs: { module: '.cjs', declaration: '.d.cts' } };
const compilerTimeoutMilliseconds = 5 * 60_000;

export async function writeDeclarations(): Promise<void> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'inbox-sim-types-'));
  // `npm run types` checks the types.
  const flags = ['--noEmit', 'false', '--noCheck', '--emitDeclarationOnly', '--outDir', folder.path];
  await promisify(execFile)(process.execPath, [packagePath('node_modules/typescript/bin/tsc'), ...flags], {
    cwd: packagePath('.'),
    timeout: compilerTimeoutMilliseconds,
  });
  copyReachable(folder.path, ['index', 'servers'], 'esm');
  copyReachable(folder.path, ['servers'], 'cjs');
}

function copyReachable(folder: string, entries: readonly string[], format: keyof typeof extensions): void {
  const { module, declaration } = extensions[format];
  const names = new Set(entries);
  for (const name of names) {
    const text = readFileSync(join(folder, `${name}.d.ts`), 'utf8');
    const target = packagePath(`dist/types/${name}${declaration}`);
    mkdirSync(dirname(target), { recursive: true });
    writeFileSync(target, text.replaceAll(relativeImportPattern, `$1${module}`));
    for (const [, imported = ''] of text.matchAll(relativeImportPattern))
      names.add(posix.join(posix.dirname(name), imported));
  }
}
