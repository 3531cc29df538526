// Decides whether records can go to different partitions: for two instances of a consumer, or for one that reads them all.

import { findDeclared } from '../../common/model/instance-name.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { Derivation, PartitionSplit } from '../../simulator/scenario/generate/derivation.ts';
import type { ScheduledStep } from '../../simulator/scenario/generate/schedule.ts';
import type { BranchSpec } from '../../simulator/scenario/scenario.ts';
import type { ConsumerSpec, TopicSpec } from '../../simulator/scenario/setup.ts';
import { topicsOf } from '../../simulator/trace/world-event.ts';
import { toSteps, type Workload } from './inputs.ts';
import type { Racer } from './racers.ts';
import { type Control, createSearchSubtest } from './search-subtest.ts';
import type { PlanContext, Subtest } from './subtest.ts';
import { receiveInputsFirst } from './turn-order.ts';

const explainOrder = (topics: string, invariant: string): LocalText => ({
  en: `The records of ${topics} were not spread over partitions, because ${invariant} depends on their order.`,
  ru: `Записи ${topics} не распределялись по партициям: ${invariant} зависит от их порядка.`,
});

const explainFixedLayout = (topic: string): LocalText => ({
  en: `The records of ${topic} were not spread, because the scenario sets its partitions or starting offsets.`,
  ru: `Записи ${topic} не распределялись по партициям: сценарий сам задаёт партиции или начальные offset.`,
});

const describeAdded = (topic: string): LocalText => ({
  en: `This needed a second partition of ${topic}, which the scenario does not have. Records with the same key would share one.`,
  ru: `Для этого в ${topic} добавлена вторая партиция: записи без общего ключа могут попасть в разные.`,
});

const describeSpread = (topics: string): LocalText => ({
  en: `Records without a common key went to different partitions of ${topics}.`,
  ru: `Записи без общего ключа попали в разные партиции ${topics}.`,
});

const nameSpread = (topics: string): LocalText => ({
  en: `keys spread over the partitions of ${topics}`,
  ru: `распределение ключей по партициям ${topics}`,
});

export interface SplitPlan {
  /** Null if all records stay in one partition, or the scenario assigns the partitions itself. */
  readonly split: PartitionSplit | null;
  /** For a failure: the partitions that were added. */
  readonly situation: readonly LocalText[];
  /** For a pass: the topics that were not spread. */
  readonly notes: readonly LocalText[];
}

export function listReadTopics({ scenario, branch }: Workload, { spec }: Racer): TopicSpec[] {
  const names = branch.groups.filter(({ name }) => name === spec.consumer?.group).flatMap(topicsOf);
  return scenario.topics.filter(({ name }) => names.includes(name));
}

export function planSplit(workload: Workload, racer: Racer): SplitPlan {
  const topics = listReadTopics(workload, racer);
  const reasons = topics.map((topic) => findReasonToKeep(workload, topic));
  const spread = topics.filter((_, index) => !reasons[index]);
  const declaredCount = Math.max(0, ...topics.map(({ partitions }) => partitions));
  const partitions = spread.length > 0 ? Math.max(declaredCount, 2) : declaredCount;
  const readsAll = (racer.spec.consumer?.partitions?.length ?? declaredCount) >= declaredCount;
  const split = { process: racer.name, partitions, spreadTopics: spread.map(({ name }) => name) };
  return {
    split: partitions > 1 && readsAll ? split : null,
    situation: spread.flatMap((topic) => (topic.partitions === 1 ? describeAdded(topic.name) : [])),
    notes: reasons.flatMap((reason) => reason ?? []),
  };
}

/** The keys of a scenario are examples, so a pass must not depend on their hashes. No instance or partition is added. */
export function planSpread(plan: PlanContext): Subtest[] {
  const { workload } = plan;
  const { scenario, branch, inputs } = workload;
  const groups = branch.groups.filter(({ name }) =>
    scenario.processes.some(({ consumer }) => consumer?.group === name),
  );
  const spread = scenario.topics
    .filter((topic) => topic.partitions > 1 && !topic.spread && groups.flatMap(topicsOf).includes(topic.name))
    .filter((topic) => !findReasonToKeep(workload, topic))
    .map(({ name }) => name);
  if (spread.length === 0) return [];
  const steps = toSteps(workload, inputs);
  const derivation = { steps, spread };
  const details = {
    id: 'partitions',
    tested: nameSpread(spread.join(', ')),
    needs: [],
    isExtra: true,
    isOptional: true,
  };
  const subtest = createSearchSubtest(plan, details, {
    derivation,
    situation: [describeSpread(spread.join(', '))],
    controls: [{ derivation: { steps } }, ...tolerateCustomQueries(workload, derivation, spread)],
    maxFaults: 0,
    maxDepth: 1,
    runsLast: receiveInputsFirst(scenario),
  });
  return [subtest];
}

/** Only a search with one instance shows whether a custom query depends on the order of the records. */
export function listOrderControls(
  workload: Workload,
  steps: readonly ScheduledStep[],
  split: PartitionSplit | undefined,
): Control[] {
  return split ? tolerateCustomQueries(workload, { steps, split }, split.spreadTopics) : [];
}

function tolerateCustomQueries(
  { branch }: Workload,
  derivation: Derivation,
  spreadTopics: readonly string[],
): Control[] {
  const customNames = branch.customInvariants.map(({ name }) => name);
  if (spreadTopics.length === 0 || customNames.length === 0) return [];
  const explain = (violated: readonly string[]) =>
    violated.every((name) => customNames.includes(name))
      ? explainOrder(spreadTopics.join(', '), violated.join(', '))
      : null;
  return [{ derivation, explain }];
}

function findReasonToKeep({ scenario, branch }: Workload, topic: TopicSpec): LocalText | null {
  const invariant = findOrderInvariant(branch, topic.name);
  if (invariant) return explainOrder(topic.name, invariant);
  const groups = branch.groups.filter((group) => topicsOf(group).includes(topic.name));
  const isRead = (group: string | undefined) => groups.some(({ name }) => name === group);
  const isFixed =
    groups.some(({ reset, committed }) => reset !== 'earliest' || committed.some(({ offset }) => offset > 0)) ||
    scenario.actors.some(({ consumer }) => isRead(consumer?.group)) ||
    scenario.processes.some(({ consumer }) => consumer && isRead(consumer.group) && isPinned(consumer, topic)) ||
    topic.records?.some(({ partition }) => partition !== null) ||
    branch.steps.some((step) => step.action === 'produce' && step.record.topic === topic.name && step.record.partition);
  return isFixed ? explainFixedLayout(topic.name) : null;
}

function isPinned({ partitions, listsPartitions }: ConsumerSpec, topic: TopicSpec): boolean {
  if (topic.partitions === 1) return listsPartitions === true;
  return (partitions?.length ?? topic.partitions) < topic.partitions;
}

/** Where a scenario can say that a topic has only one partition. */
export interface PartitionPin {
  readonly topic: string;
  /** Null if the line belongs in one of the topic's records. */
  readonly process: string | null;
  readonly yaml: string;
}

/** For each topic to which `split` has added a partition, the line that prevents this. */
export function listPartitionPins({ scenario, branch }: Workload, split: PartitionSplit): PartitionPin[] {
  const { consumer } = findDeclared(split.process, scenario.processes) ?? {};
  return scenario.topics
    .filter(({ name, partitions }) => partitions === 1 && split.spreadTopics.includes(name))
    .flatMap(({ name: topic, records = [] }): PartitionPin[] => {
      const isProduced = branch.steps.some((step) => step.action === 'produce' && step.record.topic === topic);
      if (records.length > 0 || isProduced) return [{ topic, process: null, yaml: 'partition: 0' }];
      if (!consumer?.partitions || consumer.discoversPartitions) return [];
      return [{ topic, process: split.process, yaml: `partitions: [${consumer.partitions.join(', ')}]` }];
    });
}

/** Without a version, the last record of a row decides what its copy must hold. */
function findOrderInvariant({ invariants, dataInvariants }: BranchSpec, topic: string): string | undefined {
  const copy = dataInvariants.find(
    (spec) =>
      spec.kind === 'copy-matches-source' && !spec.version && ('table' in spec.source || spec.source.topic === topic),
  );
  return copy?.name ?? invariants.find((name) => name === 'key-order');
}
