// Finds the esbuild of the user's project, and runs it.

import { createRequire } from 'node:module';
import { basename } from 'node:path';
import type * as esbuild from 'esbuild';
import { findPackageName } from '../call-stack.ts';
import { loadErrors } from './load-error.ts';
import { resolveAsNode } from './project-files.ts';
import { applyEdits, listTopLevelVariables, parseOutput, readName } from './syntax-tree.ts';

export interface Transformed {
  readonly code: string;
  /** The source maps, from that of the last step. Empty for a package. */
  readonly maps: readonly string[];
}

const minVersion = '0.18';
/** An older version may reject valid syntax, such as import attributes. */
const testedVersion = '0.28';

function isOlder(version: string, other: string): boolean {
  return version.localeCompare(other, 'en', { numeric: true }) < 0;
}

function loadCompiler(file: string, mainFile: string): typeof esbuild {
  let oldVersion: string | undefined;
  for (const parent of [mainFile, import.meta.url]) {
    const path = resolveAsNode('esbuild', parent);
    if (path === null) continue;
    try {
      const compiler: typeof esbuild = createRequire(parent)(path);
      if (isOlder(compiler.version, minVersion)) {
        oldVersion ??= compiler.version;
        continue;
      }
      // esbuild looks for its binary only at the first call.
      compiler.transformSync('');
      return compiler;
    } catch (error) {
      const [reason = ''] = String(Object(error).message).trim().split('\n');
      throw loadErrors.brokenCompiler(file, reason);
    }
  }
  throw oldVersion ? loadErrors.oldCompiler(file, oldVersion, minVersion) : loadErrors.noCompiler(file);
}

/** Without `esModuleInterop`, TypeScript lets a file call the `express` of `import * as express`. */
function keepNamespacesCallable(file: string, code: string, warnings: readonly esbuild.Message[]): string {
  const called = warnings.flatMap(({ id, location }) => {
    if (id !== 'call-import-namespace' || !location) return [];
    const { lineText, column, length } = location;
    return Buffer.from(lineText).toString('utf8', column, column + length);
  });
  if (called.length === 0) return code;
  const edits = listTopLevelVariables(parseOutput(file, code)).flatMap(({ id, init }) => {
    if (!called.includes(readName(id)) || init?.type !== 'CallExpression') return [];
    const [required] = readName(init.callee).startsWith('__toESM') ? init.arguments : [];
    return required ? { start: init.start, end: init.end, text: code.slice(required.start, required.end) } : [];
  });
  return applyEdits(code, edits);
}

export class Compiler {
  readonly mainFile: string;
  #esbuild: typeof esbuild | null = null;

  constructor(mainFile: string) {
    this.mainFile = mainFile;
  }

  /** @throws EntryLoadError */
  run(file: string, source: string, options: esbuild.TransformOptions): Transformed {
    this.#esbuild ??= loadCompiler(file, this.mainFile);
    try {
      const { code, map, warnings } = this.#esbuild.transformSync(source, {
        ...options,
        platform: 'node',
        charset: 'utf8',
        legalComments: 'none',
        sourcefile: basename(file),
        sourcemap: findPackageName(file) === null,
        sourcesContent: false,
      });
      return { code: keepNamespacesCallable(file, code, warnings), maps: map ? [map] : [] };
    } catch (error) {
      const [message] = (error as Partial<esbuild.TransformFailure>).errors ?? [];
      if (!message) throw error;
      const { version } = this.#esbuild;
      const line = message.location?.line;
      if (isOlder(version, testedVersion)) throw loadErrors.syntaxInOldCompiler(file, line, message.text, version);
      throw loadErrors.syntax(file, line, message.text);
    }
  }
}
