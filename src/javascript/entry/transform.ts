// Turns TypeScript and ES modules into function bodies. Node never frees a real ES module, so it cannot be reloaded.

import type { Program } from 'acorn';
import type * as esbuild from 'esbuild';
import { Compiler, type Transformed } from './compiler.ts';
import { loadErrors } from './load-error.ts';
import { loaderNames } from './loader-names.ts';
import {
  type ExtractedModule,
  extractModule,
  hasConvertedExports,
  type ImportWriter,
  type StaticImport,
} from './module-syntax.ts';
import { findCompilerOptions } from './project-files.ts';
import { typeScriptFile } from './resolve.ts';
import { hasTopLevelAwait, listNodes, listTopLevelVariables, parseOutput, readName } from './syntax-tree.ts';

export interface TransformedModule extends Transformed {
  /** See `ExtractedModule`. */
  readonly prelude: string;
  /** The code finds their namespaces in the properties `at0` and so on of `loaderNames.imports`. */
  readonly imports: readonly StaticImport[];
  /** An object literal with a getter for each export. */
  readonly namespace: string;
}

export interface TransformedScript extends Transformed {
  /** See `ExtractedModule`. */
  readonly prelude: string;
  readonly isStrict: boolean;
  /** An object literal with a getter for each export. Null if the code sets its exports itself. */
  readonly namespace: string | null;
}

interface Converted extends Transformed {
  readonly program: Program;
}

const linkedImports: ImportWriter = {
  name: (index) => `${loaderNames.imports}.at${index}`,
  replace: () => '',
};

/** Names the method of `TypeScriptImports` that does what tsc writes for the statement. */
function chooseImportMethod({ exportsAll, names }: StaticImport): string {
  if (exportsAll) return 'exportAll';
  if (!names.includes('default') && !names.includes(null)) return 'require';
  return names.every((name) => name === 'default') ? 'importDefault' : 'importAll';
}

const requiredImports: ImportWriter = {
  name: (index) => `${loaderNames.imports}${index}`,
  replace: (statement, index) =>
    `const ${requiredImports.name(index)} = ${loaderNames.imports}.${chooseImportMethod(statement)}(${JSON.stringify(statement.specifier)});`,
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
    const { code, maps, program } = hoisted;
    const isStrict = program.body.some((node) => 'directive' in node && node.directive === 'use strict');
    // tsc cannot build `import.meta` as CommonJS, so another tool runs this file.
    if (!isBuiltByTsc || listNodes(program).some((node) => readName(node) === loaderNames.meta))
      return { code, maps, prelude: '', isStrict, namespace: null };
    const hasExports = hasConvertedExports(program);
    // As an ES module, a file that sets `module.exports` would be wrapped in a function.
    const converted = this.#convert(file, source, hasExports ? 'esm' : undefined);
    // tsc keeps an exported variable in `exports`, where a cycle finds it undefined.
    const module = extractModule(converted.code, converted.program, requiredImports, () => 'var');
    return {
      ...this.#bindImports(file, module, converted),
      prelude: module.prelude,
      isStrict: isStrict || hasExports || module.imports.length > 0,
      namespace: hasExports ? module.getters : null,
    };
  }

  toModule(file: string, source: string): TransformedModule {
    const converted = this.#convertToModule(file, source);
    // esbuild adds a `var` for `export default`, but a cycle that reads it too early must get an error.
    const module = extractModule(converted.code, converted.program, linkedImports, (variable, name) =>
      name === 'default' && !source.includes(variable) ? 'let' : null,
    );
    const { prelude, imports, getters } = module;
    return { ...this.#bindImports(file, module, converted), prelude, imports, namespace: getters };
  }

  /** esbuild takes a file that mentions `module` and exports nothing for CommonJS, and adds a default export. */
  #convertToModule(file: string, source: string): Converted {
    const converted = this.#convert(file, source, 'esm');
    const isWrapped = converted.program.body.some(({ type }) => type === 'ExportDefaultDeclaration');
    return isWrapped ? this.#convert(file, `${source}\nexport {};`, 'esm') : converted;
  }

  #convertToCommonJs(file: string, source: string): Converted | null {
    try {
      return this.#convert(file, source, 'cjs');
    } catch (error) {
      if (hasTopLevelAwait(this.#convert(file, source, undefined).program)) return null;
      throw error;
    }
  }

  #bindImports(file: string, { body, bindings }: ExtractedModule, converted: Transformed): Transformed {
    const { code, maps } = this.#compiler.run(file, body, { define: bindings });
    return { code, maps: [...maps, ...converted.maps] };
  }

  #convert(file: string, source: string, format: esbuild.Format | undefined): Converted {
    const isTypeScript = typeScriptFile.test(file);
    const compilerOptions = (isTypeScript && findCompilerOptions(file)) || {};
    // esbuild would follow an inline map by itself, but it reads only the last such comment.
    const ending = source.includes('sourceMappingURL=') ? '\n//# sourceMappingURL=none' : '';
    const result = this.#compiler.run(file, source.replace(/^#!.*/, '') + ending, {
      ...(isTypeScript && { loader: file.endsWith('x') ? 'tsx' : 'ts' }),
      ...(format && { format }),
      target: `node${process.versions.node}`,
      define: { 'import.meta': loaderNames.meta },
      keepNames: true,
      tsconfigRaw: JSON.stringify({ compilerOptions }),
    });
    const program = parseOutput(file, result.code);
    const hasDecorators = listTopLevelVariables(program).some(({ id }) => readName(id) === '__decorateClass');
    if (compilerOptions.emitDecoratorMetadata && hasDecorators) throw loadErrors.decoratorMetadata(file);
    return { ...result, program };
  }
}
