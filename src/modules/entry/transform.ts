// Turns TypeScript and ES modules into function bodies. Node never frees a real ES module, so it cannot be reloaded.

import { createRequire } from 'node:module';
import { basename } from 'node:path';
import type * as esbuild from 'esbuild';
import { findPackageName } from '../call-stack.js';
import { loadErrors } from './load-error.js';
import { findCompilerOptions, resolveAsNode } from './project-files.js';
import { typeScriptFile } from './resolve.js';

export interface StaticImport {
  readonly specifier: string;
  /** Whether it is `export * from`. */
  readonly exportsAll: boolean;
}

export interface Transformed {
  readonly code: string;
  /** The source maps, from that of the last step. Empty for a package. */
  readonly maps: readonly string[];
}

export interface TransformedModule extends Transformed {
  /** The code names their namespaces `$imports.at0` and so on. */
  readonly imports: readonly StaticImport[];
  /** An object literal with a getter for each export. */
  readonly namespace: string;
}

// These rely on how esbuild prints a module. Without template literals, only a statement can start a line.
const importStatement = /^(import|export(?= \*)) (?:([^;]*?) from )?("[^"\n]*"|'[^'\n]*')[^;\n]*;$/gm;
const exportStatement = /^export \{([^;]*)\};$/gm;
const listedName = /("[^"]*"|[^\s,{}]+)(?: as ("[^"]*"|[^\s,{}]+))?/g;

function loadCompiler(file: string, mainFile: string): typeof esbuild {
  for (const parent of [mainFile, import.meta.url]) {
    const path = resolveAsNode('esbuild', parent);
    const compiler: typeof esbuild | null = path === null ? null : createRequire(parent)(path);
    if (compiler && compiler.version.localeCompare('0.18', 'en', { numeric: true }) >= 0) return compiler;
  }
  throw loadErrors.noCompiler(file);
}

const toBlankLines = (statement: string) => statement.replace(/.+/g, '');
const quote = (name: string) => (name.startsWith('"') ? name : `"${name}"`);

/** Without `esModuleInterop`, TypeScript lets a file call the `express` of `import * as express`. */
function keepNamespacesCallable(code: string, warnings: readonly esbuild.Message[]): string {
  const called = warnings.filter(({ id }) => id === 'call-import-namespace').map(({ text }) => text.split('"')[1]);
  return code.replace(/^var (\S+) = __toESM\((require\(.*?\)).*/gm, (line, name: string, call: string) =>
    called.includes(name) ? `var ${name} = ${call};` : line,
  );
}

export class Transformer {
  #compiler: typeof esbuild | null = null;

  constructor(readonly mainFile: string) {}

  /** Returns null if the file has a top-level `await`. */
  toCommonJs(file: string, source: string): Transformed | null {
    try {
      return this.#convert(file, source, 'cjs');
    } catch (error) {
      if (/top-level await/i.test(String(error))) return null;
      throw error;
    }
  }

  toModule(file: string, source: string): TransformedModule {
    const converted = this.#convert(file, source, 'esm');
    const imports: StaticImport[] = [];
    const bindings = new Map<string, string>();
    const getters: string[] = [];
    const body = converted.code
      .replace(importStatement, (statement, keyword: string, clause: string | undefined, specifier: string) => {
        const namespace = `$imports.at${imports.length}`;
        imports.push({ specifier: specifier.slice(1, -1), exportsAll: keyword === 'export' });
        const names = keyword === 'export' ? '' : (clause ?? '').replace(/^(?=[^{*])/, 'default as ');
        for (const [, name = '', local = name] of names.matchAll(listedName))
          bindings.set(local, name === '*' ? namespace : `${namespace}.${name}`);
        return toBlankLines(statement);
      })
      .replace(exportStatement, (statement, names: string) => {
        for (const [, local = '', name = local] of names.matchAll(listedName))
          getters.push(`get ${quote(name)}() { return ${bindings.get(local) ?? local}; }`);
        return toBlankLines(statement);
      });
    const linked = this.#run(file, body, { define: Object.fromEntries(bindings) });
    return { code: linked.code, maps: [...linked.maps, ...converted.maps], imports, namespace: `{ ${getters} }` };
  }

  #convert(file: string, source: string, format: esbuild.Format): Transformed {
    const isTypeScript = typeScriptFile.test(file);
    const compilerOptions = isTypeScript ? findCompilerOptions(file) : {};
    const result = this.#run(file, source.replace(/^#!.*/, ''), {
      ...(isTypeScript && { loader: file.endsWith('x') ? 'tsx' : 'ts' }),
      format,
      target: `node${process.versions.node}`,
      supported: { 'template-literal': false },
      define: { 'import.meta': '$meta' },
      keepNames: true,
      tsconfigRaw: JSON.stringify({ compilerOptions }),
    });
    if (compilerOptions.emitDecoratorMetadata && /^var __decorateClass = /m.test(result.code))
      throw loadErrors.decoratorMetadata(file);
    return result;
  }

  #run(file: string, source: string, options: esbuild.TransformOptions): Transformed {
    try {
      this.#compiler ??= loadCompiler(file, this.mainFile);
      const { code, map, warnings } = this.#compiler.transformSync(source, {
        ...options,
        platform: 'node',
        charset: 'utf8',
        legalComments: 'none',
        sourcefile: basename(file),
        sourcemap: findPackageName(file) === null,
        sourcesContent: false,
      });
      return { code: keepNamespacesCallable(code, warnings), maps: map ? [map] : [] };
    } catch (error) {
      const [message] = (error as Partial<esbuild.TransformFailure>).errors ?? [];
      throw message ? loadErrors.syntax(file, message.location?.line, message.text) : error;
    }
  }
}
