// Reduces a challenge's files to what can affect a verdict.

import { isMap, isScalar, isSeq, type Node } from 'yaml';
import { normalizeSource } from '../../common/yaml/normalize-source.ts';
import { pairsOf, sourceOf, valueNode } from '../../common/yaml/reader.ts';
import { parseYaml } from '../../common/yaml/syntax.ts';
import { isCopyData, tokenize } from '../../servers/postgres/sql/lexer.ts';

/** In a path, `*` stands for any key, or for an item of a list. */
const toPattern = (paths: readonly string[]) => new RegExp(`^/(?:${paths.join('|').replaceAll('*', '[^/]*')})$`);

const stepLists = '(?:steps|branches/*/steps|define/*|variants/*/*)';

/** What only people read, and what only `inbox-sim test` runs. */
const ignoredPath = toPattern([
  'title|intro|teaches',
  'challenge/(?:goal|hints|losses|must-win|must-lose)',
  'challenge/solution/(?:moves|schedule)',
  'branches/*/(?:title|always-shown)',
  '(?:branches/*/)?invariants/*/message',
  `${stepLists}/*/(?:say|ask)`,
]);

const sqlPath = toPattern([
  '(?:branches/*/)?(?:databases/*/schema|invariants/*/sql)',
  'challenge/solution/schema(?:/*)?',
]);
const codePath = toPattern(['(?:branches/*/)?processes/*/code', 'challenge/solution/code(?:/*)?']);

/** Returns plain data, without the layout, the comments and the prose. */
export function normalizeYaml(text: string): unknown {
  const root = parseYaml(normalizeSource(text)).document?.contents;
  return root && normalizeNode(root, '');
}

/** Keeps the order of keys, because that of branches and processes matters. */
function normalizeNode(node: Node, path: string): unknown {
  if (isSeq<Node>(node)) return node.items.map((item) => normalizeNode(item, `${path}/`));
  if (isMap(node)) {
    const entries = pairsOf(node).map((pair) => ({ key: String(pair.key), value: valueNode(pair) }));
    const kept = entries.filter(({ key }) => !ignoredPath.test(`${path}/${key}`));
    return { entries: kept.map(({ key, value }) => [key, normalizeNode(value, `${path}/${key}`)]) };
  }
  if (!isScalar(node) || node.value === null) return null;
  const text = sourceOf(node);
  if (typeof node.value !== 'string') return { literal: text };
  return sqlPath.test(path) || codePath.test(path) ? normalizeSql(text, codePath.test(path)) : text;
}

/** Drops the comments and the layout. In inline code, a line break can end a statement. */
export function normalizeSql(text: string, keepsLines: boolean): string {
  const tokens = tokenize(text).filter((token) => token.kind !== 'comment' || isCopyData(token));
  const pieces = tokens.map((token, index) => {
    const gap = text.slice(tokens[index - 1]?.end ?? token.start, token.start);
    if (keepsLines && gap.includes('\n')) return `\n${token.text}`;
    return keepsLines && gap === '' ? token.text : ` ${token.text}`;
  });
  return pieces.join('');
}
