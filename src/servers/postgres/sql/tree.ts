// Nests tokens by their brackets. Code that needs to know what belongs together asks this tree.

import type { Token } from './lexer.ts';

/**
 * A token, or a pair of brackets. A pair looks like its opening bracket, but it ends after the closing one, and `closed`
 * says whether that exists. A closing bracket without a pair stays a token.
 */
export interface SqlNode extends Token {
  readonly children?: readonly SqlNode[];
}

interface Tree {
  readonly nodes: readonly SqlNode[];
  readonly pairs: ReadonlyMap<Token, SqlNode>;
}

/** The nodes outside any brackets. `tokens` must be flat, and have no comments. */
export function toTree(tokens: readonly Token[]): readonly SqlNode[] {
  return buildTree(tokens).nodes;
}

const pairsByTokens = new WeakMap<readonly Token[], Tree['pairs']>();

/** The pair of brackets that the flat token at `index` opens, if it opens one. `tokens` must not change between calls. */
export function bracketsAt(tokens: readonly Token[], index: number): SqlNode | undefined {
  const pairs = pairsByTokens.get(tokens) ?? buildTree(tokens).pairs;
  pairsByTokens.set(tokens, pairs);
  const token = tokens[index];
  return token && pairs.get(token);
}

function buildTree(tokens: readonly Token[]): Tree {
  const nodes: SqlNode[] = [];
  const pairs = new Map<Token, SqlNode>();
  const open: { end: number; closed: boolean; readonly children: SqlNode[] }[] = [];
  const end = tokens.at(-1)?.end ?? 0;
  for (const token of tokens) {
    const mark = token.kind === 'operator' ? token.value : '';
    const parent = open.at(-1);
    if (mark === '(' || mark === '[') {
      const pair = { ...token, end, closed: false, children: [] };
      (parent?.children ?? nodes).push(pair);
      pairs.set(token, pair);
      open.push(pair);
    } else if (parent && (mark === ')' || mark === ']')) {
      parent.end = token.end;
      parent.closed = true;
      open.pop();
    } else (parent?.children ?? nodes).push(token);
  }
  return { nodes, pairs };
}

/** `nodes` themselves, and the contents of each pair of brackets in them, at any depth. */
export function listLevels(nodes: readonly SqlNode[]): (readonly SqlNode[])[] {
  const levels = [nodes];
  for (const level of levels) for (const { children } of level) if (children) levels.push(children);
  return levels;
}

export function splitAtCommas(nodes: readonly SqlNode[]): SqlNode[][] {
  const items: SqlNode[][] = [[]];
  for (const node of nodes) {
    if (node.kind === 'operator' && node.value === ',') items.push([]);
    else items.at(-1)?.push(node);
  }
  return items;
}

/** The items of a list in brackets; none for any other node. */
export function listItems(node: SqlNode | undefined): SqlNode[][] {
  return node?.children?.length ? splitAtCommas(node.children) : [];
}

/** Whether the tokens end inside brackets. */
export function endsInBrackets(tokens: readonly Token[]): boolean {
  const last = toTree(tokens).at(-1);
  return last?.children !== undefined && !last.closed;
}
