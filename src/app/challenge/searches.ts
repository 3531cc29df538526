import { formatDuration } from '../../common/base/time.js';
import { listDeclared } from '../../common/model/instance-name.js';
import { withItem } from '../../common/yaml/rewrite.js';
import { type PartitionerName, partitionOfKey } from '../../servers/kafka/producer/partitioner.js';
import type { Run } from '../../simulator/engine/run.js';
import { programOf } from '../../simulator/programs/registry.js';
import type { FixChallenge } from '../../simulator/scenario/challenge.js';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.js';
import type { Scenario } from '../../simulator/scenario/scenario.js';
import { measureRecovery } from '../../simulator/trace/recovery-events.js';
import { eventsOf } from '../../simulator/trace/steps.js';
import { loadFile } from '../load.js';
import type { EditedChallenge } from './edited-challenge.js';

export type SearchLimits = Pick<BaseScenario, 'processes' | 'instances' | 'partitioning'> & {
  readonly maxFaults: number;
  readonly runsLast: readonly string[];
};

/** Plans the searches of a branch from its fault-free run. */
export function planSearches(challenge: FixChallenge, { processes, topics }: Scenario, run: Run): SearchLimits[] {
  const {
    maxFaults = challenge.maxFaults,
    runsLast = challenge.runsLast,
    instances = [],
    partitions,
  } = challenge.searches.find(({ branch }) => branch === run.branch.name) ?? {};
  // A step may name any partition that its topic declares.
  const count = partitions && Math.max(partitions, ...topics.map((topic) => topic.partitions));
  const partitioning = count ? { partitions: count, partitioner: choosePartitioner(run, count) } : undefined;
  if (instances.length > 0) return [{ maxFaults, runsLast, partitioning, processes: 1, instances: new Map(instances) }];
  const endpoints = listDeclared(processes).filter((spec) => programOf(spec).request);
  // Fewer instances are searched too: each one gets every record, so one can repair what another loses.
  return Array.from({ length: challenge.instanceCount }, (_, index) => ({
    maxFaults,
    runsLast,
    partitioning,
    processes: challenge.instanceCount - index,
    instances: new Map(endpoints.map(({ name }) => [name, 1])),
  }));
}

/**
 * Different keys can hash to one partition by chance, so keys count only if different records share one. Then the hash
 * function that spreads them best is used.
 */
function choosePartitioner({ trace }: Run, partitions: number): PartitionerName {
  const allRecords = eventsOf(trace, 'record-appended');
  const records = allRecords.filter(({ record }) => record.key !== null);
  const keys = new Set(records.map(({ record }) => JSON.stringify([record.topic, record.key])));
  const events = new Set(
    records.map(({ record, event }) => JSON.stringify([record.topic, record.key, event ?? record.value])),
  );
  if (keys.size === events.size) return 'round-robin';
  // The other hashing partitioners do not spread records without a key.
  if (records.length < allRecords.length) return 'kafkajs';
  const countUsed = (name: PartitionerName) =>
    new Set(records.map(({ record }) => `${record.topic}-${partitionOfKey(name, record.key ?? '', partitions)}`)).size;
  const candidates: PartitionerName[] = ['kafkajs', 'crc32', 'fnv-1a'];
  return candidates.reduce((best, name) => (countUsed(name) > countUsed(best) ? name : best));
}

/**
 * Code that works only after a delay would do all its work during recovery, where no fault is injected. So the search
 * gets the time that the fault-free run needed, as an `advance` step.
 */
export function withNeededTime(edited: EditedChallenge, { trace, branch }: Run): EditedChallenge {
  const milliseconds = measureRecovery(trace);
  if (milliseconds === 0) return edited;
  const path = branch.name === null ? ['steps'] : ['branches', branch.name, 'steps'];
  const source = withItem(edited.source, path, { advance: formatDuration(milliseconds) });
  return { ...edited, source, scenario: loadFile({ ...edited.file, text: source }, 'en').scenario };
}
