// Sends each `import()` of a file to the loader.

import type { AnyNode } from 'acorn';
import { loaderNames } from './loader-names.ts';
import { applyEdits, type Edit, listNodes, readName, tryParse } from './syntax-tree.ts';

/** Only saves parsing most files: it also matches a string or a comment. */
const possibleImportCall = /\bimport\s*[(/]/;
const hiddenImportStandIn = `((...parts) => eval(String(Function(...parts)).replace(/^|\\bimport(?=\\()/g, (word) => word ? '${loaderNames.import}' : '0, ')))`;

function planEdits(node: AnyNode, code: string): Edit[] {
  const { start } = node;
  if (node.type === 'ImportExpression') return [{ start, end: start + 'import'.length, text: loaderNames.import }];
  if ((node.type !== 'CallExpression' && node.type !== 'NewExpression') || readName(node.callee) !== 'Function')
    return [];
  // Code hides an `import()` from the TypeScript compiler in this way: `Function('path', 'return import(path)')`.
  const hidesImport = node.arguments.some((part) => /\bimport\(/.test(code.slice(part.start, part.end)));
  return hidesImport ? [{ start, end: node.callee.end, text: hiddenImportStandIn }] : [];
}

/** `code` is the body of a function. If it has a syntax error, it stays the same, and V8 reports the error. */
export function redirectImports(code: string): string {
  if (!possibleImportCall.test(code)) return code;
  const program = tryParse(code, 'commonjs');
  if (typeof program === 'number') return code;
  const edits = listNodes(program).flatMap((node) => planEdits(node, code));
  return applyEdits(code, edits);
}
