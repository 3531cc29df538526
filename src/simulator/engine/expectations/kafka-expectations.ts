import type { ExpectedOffset, ExpectedPartitions, KafkaExpectation } from '../../scenario/expectation.ts';
import { inSyncBrokers } from '../../trace/log-event.ts';
import { topicsOf } from '../../trace/world-event.ts';
import type { WorldState } from '../../trace/world-state.ts';

type Compare = (line: number, subject: string, expected: readonly string[], found: readonly string[]) => void;

export function checkKafkaState(expected: KafkaExpectation, world: WorldState, compare: Compare): void {
  const checkOffsets = (
    label: string,
    field: 'lastStableOffset' | 'highWatermark',
    offsets: readonly ExpectedOffset[],
  ) => {
    for (const { line, topic, partition, offset } of offsets) {
      const found = world.partitions.get(topic)?.[partition]?.[field];
      compare(line, `${label} of ${topic}-${partition}`, [String(offset)], [String(found ?? '-')]);
    }
  };
  checkOffsets('last-stable-offset', 'lastStableOffset', expected.lastStableOffset);
  checkOffsets('high-watermark', 'highWatermark', expected.highWatermark);
  for (const { line, consumer, partitions } of expected.paused) {
    const topics = topicsOfGroup(world.processes.get(consumer)?.group ?? '', world);
    const found = topics.flatMap((topic) =>
      world.pausedPartitions(consumer, topic).map((partition) => ({ topic, partition })),
    );
    compare(line, `paused of ${consumer}`, [printPartitions(partitions, topics)], [printPartitions(found, topics)]);
  }
  for (const { line, id, state } of expected.transactions)
    compare(line, `transactions of ${id}`, [state], [world.transactions.get(id)?.state ?? 'none']);
  for (const { line, topic, partition, leader, inSync, logEnds } of expected.replicas) {
    const found = world.partitions.get(topic)?.[partition]?.replicas ?? { leader: null, replicas: [] };
    const partitionName = `${topic}-${partition}`;
    if (leader !== undefined) compare(line, `leader of ${partitionName}`, [leader], [String(found.leader ?? '-')]);
    if (inSync)
      compare(line, `in-sync of ${partitionName}`, [printNumbers(inSync)], [printNumbers(inSyncBrokers(found))]);
    for (const { broker, end } of logEnds) {
      const logEnd = found.replicas.find((replica) => replica.broker === broker)?.logEnd;
      compare(line, `log-end.${broker} of ${partitionName}`, [String(end)], [String(logEnd ?? '-')]);
    }
  }
}

/** One sorted line for each member. */
export function printAssignment(
  group: string,
  members: Readonly<Record<string, ExpectedPartitions>>,
  world: WorldState,
): { expected: string[]; found: string[] } {
  const topics = topicsOfGroup(group, world);
  const found = new Map<string, ExpectedPartitions>();
  for (const topic of topics) {
    for (const [name, partitions] of world.assignment(group, topic))
      found.set(name, [...(found.get(name) ?? []), ...partitions.map((partition) => ({ topic, partition }))]);
  }
  const print = ([name, partitions]: [string, ExpectedPartitions]) => `${name}: ${printPartitions(partitions, topics)}`;
  return { expected: Object.entries(members).map(print).sort(), found: [...found].map(print).sort() };
}

function topicsOfGroup(name: string, { groups }: WorldState): readonly string[] {
  const group = groups.get(name);
  return group ? topicsOf(group) : [];
}

/** Formats a partition list, with topic names only if there are several topics. */
function printPartitions(partitions: ExpectedPartitions, topics: readonly string[]): string {
  const names = topics.flatMap((topic) => {
    const inTopic = partitions.filter((entry) => !entry.topic || entry.topic === topic);
    const numbers = sortNumbers(inTopic.map(({ partition }) => partition));
    return numbers.map((partition) => (topics.length > 1 ? `${topic}-${partition}` : partition));
  });
  return names.join(', ') || '-';
}

function printNumbers(numbers: readonly number[]): string {
  return sortNumbers(numbers).join(', ') || '-';
}

function sortNumbers(numbers: readonly number[]): number[] {
  return numbers.toSorted((one, other) => one - other);
}
