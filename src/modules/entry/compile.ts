// Compiles a file once, into a function that each start calls.

import { SourceMap } from 'node:module';
import { compileFunction } from 'node:vm';
import { findPackageName } from '../call-stack.js';
import { loadErrors } from './load-error.js';
import { findManifest, parseJson, readText } from './project-files.js';
import { typeScriptFile } from './resolve.js';
import { readSourceMap } from './source-maps.js';
import type { StaticImport, Transformed, Transformer } from './transform.js';

export interface CompiledFile {
  /** Takes `parameters`. For an ES module, it returns a generator: one step defines the exports, the next runs the code. */
  readonly run: ReturnType<typeof compileFunction>;
  /** Null for CommonJS. */
  readonly imports: readonly StaticImport[] | null;
  readonly usesMeta: boolean;
  readonly maps: readonly SourceMap[];
}

/** As long as `import`, so that the columns stay the same. */
const importName = '$mport';
const moduleParameters = [importName, '$meta', '$imports', '$export'];
const parameters = [...moduleParameters, 'exports', 'require', 'module', '__filename', '__dirname'];

const importCall = /(?<![\w$#]|[^.]\.)import(?=\s*\()/g;
/** Hides an `import()` from the TypeScript compiler, as in `Function('path', 'return import(path)')`. */
const hiddenImport = /(?:new )?\bFunction(?=\((?:['"]\w+['"],\s*)*['"`][^'"`]*\bimport\()/g;
const hiddenImportStandIn = `((...parts) => eval(String(Function(...parts)).replace(/^|\\bimport(?=\\()/g, (word) => word ? '${importName}' : '0, ')))`;
const moduleSyntax = /import statement|token 'export'|import\.meta|await is only valid/;

function findSyntaxError(code: string): string {
  try {
    compileFunction(code);
    return '';
  } catch (error) {
    return String(error);
  }
}

/** V8 tells a call from the same text in a string, a comment or a method name: only there it expects `import.meta`. */
function redirectImports(source: string): string {
  if (!source.includes('import')) return source;
  const code = source.replace(hiddenImport, () => hiddenImportStandIn);
  const marked = code.replace(importCall, 'import.meta');
  if (marked === code || findSyntaxError(marked) === '') return code;
  return code.replace(importCall, (word, index: number) =>
    findSyntaxError(`${code.slice(0, index)}import.meta`).includes('import.meta') ? importName : word,
  );
}

function compileCode(file: string, code: string, names: readonly string[], lineOffset = 0) {
  try {
    return compileFunction(redirectImports(code), names, { filename: file, lineOffset });
  } catch (error) {
    const { stack, message } = error as SyntaxError;
    throw loadErrors.syntax(file, /^.*:(\d+)\n/.exec(stack ?? '')?.[1], message);
  }
}

function describeCode(file: string, source: string, { code, maps }: Transformed) {
  const buildMap = findPackageName(file) === null ? readSourceMap(file, source) : null;
  const ownMaps = maps.map((map) => new SourceMap(JSON.parse(map)));
  return { usesMeta: code.includes('$meta'), maps: buildMap ? [...ownMaps, buildMap] : ownMaps };
}

function compileCommonJs(file: string, source: string, transformed: Transformed): CompiledFile {
  const run = compileCode(file, transformed.code, parameters);
  return { ...describeCode(file, source, transformed), run, imports: null };
}

function compileModule(file: string, source: string, transformer: Transformer): CompiledFile {
  // esbuild would follow an inline map by itself.
  const transformed = transformer.toModule(file, source.replace(/^\/\/[#@] sourceMappingURL=.*\s*$/m, ''));
  const { code, imports, namespace } = transformed;
  // A static block allows `await` only inside an async function.
  const isAsync = code.includes('await') && findSyntaxError(`(class { static {\n${code}\n} })`) !== '';
  const header = `'use strict'; return (${isAsync ? 'async ' : ''}function* () { yield $export(${namespace});`;
  const names = typeScriptFile.test(file) ? parameters : moduleParameters;
  const run = compileCode(file, `${header}\n${code}\n})();`, names, -1);
  return { ...describeCode(file, source, transformed), run, imports };
}

function isDeclaredModule(file: string): boolean {
  return /\.m[jt]s$/.test(file) || (!/\.c[jt]s$/.test(file) && findManifest(file)?.type === 'module');
}

/** @throws EntryLoadError */
export function compileFile(file: string, transformer: Transformer): CompiledFile {
  if (file.endsWith('.node'))
    return compileCommonJs(file, '', { code: 'process.dlopen(module, __filename);', maps: [] });
  const source = readText(file);
  if (file.endsWith('.json')) {
    const literal = JSON.stringify(JSON.stringify(parseJson(file, source)));
    return compileCommonJs(file, '', { code: `module.exports = JSON.parse(${literal});`, maps: [] });
  }
  if (isDeclaredModule(file)) return compileModule(file, source, transformer);
  if (typeScriptFile.test(file)) {
    const transformed = transformer.toCommonJs(file, source);
    return transformed ? compileCommonJs(file, source, transformed) : compileModule(file, source, transformer);
  }
  try {
    return compileCommonJs(file, source, { code: source, maps: [] });
  } catch (error) {
    if (file.endsWith('.cjs') || !moduleSyntax.test(findSyntaxError(source))) throw error;
    return compileModule(file, source, transformer);
  }
}
