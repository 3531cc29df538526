// Turns TypeScript and ES modules into function bodies. Node never frees a real ES module, so it cannot be reloaded.

import type * as esbuild from 'esbuild';
import { Compiler, type Transformed } from './compiler.js';
import { loadErrors } from './load-error.js';
import {
  type ExtractedModule,
  extractModule,
  type ImportWriter,
  redeclare,
  type StaticImport,
} from './module-syntax.js';
import { findCompilerOptions } from './project-files.js';
import { typeScriptFile } from './resolve.js';

export interface TransformedModule extends Transformed {
  /** The code names their namespaces `$imports.at0` and so on. */
  readonly imports: readonly StaticImport[];
  /** An object literal with a getter for each export. */
  readonly namespace: string;
}

export interface TransformedScript extends Transformed {
  readonly isStrict: boolean;
  /** An object literal with a getter for each export. Null if the code sets its exports itself. */
  readonly namespace: string | null;
}

const linkedImports: ImportWriter = {
  name: (index) => `$imports.at${index}`,
  replace: () => '',
};

/** Names the method of `TypeScriptImports` that does what tsc writes for the statement. */
function chooseImportMethod({ exportsAll, names }: StaticImport): string {
  if (exportsAll) return 'exportAll';
  if (!names.includes('default') && !names.includes('*')) return 'require';
  return names.every((name) => name === 'default') ? 'importDefault' : 'importAll';
}

const requiredImports: ImportWriter = {
  name: (index) => `$import${index}`,
  replace: (statement, index) =>
    `const $import${index} = $imports.${chooseImportMethod(statement)}(${JSON.stringify(statement.specifier)});`,
};

export class Transformer {
  readonly #compiler: Compiler;

  constructor(mainFile: string) {
    this.#compiler = new Compiler(mainFile);
  }

  /**
   * esbuild runs all imports first, as in an ES module, but tsc leaves each in its place.
   * Returns null if the file has a top-level `await`.
   */
  toCommonJs(file: string, source: string, isBuiltByTsc: boolean): TransformedScript | null {
    const hoisted = this.#convertToCommonJs(file, source);
    if (!hoisted) return null;
    const isStrict = hoisted.code.startsWith('"use strict";');
    // tsc cannot build `import.meta` as CommonJS, so another tool runs this file.
    if (!isBuiltByTsc || /\$meta\b/.test(hoisted.code)) return { ...hoisted, isStrict, namespace: null };
    const hasExports = /^module\.exports = __toCommonJS\d*\(/m.test(hoisted.code);
    // As an ES module, a file that sets `module.exports` would be wrapped in a function.
    const converted = this.#convert(file, source, hasExports ? 'esm' : undefined);
    const module = extractModule(converted.code, requiredImports);
    // tsc keeps an exported variable in `exports`, where a cycle finds it undefined.
    const body = redeclare(module.body, [...module.exported.values()], 'var');
    return {
      ...this.#bindImports(file, { ...module, body }, converted),
      isStrict: isStrict || hasExports || module.imports.length > 0,
      namespace: hasExports ? module.getters : null,
    };
  }

  toModule(file: string, source: string): TransformedModule {
    const converted = this.#convert(file, source, 'esm');
    const module = extractModule(converted.code, linkedImports);
    // esbuild adds a `var` for `export default`, but a cycle that reads it too early must get an error.
    const local = module.exported.get('default');
    const body = local && !source.includes(local) ? redeclare(module.body, [local], 'let') : module.body;
    const bound = this.#bindImports(file, { ...module, body }, converted);
    return { ...bound, imports: module.imports, namespace: module.getters };
  }

  #convertToCommonJs(file: string, source: string): Transformed | null {
    try {
      return this.#convert(file, source, 'cjs');
    } catch (error) {
      if (/top-level await/i.test(String(error))) return null;
      throw error;
    }
  }

  #bindImports(file: string, { body, bindings }: ExtractedModule, converted: Transformed): Transformed {
    const { code, maps } = this.#compiler.run(file, body, { define: bindings });
    return { code, maps: [...maps, ...converted.maps] };
  }

  #convert(file: string, source: string, format: esbuild.Format | undefined): Transformed {
    const isTypeScript = typeScriptFile.test(file);
    const compilerOptions = (isTypeScript && findCompilerOptions(file)) || {};
    const result = this.#compiler.run(file, source.replace(/^#!.*/, ''), {
      ...(isTypeScript && { loader: file.endsWith('x') ? 'tsx' : 'ts' }),
      ...(format && { format }),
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
}
