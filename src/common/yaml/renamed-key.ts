import { isScalar, type Node } from 'yaml';
import { pairsOf, type Reader } from './reader.ts';
import type { Rule } from './rules.ts';

/** Migrates a stored mapping on load. If it has both keys, the former one is reported as unknown. */
export function withRenamedKey<R extends Rule<unknown>>(formerName: string, name: string, rule: R): R {
  const read = (node: Node, reader: Reader) => {
    const findKey = (wanted: string) => pairsOf(node).find(({ key }) => isScalar(key) && key.value === wanted)?.key;
    const formerKey = findKey(formerName);
    if (formerKey && !findKey(name)) Object.assign(formerKey, { value: name, source: name });
    return rule.read(node, reader);
  };
  return { ...rule, read };
}
