import { isScalar, type Node, Pair, Scalar, YAMLMap, YAMLSeq } from 'yaml';
import { type NodePair, pairsOf, sourceOf, valueNode } from '../../../common/yaml/reader.ts';

// Several steps share the nodes of a definition, so these functions never change a node. A new node takes the source
// position of `origin`.

export function textOf(node: Node | undefined): string {
  return isScalar(node) ? sourceOf(node) : '';
}

export function childOf(node: Node, key: string): Node | undefined {
  const pair = pairsOf(node).find((candidate) => textOf(candidate.key) === key);
  return pair && valueNode(pair);
}

export function newScalar(value: string, origin: Node): Node {
  return Object.assign(new Scalar(value), { range: origin.range ?? null });
}

export function newMap(pairs: readonly NodePair[], origin: Node): Node {
  return Object.assign(new YAMLMap(), { items: [...pairs], range: origin.range ?? null });
}

export function newList(items: readonly Node[], origin: Node): Node {
  return Object.assign(new YAMLSeq(), { items: [...items], range: origin.range ?? null });
}

/** A copy of the mapping in which `pair` replaces any pair with the same key. */
export function withPair(node: Node, pair: NodePair): Node {
  return newMap([...pairsOf(node).filter(({ key }) => textOf(key) !== textOf(pair.key)), pair], node);
}

/** A copy of the mapping with changed values. Any other node is returned as it is, for the grammar to report. */
export function mapValues(node: Node, transform: (value: Node, key: string) => Node): Node {
  if (!(node instanceof YAMLMap)) return node;
  const pairs = pairsOf(node).map(({ key, value }) => new Pair(key, value && transform(value, textOf(key))));
  return Object.assign(newMap(pairs, node), { flow: node.flow });
}
