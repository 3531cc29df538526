import { posix } from 'node:path';
import { lineOf, type Source } from './source.ts';

export interface Import {
  /** As written: `../base/assert.ts`, `yaml`, `node:fs`. */
  readonly specifier: string;
  /** The imported file, relative to `src`; null for a package. */
  readonly file: string | null;
  readonly line: number;
}

/** `import x from`, `import type x from`, `export x from`, `import 'x'` and `import('x')`; strings are blank in code. */
const importPattern = /\b(?:(?:import|export)\b[^'"`;()]*?\bfrom\s*|import\s*\(?\s*)(['"]) *\1/g;

export function importsOf(source: Source): Import[] {
  return [...source.code.matchAll(importPattern)].map((match) => {
    const quote = match.index + match[0].lastIndexOf(String(match[1]), match[0].length - 2);
    const specifier = source.text.slice(quote + 1, match.index + match[0].length - 1);
    return { specifier, file: fileOf(source.path, specifier), line: lineOf(source, quote) };
  });
}

function fileOf(importer: string, specifier: string): string | null {
  if (!specifier.startsWith('.')) return null;
  return posix.join(posix.dirname(importer), specifier);
}

export function isPackage({ file, specifier }: Import): boolean {
  return file === null && !specifier.startsWith('node:') && specifier !== '#platform';
}

export function packageOf({ specifier }: Import): string {
  return specifier.split('/', specifier.startsWith('@') ? 2 : 1).join('/');
}
