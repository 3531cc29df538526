import { isMap, isScalar, type Node } from 'yaml';
import type { Span } from '../../../common/model/diagnostic.ts';
import { type Entry, entries } from '../../../common/yaml/collections.ts';
import { pairsOf, spanOf, valueNode } from '../../../common/yaml/reader.ts';
import type { Rule } from '../../../common/yaml/rules.ts';
import { topicName } from './names.ts';

/** A value for a group's only topic, or one for each topic. */
export type ByTopic<T> = { readonly plain: T; readonly span: Span } | { readonly byTopic: readonly Entry<T>[] };

/** Accepts either one value or a mapping from topics to values. `rule` must read a list or a mapping of scalars. */
export function byTopic<T>(rule: Rule<T>): Rule<ByTopic<T>> {
  const valuesByTopic = entries(topicName, rule);
  const hasTopicKeys = (node: Node) =>
    rule.schema.type === 'array' ? isMap(node) : pairsOf(node).some((pair) => !isScalar(valueNode(pair)));
  return {
    expects: rule.expects,
    schema: { anyOf: [rule.schema, valuesByTopic.schema] },
    read: (node, reader) => {
      if (hasTopicKeys(node)) return { byTopic: valuesByTopic.read(node, reader) ?? [] };
      const plain = rule.read(node, reader);
      return plain === undefined ? undefined : { plain, span: spanOf(node) };
    },
  };
}
