// Turns a setup into one in which the instances of a consumer get different records.
import type { Document, Node, YAMLMap } from 'yaml';
import { asMap } from './step-node.ts';

/** Gives these topics, or else all, this many partitions, and spreads their records over them. */
export function spreadRecords(
  root: YAMLMap,
  partitions: number,
  document: Document<Node>,
  topics?: readonly string[],
): void {
  for (const { key, value } of asMap(root.get('topics')).items) {
    if (topics && !topics.includes(String(key))) continue;
    asMap(value).set('partitions', document.createNode(partitions));
    asMap(value).set('spread', document.createNode(true));
  }
}

/** Deals the partitions to the instances of one consumer. Surplus instances share a partition. */
export function assignPartitions(instances: readonly YAMLMap[], partitions: number, document: Document<Node>): void {
  const allPartitions = Array.from({ length: partitions }, (_, partition) => partition);
  for (const [index, instance] of instances.entries()) {
    const assigned = allPartitions.filter((partition) => partition % instances.length === index % partitions);
    instance.set('partitions', document.createNode(assigned, { flow: true }));
  }
}
