// Takes the `import` and `export` statements out of esbuild's output. Every other line keeps its number.

export interface StaticImport {
  readonly specifier: string;
  /** Whether it is `export * from`. */
  readonly exportsAll: boolean;
  /** The imported names, with `*` for the namespace. */
  readonly names: readonly string[];
}

export interface ExtractedModule {
  readonly body: string;
  readonly imports: readonly StaticImport[];
  /** The expression for each imported variable. */
  readonly bindings: Readonly<Record<string, string>>;
  /** The variable for each exported name. */
  readonly exported: ReadonlyMap<string, string>;
  /** An object literal with a getter for each export, in the order of a namespace. */
  readonly getters: string;
}

export interface ImportWriter {
  /** The expression for the namespace of the import at a position. */
  name(index: number): string;
  /** One line of code in place of the statement. */
  replace(statement: StaticImport, index: number): string;
}

// These rely on how esbuild prints a module. Without template literals, only a statement can start a line.
const importStatement = /^(import|export(?= \*)) (?:([^;]*?) from )?("[^"\n]*"|'[^'\n]*')[^;\n]*;$/gm;
const exportStatement = /^export \{([^;]*)\};$/gm;
const listedName = /("[^"]*"|[^\s,{}]+)(?: as ("[^"]*"|[^\s,{}]+))?/g;
/** The functions that esbuild puts at the top, such as `__name`. */
const helpers =
  /^(?:"[^"\n]*";\n)*(?:var __\w+ = (?:(?:Object|Reflect)\.[\w.]+;|\([^()\n]*\) =>|function\().*(?:\n[ })].*)*\n)+/;

const toBlankLines = (statement: string) => statement.replace(/.+/g, '');
const unquote = (name: string) => name.replace(/^"(.*)"$/, '$1');

export function extractModule(code: string, writer: ImportWriter): ExtractedModule {
  const imports: StaticImport[] = [];
  const bindings = new Map<string, string>();
  const exported = new Map<string, string>();
  const body = code
    .replace(importStatement, (text, keyword: string, clause: string | undefined, specifier: string) => {
      const index = imports.length;
      const list = keyword === 'export' ? '' : (clause ?? '').replace(/^(?=[^{*])/, 'default as ');
      const names: string[] = [];
      for (const [, name = '', local = name] of list.matchAll(listedName)) {
        names.push(name);
        bindings.set(local, name === '*' ? writer.name(index) : `${writer.name(index)}.${name}`);
      }
      const statement = { specifier: specifier.slice(1, -1), exportsAll: keyword === 'export', names };
      imports.push(statement);
      return writer.replace(statement, index) + toBlankLines(text);
    })
    .replace(exportStatement, (text, list: string) => {
      for (const [, local = '', name = local] of list.matchAll(listedName)) exported.set(unquote(name), local);
      return toBlankLines(text);
    });
  const getters = [...exported]
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([name, local]) => `get "${name}"() { return ${bindings.get(local) ?? local}; }`);
  return {
    body,
    imports,
    bindings: Object.fromEntries(bindings),
    exported,
    getters: `{ __proto__: null, ${getters} }`,
  };
}

/** Changes the keyword that declares the given top-level variables. The columns stay the same. */
export function redeclare(code: string, variables: readonly string[], keyword: 'let' | 'var'): string {
  return code.replace(/^(?:const|let|var)(?= ([^\s;,]+))/gm, (old, name: string) =>
    variables.includes(name) ? keyword.padEnd(old.length) : old,
  );
}

/** Returns the end of the last line of esbuild's helpers, or 0. */
export function findEndOfHelpers(code: string): number {
  return helpers.exec(code)?.[0].trimEnd().length ?? 0;
}
