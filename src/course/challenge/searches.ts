import { formatDuration } from '../../common/base/time.ts';
import { listDeclared } from '../../common/model/instance-name.ts';
import { withItem } from '../../common/yaml/rewrite.ts';
import type { Run } from '../../simulator/engine/run.ts';
import { loadFile } from '../../simulator/load/load.ts';
import { programOf } from '../../simulator/programs/registry.ts';
import type { FixChallenge } from '../../simulator/scenario/challenge.ts';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { measureRecovery } from '../../simulator/trace/recovery-events.ts';
import type { EditedChallenge } from './edited-challenge.ts';

export type SearchLimits = Pick<BaseScenario, 'processes' | 'instances' | 'partitions'> & {
  readonly maxFaults: number;
  readonly runsLast: readonly string[];
};

/** Plans the searches of a run's branch. */
export function planSearches(
  challenge: FixChallenge,
  { processes, topics }: Scenario,
  run: Pick<Run, 'branch'>,
): SearchLimits[] {
  const {
    maxFaults = challenge.maxFaults,
    runsLast = challenge.runsLast,
    instances = [],
    partitions: minPartitions,
  } = challenge.searches.find(({ branch }) => branch === run.branch.name) ?? {};
  // A step may name any partition that its topic declares.
  const partitions = minPartitions ? Math.max(minPartitions, ...topics.map((topic) => topic.partitions)) : undefined;
  if (instances.length > 0) return [{ maxFaults, runsLast, partitions, processes: 1, instances: new Map(instances) }];
  const endpoints = listDeclared(processes).filter((spec) => programOf(spec).request);
  // Fewer instances are searched too: each one gets every record, so one can repair what another loses.
  return Array.from({ length: challenge.instanceCount }, (_, index) => ({
    maxFaults,
    runsLast,
    partitions,
    processes: challenge.instanceCount - index,
    instances: new Map(endpoints.map(({ name }) => [name, 1])),
  }));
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
