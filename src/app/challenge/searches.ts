import type { PartitionerName } from '../../servers/kafka/producer/partitioner.js';
import type { Run } from '../../simulator/engine/run.js';
import { programOf } from '../../simulator/programs/registry.js';
import type { FixChallenge } from '../../simulator/scenario/challenge.js';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.js';
import type { Scenario } from '../../simulator/scenario/scenario.js';
import { eventsOf } from '../../simulator/trace/steps.js';

export type SearchLimits = Pick<BaseScenario, 'processes' | 'instances' | 'partitioning'> & {
  readonly maxFaults: number;
  readonly runsLast: readonly string[];
};

/** Plans the searches of a branch from its fault-free run. */
export function planSearches(challenge: FixChallenge, { processes }: Scenario, run: Run): SearchLimits[] {
  const {
    maxFaults = challenge.maxFaults,
    runsLast = challenge.runsLast,
    instances = [],
    partitions,
  } = challenge.searches.find(({ branch }) => branch === run.branch.name) ?? {};
  const partitioning = partitions ? { partitions, partitioner: choosePartitioner(run) } : undefined;
  if (instances.length > 0) return [{ maxFaults, runsLast, partitioning, processes: 1, instances: new Map(instances) }];
  const endpoints = processes.filter((spec) => programOf(spec).request);
  // Fewer instances are searched too: each one gets every record, so one can repair what another loses.
  return Array.from({ length: challenge.instanceCount }, (_, index) => ({
    maxFaults,
    runsLast,
    partitioning,
    processes: challenge.instanceCount - index,
    instances: new Map(endpoints.map(({ name }) => [name, 1])),
  }));
}

/** Different keys can hash to one partition by chance, so keys count only if different records share one. */
function choosePartitioner({ trace }: Run): PartitionerName {
  const records = eventsOf(trace, 'record-appended').filter(({ record }) => record.key !== null);
  const keys = new Set(records.map(({ record }) => JSON.stringify([record.topic, record.key])));
  const events = new Set(
    records.map(({ record, event }) => JSON.stringify([record.topic, record.key, event ?? record.value])),
  );
  return keys.size < events.size ? 'kafkajs' : 'round-robin';
}
