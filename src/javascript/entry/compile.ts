// Compiles a file once, into a function that each start calls.

import { SourceMap } from 'node:module';
import { compileFunction } from 'node:vm';
import { findPackageName } from '../call-stack.ts';
import { isKafkajsFile } from '../kafka/kafkajs-files.ts';
import type { Transformed } from './compiler.ts';
import { redirectImports } from './dynamic-imports.ts';
import { loadErrors } from './load-error.ts';
import { loaderNames } from './loader-names.ts';
import { findEndOfHelpers, type StaticImport } from './module-syntax.ts';
import { findBuildFormat, findManifest, parseJson, readText } from './project-files.ts';
import { typeScriptFile } from './resolve.ts';
import { readSourceMap } from './source-maps.ts';
import { hasTopLevelAwait, parseOutput, tryParse } from './syntax-tree.ts';
import type { TransformedScript, Transformer } from './transform.ts';

/**
 * How the imports of a file treat CommonJS.
 * - `node`: as Node does. The default export is `module.exports`, also for TypeScript that is built as CommonJS.
 * - `source`: the same, but TypeScript keeps its default export, as in tsx or a bundle.
 * - `require`: tsc turns even `import()` into `require()`.
 */
export type ImportStyle = 'node' | 'source' | 'require';

export interface CompiledFile {
  /** Takes `parameters`, and then the globals of kafkajs. For an ES module, it returns a generator: one step defines the exports, the next runs the code. */
  readonly run: ReturnType<typeof compileFunction>;
  /** Null for CommonJS. */
  readonly imports: readonly StaticImport[] | null;
  readonly importStyle: ImportStyle;
  readonly hasAwait: boolean;
  readonly usesMeta: boolean;
  readonly maps: readonly SourceMap[];
}

const moduleParameters = [loaderNames.import, loaderNames.meta, loaderNames.imports, loaderNames.export];
const parameters = [...moduleParameters, 'exports', 'require', 'module', '__filename', '__dirname'];

const scriptImportStyles = { commonjs: 'require', node: 'node', other: 'source' } as const;

/** For a file that does not compile as CommonJS. If it is no valid module either, the format that reads further wins. */
function isUndeclaredModule(source: string): boolean {
  const asScript = tryParse(source, 'commonjs');
  if (typeof asScript === 'number') {
    const asModule = tryParse(source, 'module');
    return typeof asModule !== 'number' || asModule > asScript;
  }
  // It may only have declared a variable of CommonJS, such as `require`.
  try {
    compileFunction(source);
    return true;
  } catch {
    return false;
  }
}

function listOwnGlobals(file: string): string[] {
  if (isKafkajsFile(file, 'jitter')) return ['Date', 'Math'];
  return isKafkajsFile(file, 'any') ? ['Date'] : [];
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
  return { usesMeta: code.includes(loaderNames.meta), maps: buildMap ? [...ownMaps, buildMap] : ownMaps };
}

function compileCommonJs(file: string, source: string, code = source): CompiledFile {
  const run = compileCode(file, code, [...parameters, ...listOwnGlobals(file)]);
  return {
    ...describeCode(file, source, { code, maps: [] }),
    run,
    imports: null,
    importStyle: 'source',
    hasAwait: false,
  };
}

function compileScript(
  file: string,
  source: string,
  script: TransformedScript,
  importStyle: ImportStyle,
): CompiledFile {
  const { code, prelude, isStrict, namespace } = script;
  // In a block, the file may declare its own `__dirname`.
  const header = `${isStrict ? `'use strict'; ` : ''}{ ${prelude}${namespace ? `${loaderNames.export}(${namespace});` : ''}`;
  const run = compileCode(file, `${header}\n${code}\n}`, parameters, -1);
  return { ...describeCode(file, source, script), run, imports: null, importStyle, hasAwait: false };
}

function compileModule(file: string, source: string, transformer: Transformer, importStyle: ImportStyle): CompiledFile {
  const transformed = transformer.toModule(file, source);
  const { code, prelude, imports, namespace } = transformed;
  const program = parseOutput(file, code);
  const hasAwait = hasTopLevelAwait(program);
  // A cycle may call a hoisted function before the second step, and that function may need the helpers.
  const end = findEndOfHelpers(program);
  const firstStep = `yield ${loaderNames.export}(${namespace});`;
  const body = end > 0 ? `\n${code.slice(0, end)} ${firstStep}${code.slice(end)}` : `${firstStep}\n${code}`;
  const generator = `${hasAwait ? 'async ' : ''}function* () { ${prelude}${body}\n}`;
  const names = typeScriptFile.test(file) ? parameters : moduleParameters;
  const run = compileCode(file, `'use strict'; return (${generator})();`, names, -1);
  return { ...describeCode(file, source, transformed), run, imports, importStyle, hasAwait };
}

function isDeclaredModule(file: string): boolean {
  return /\.m[jt]s$/.test(file) || (!/\.c[jt]s$/.test(file) && findManifest(file)?.type === 'module');
}

function compileTypeScript(file: string, source: string, transformer: Transformer): CompiledFile {
  const format = findBuildFormat(file);
  if (isDeclaredModule(file)) return compileModule(file, source, transformer, format === 'node' ? 'node' : 'source');
  const script = transformer.toCommonJs(file, source, format !== 'other' || file.endsWith('.cts'));
  if (!script) return compileModule(file, source, transformer, 'source');
  return compileScript(file, source, script, scriptImportStyles[format]);
}

/** @throws EntryLoadError */
export function compileFile(file: string, transformer: Transformer): CompiledFile {
  if (file.endsWith('.node')) return compileCommonJs(file, '', 'process.dlopen(module, __filename);');
  const source = readText(file);
  if (file.endsWith('.json')) {
    const literal = JSON.stringify(JSON.stringify(parseJson(file, source)));
    return compileCommonJs(file, '', `module.exports = JSON.parse(${literal});`);
  }
  if (typeScriptFile.test(file)) return compileTypeScript(file, source, transformer);
  if (isDeclaredModule(file)) return compileModule(file, source, transformer, 'source');
  try {
    return compileCommonJs(file, source);
  } catch (error) {
    if (file.endsWith('.cjs') || !isUndeclaredModule(source)) throw error;
    return compileModule(file, source, transformer, 'source');
  }
}
