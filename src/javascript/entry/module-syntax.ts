// Takes the `import` and `export` statements out of esbuild's output. Every other line keeps its number.

import type { AnyNode, Identifier, ImportDeclaration, Literal, Program } from 'acorn';
import { loaderNames } from './loader-names.ts';
import { applyEdits, type Edit, isFunction, readName } from './syntax-tree.ts';

export interface StaticImport {
  readonly specifier: string;
  /** Whether it is `export * from`. */
  readonly exportsAll: boolean;
  /** The imported names, with null for the namespace. */
  readonly names: readonly (string | null)[];
}

export interface ExtractedModule {
  readonly body: string;
  readonly imports: readonly StaticImport[];
  /** The expression for each imported variable. */
  readonly bindings: Readonly<Record<string, string>>;
  /** A statement that must run before the body, on a line of its own. Usually empty. */
  readonly prelude: string;
  /** An object literal with a getter for each export, in the order of a namespace. */
  readonly getters: string;
}

export interface ImportWriter {
  /** The expression for the namespace of the import at a position. */
  name(index: number): string;
  /** One line of code in place of the statement. */
  replace(statement: StaticImport, index: number): string;
}

/** Returns the new keyword for the declaration of an exported variable, or null to keep it. */
type KeywordChooser = (variable: string, exportedName: string) => 'let' | 'var' | null;

const toBlankLines = (statement: string) => statement.replace(/.+/g, '');
const readModuleName = (name: Identifier | Literal) => (name.type === 'Identifier' ? name.name : String(name.value));
const writeGetter = (name: string, expression: string) => `get ${JSON.stringify(name)}() { return ${expression}; }`;

function readImportedName(specifier: ImportDeclaration['specifiers'][number]): string | null {
  if (specifier.type === 'ImportSpecifier') return readModuleName(specifier.imported);
  return specifier.type === 'ImportDefaultSpecifier' ? 'default' : null;
}

/** Takes out the `import` and `export * from` statements. esbuild turns any other `export … from` into an `import`. */
function extractImports(code: string, program: Program, writer: ImportWriter) {
  const imports: StaticImport[] = [];
  const bindings = new Map<string, string>();
  const aliases: string[] = [];
  const edits: Edit[] = [];
  for (const node of program.body) {
    if (node.type !== 'ImportDeclaration' && node.type !== 'ExportAllDeclaration') continue;
    const { start, end } = node;
    const index = imports.length;
    const specifiers = node.type === 'ImportDeclaration' ? node.specifiers : [];
    for (const specifier of specifiers) {
      const local = specifier.local.name;
      const name = readImportedName(specifier);
      if (specifier.type === 'ImportSpecifier' && specifier.imported.type === 'Literal') {
        // esbuild's `define` cannot write `namespace["a-b"]`.
        aliases.push(writeGetter(local, `${writer.name(index)}[${JSON.stringify(name)}]`));
        bindings.set(local, `${loaderNames.aliases}.${local}`);
      } else bindings.set(local, name === null ? writer.name(index) : `${writer.name(index)}.${name}`);
    }
    const exportsAll = node.type === 'ExportAllDeclaration';
    const statement = { specifier: String(node.source.value), exportsAll, names: specifiers.map(readImportedName) };
    imports.push(statement);
    edits.push({ start, end, text: writer.replace(statement, index) + toBlankLines(code.slice(start, end)) });
  }
  const prelude = aliases.length > 0 ? `const ${loaderNames.aliases} = { ${aliases} };` : '';
  return { imports, bindings, prelude, edits };
}

/** `program` is the tree of `code`, in which esbuild lists all other exports in `export { … }`. */
export function extractModule(
  code: string,
  program: Program,
  writer: ImportWriter,
  chooseKeyword: KeywordChooser,
): ExtractedModule {
  const { imports, bindings, prelude, edits } = extractImports(code, program, writer);
  const exported = new Map<string, string>();
  const keywords = new Map<string, string>();
  for (const node of program.body) {
    if (node.type !== 'ExportNamedDeclaration') continue;
    for (const specifier of node.specifiers) {
      const local = readModuleName(specifier.local);
      const name = readModuleName(specifier.exported);
      const keyword = chooseKeyword(local, name);
      exported.set(name, local);
      if (keyword) keywords.set(local, keyword);
    }
    edits.push({ start: node.start, end: node.end, text: toBlankLines(code.slice(node.start, node.end)) });
  }
  const getters = [...exported]
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([name, local]) => writeGetter(name, bindings.get(local) ?? local));
  return {
    body: applyEdits(code, [...edits, ...program.body.flatMap((node) => redeclare(node, keywords))]),
    imports,
    bindings: Object.fromEntries(bindings),
    prelude,
    getters: `{ __proto__: null, ${getters} }`,
  };
}

/** Changes the keyword of a statement that declares one of the variables. The columns stay the same. */
function redeclare(node: AnyNode, keywords: ReadonlyMap<string, string>): Edit[] {
  if (node.type !== 'VariableDeclaration' || node.kind.endsWith('using')) return [];
  const { start, kind, declarations } = node;
  const keyword = declarations.map(({ id }) => keywords.get(readName(id))).find(Boolean);
  return keyword ? [{ start, end: start + kind.length, text: keyword.padEnd(kind.length) }] : [];
}

/** esbuild puts functions such as `__name` at the top, and its abbreviations for those of `Object` and `Reflect`. */
function isHelper(node: AnyNode): boolean {
  if (node.type !== 'VariableDeclaration' || node.kind !== 'var') return false;
  return node.declarations.every(({ id, init }) => {
    if (!init || !readName(id).startsWith('__')) return false;
    let owner: AnyNode = init;
    while (owner.type === 'MemberExpression') owner = owner.object;
    return isFunction(init) || ['Object', 'Reflect'].includes(readName(owner));
  });
}

/** Returns the end of esbuild's helpers, or 0. */
export function findEndOfHelpers({ body }: Program): number {
  let end = 0;
  for (const node of body) {
    if (isHelper(node)) end = node.end;
    else if (!('directive' in node)) break;
  }
  return end;
}

/** Whether CommonJS from esbuild has `module.exports = __toCommonJS(…)`, which stands for the exports of an ES module. */
export function hasConvertedExports({ body }: Program): boolean {
  return body.some((node) => {
    if (node.type !== 'ExpressionStatement' || node.expression.type !== 'AssignmentExpression') return false;
    const { right } = node.expression;
    return right.type === 'CallExpression' && readName(right.callee).startsWith('__toCommonJS');
  });
}
