// Tests a key warning, if the service consumes the events that it is about.

import type { Baseline } from '../../baseline/baseline.ts';
import { findInputChanges } from '../../baseline/input-changes.ts';
import { checkKeys } from '../../baseline/key-check.ts';
import { firstInputs } from '../../model/inputs.ts';
import type { PlanningContext, ScheduleDraft } from '../../plan/planning.ts';
import type { Service } from '../../service-file/service.ts';

/**
 * The partitions that each attempt adds to the topic. The producer chooses among them itself, because it may have a rule
 * that keeps an entity in one. Two keys or two random choices rarely meet in all attempts.
 */
export const addedPartitions = [12, 16, 18, 22];

export function planLaggingPartitions({ service, baseline }: PlanningContext): ScheduleDraft<never>[] {
  const { roles } = baseline.checker;
  const changes = findInputChanges(baseline.runs[0].checkpoints, roles);
  return checkKeys(changes, roles, service.unordered).flatMap(({ topic, keys: [key], entity }) => {
    if (!maySpread(topic, service, baseline)) return [];
    const senders =
      entity?.inputs ??
      changes.flatMap(({ records }, input) =>
        records.some((record) => record.topic === topic && record.key === key) ? input : [],
      );
    const inputs = firstInputs(Math.max(...senders) + 1).slice(Math.min(...senders));
    return { workload: { way: 'backlog', inputs, copies: 1, interleaves: false, laggingTopic: topic }, faults: [] };
  });
}

function maySpread(topic: string, { input, unpartitioned = [] }: Service, { runs, subscriptions }: Baseline): boolean {
  const { ownTopics = [], recordCounts } = runs[0];
  const hasOnePartition = ownTopics.includes(topic)
    ? recordCounts.get(topic)?.length === 1
    : unpartitioned.includes(topic);
  const getsOurInputs = input.some((record) => record.kind === 'send' && record.topic === topic);
  return subscriptions.topics.includes(topic) && !hasOnePartition && !getsOurInputs;
}

/** A topic that the service creates keeps its settings. */
export function withMorePartitions(
  { resources: { service }, runs }: Baseline,
  topic: string,
  attempt: number,
): Service {
  if (runs[0].ownTopics?.includes(topic)) return service;
  const declared = service.topics.find(({ name }) => name === topic) ?? { name: topic, partitions: 1 };
  const partitions = declared.partitions + (addedPartitions[attempt] ?? 0);
  return { ...service, topics: [...service.topics.filter((other) => other !== declared), { ...declared, partitions }] };
}
