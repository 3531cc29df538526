// Parses JavaScript, so that the loader never takes a string or a comment for code.

import { type AnyNode, type Options, type Program, parse, type VariableDeclarator } from 'acorn';
import { loadErrors } from './load-error.ts';

/** New text for a range of the code. */
export interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

const functionTypes = ['FunctionDeclaration', 'FunctionExpression', 'ArrowFunctionExpression'];

/** Returns the position of the first syntax error in place of a tree. */
export function tryParse(code: string, sourceType: 'commonjs' | 'module'): Program | number {
  try {
    return parse(code, { ecmaVersion: 'latest', sourceType });
  } catch (error) {
    return Object(error).pos ?? 0;
  }
}

/** TypeScript may mix the syntax of both formats. */
const outputOptions: Options = {
  ecmaVersion: 'latest',
  sourceType: 'script',
  allowAwaitOutsideFunction: true,
  allowImportExportEverywhere: true,
  allowReturnOutsideFunction: true,
};

/** Parses what esbuild has written for a file. @throws EntryLoadError */
export function parseOutput(file: string, code: string): Program {
  try {
    return parse(code, outputOptions);
  } catch (error) {
    // The position in the message is not that in the user's file.
    throw loadErrors.syntax(file, undefined, String(Object(error).message).replace(/ \(\d+:\d+\)$/, ''));
  }
}

/** Lists the nodes of a tree, without the children of those that `enters` rejects. */
export function listNodes(root: AnyNode, enters = (_node: AnyNode) => true): AnyNode[] {
  const nodes = [root];
  for (const node of nodes) {
    if (!enters(node)) continue;
    for (const value of Object.values(node))
      for (const child of Array.isArray(value) ? value : [value])
        if (typeof child?.type === 'string') nodes.push(child);
  }
  return nodes;
}

export function isFunction(node: AnyNode): boolean {
  return functionTypes.includes(node.type);
}

/** Returns '' unless the node is a plain name. */
export function readName(node: AnyNode | null | undefined): string {
  return node?.type === 'Identifier' ? node.name : '';
}

export function hasTopLevelAwait(program: Program): boolean {
  return listNodes(program, (node) => !isFunction(node)).some(
    (node) =>
      node.type === 'AwaitExpression' ||
      (node.type === 'ForOfStatement' && node.await) ||
      (node.type === 'VariableDeclaration' && node.kind === 'await using'),
  );
}

export function listTopLevelVariables({ body }: Program): VariableDeclarator[] {
  return body.flatMap((statement) => (statement.type === 'VariableDeclaration' ? statement.declarations : []));
}

/** The edits must not overlap. */
export function applyEdits(code: string, edits: readonly Edit[]): string {
  let edited = '';
  let position = 0;
  for (const { start, end, text } of edits.toSorted((one, other) => one.start - other.start)) {
    edited += code.slice(position, start) + text;
    position = end;
  }
  return edited + code.slice(position);
}
