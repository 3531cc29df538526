// `tsc` writes one module for each source file into `out`. The build and the unit tests run them; they are not shipped.

import { existsSync, mkdirSync, readdirSync, readFileSync, unlinkSync, writeFileSync } from 'node:fs';
import { dirname, posix } from 'node:path';
import { platform } from '#platform';

const { packagePath } = platform.files;

const compiledFilePattern = /^(.*?)(?:\.d\.ts|\.js|\.js\.map)$/;
const relativeImportPattern = /\b(?:from|import\() ?['"](\.[^'"]+)\.js['"]/g;

/** Deletes the output of deleted source files. `tsc` keeps it, so a test could still import it. */
export function removeOrphanedModules(): void {
  for (const file of readdirSync(packagePath('out'), { recursive: true, encoding: 'utf8' })) {
    const [, name] = compiledFilePattern.exec(file) ?? [];
    if (name !== undefined && !existsSync(packagePath(`src/${name}.ts`))) unlinkSync(packagePath(`out/${file}`));
  }
}

/** Copies the declarations that the library's entry points reach into `dist/types`. */
export function copyDeclarations(): void {
  copyReachable(['index.d.ts', 'servers.d.ts'], 'esm');
  copyReachable(['servers.d.ts'], 'cjs');
}

function copyReachable(entries: readonly string[], format: 'esm' | 'cjs'): void {
  const files = new Set(entries);
  for (const file of files) {
    const text = readFileSync(packagePath(`out/${file}`), 'utf8').replaceAll(/\.ts(?=['"])/g, '.js');
    const target = packagePath(`dist/types/${file}`);
    mkdirSync(dirname(target), { recursive: true });
    if (format === 'esm') writeFileSync(target, text);
    else writeFileSync(target.replace(/ts$/, 'cts'), text.replaceAll(/\.js(?=['"])/g, '.cjs'));
    for (const [, name] of text.matchAll(relativeImportPattern))
      files.add(posix.join(posix.dirname(file), `${name}.d.ts`));
  }
}
