// Completes the declaration of a topic, a group or a process.

import { isMap, isScalar, isSeq, type Node } from 'yaml';
import { pairsOf, type Reader, spanOf, valueNode } from '../../../common/yaml/reader.ts';
import { childOf, textOf } from '../expand/nodes.ts';
import { findByName, type SymbolTable } from '../link/symbol-table.ts';

export function suggestTopic(topic: Node, reader: Reader): void {
  if (pairsOf(topic).length > 0) {
    suggestFirstKey(topic, 'partitions', '1', reader);
    return;
  }
  const text = `{ partitions: ${textOf(topic) || 1} }`;
  reader.addHelp(spanOf(topic), { edit: { span: spanOf(topic), text, isExample: textOf(topic) === '' } });
}

/** Reads `billing: orders`, `topic: [a, b]` and `committed: 3`. */
export function suggestGroup(group: Node, { topics, reader }: SymbolTable): void {
  const replace = (node: Node, text: string, errorIn = node, isExample = false) =>
    reader.addHelp(spanOf(errorIn), { edit: { span: spanOf(node), text, isExample } });
  if (findByName(topics, textOf(group))) replace(group, `{ topic: ${textOf(group)} }`);
  for (const pair of pairsOf(group)) {
    const key = textOf(pair.key);
    const value = valueNode(pair);
    if (key === 'topic' && isSeq(value) && value.items.length > 1) replace(pair.key, 'topics', value);
    if (key === 'topics' && isScalar(value)) replace(pair.key, 'topic', value);
    if (key === 'committed' && isScalar(value)) replace(value, `{ 0: ${textOf(value)} }`, value, true);
  }
}

/** Without a group, inline code may be an endpoint or a poller. */
export function suggestProgram(process: Node, reader: Reader): void {
  const code = textOf(childOf(process, 'code'));
  if (code === '') return;
  const withoutGroup = /^\s*respond\b/im.test(code) ? 'endpoint' : 'poller';
  suggestFirstKey(process, 'program', childOf(process, 'group') ? 'handler' : withoutGroup, reader);
}

/** A correction is one line, so a mapping in block style gets its missing key only as advice. */
function suggestFirstKey(node: Node, key: string, value: string, reader: Reader): void {
  const { start } = spanOf(node);
  const isMissing = reader.diagnostics.some(({ code, span }) => code === 'missing-key' && span.start === start);
  if (!isMap(node) || !isMissing || childOf(node, key)) return;
  const span = { start, end: start + 1 };
  const line = `${key}: ${value}`;
  const advice = { en: `for example, "${line}"`, ru: `например, "${line}"` };
  reader.addHelp(span, node.flow ? { edit: { span, text: `{ ${line},`, isExample: true } } : { advice });
}
