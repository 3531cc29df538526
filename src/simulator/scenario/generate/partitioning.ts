// Turns a setup into one in which the instances of a consumer get different records.
import type { Document, Node, YAMLMap } from 'yaml';
import type { PartitionerName } from '../../../servers/kafka/producer/partitioner.js';
import type { Scenario } from '../scenario.js';
import { asMap } from './step-node.js';

export interface Partitioning {
  /** The number of partitions in every topic. */
  readonly partitions: number;
  /** The partitioner of every producer. */
  readonly partitioner: PartitionerName;
}

export function spreadRecords(
  root: YAMLMap,
  { topics, processes, actors }: Scenario,
  { partitions, partitioner }: Partitioning,
  document: Document<Node>,
): void {
  const childOf = (parent: YAMLMap, key: string) => {
    const child = asMap(parent.get(key));
    parent.set(key, child);
    return child;
  };
  for (const { name } of topics)
    childOf(childOf(root, 'topics'), name).set('partitions', document.createNode(partitions));
  const senders = processes.filter(({ topic, sendsTo }) => topic !== null || sendsTo.length > 0);
  const producers = [
    ...senders.map(({ name }) => childOf(childOf(root, 'processes'), name)),
    ...actors.map(({ name }) => childOf(childOf(root, 'actors'), name)),
  ];
  for (const producer of producers) childOf(producer, 'producer').set('partitioner.class', partitioner);
}

/** Deals the partitions to the instances of one consumer. Surplus instances share a partition. */
export function assignPartitions(
  instances: readonly YAMLMap[],
  { partitions }: Partitioning,
  document: Document<Node>,
): void {
  const allPartitions = Array.from({ length: partitions }, (_, partition) => partition);
  for (const [index, instance] of instances.entries()) {
    const assigned = allPartitions.filter((partition) => partition % instances.length === index % partitions);
    instance.set('partitions', document.createNode(assigned, { flow: true }));
  }
}
