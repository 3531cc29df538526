import { isMap, isScalar, isSeq, type Node } from 'yaml';
import { type NodePair, pairsOf, sourceOf, valueNode } from './reader.ts';

/** Writes a node on one line, for an edit. Scalars keep their spelling. */
export function toFlowText(node: Node): string {
  if (isMap(node)) return inBraces(pairsOf(node).map(toPairText));
  if (isSeq(node)) return `[${(node.items as Node[]).map(toFlowText).join(', ')}]`;
  if (!isScalar(node)) return '';
  const source = sourceOf(node);
  return node.type === 'PLAIN' && !/[,[\]{}\n]/.test(source) ? source : JSON.stringify(source);
}

export function toPairText(pair: NodePair): string {
  return `${toFlowText(pair.key)}: ${toFlowText(valueNode(pair))}`;
}

export function inBraces(pairs: readonly string[]): string {
  return pairs.length === 0 ? '{}' : `{ ${pairs.join(', ')} }`;
}
