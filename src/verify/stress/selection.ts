// Selects the stress schedules of a verification.

import type { PipelineOptions } from '../model/result.ts';
import type { Schedule } from '../model/schedule.ts';
import { formatStressId, parseStressId, type StressWorkload } from '../model/stress.ts';

export type StressSchedule = Schedule & { readonly workload: StressWorkload };

type StressSelection = Pick<PipelineOptions, 'replay' | 'shard' | 'isQuick' | 'scheduleFilter' | 'stress'>;

/** How far to look for the seed that failed last time. */
const maxPickedSeed = 10_000;

export function createStressSchedule(seed: number, parts: string | null = null): StressSchedule {
  return { id: formatStressId(seed, parts), kind: 'stress', workload: { way: 'stress', seed, parts }, faults: [] };
}

/** Whether `--replay` names a stress schedule with this word. */
export const isStressName = (name: string): boolean => name === 'stress' || parseStressId(name) !== null;

/** Returns the schedules that are known at the start. With a duration, {@link nextSeed} follows them. */
export function selectStressSchedules({
  replay,
  shard,
  isQuick,
  scheduleFilter,
  stress: stressMilliseconds,
}: StressSelection): StressSchedule[] {
  if (replay) {
    const ids = new Set(replay.map((name) => (name === 'stress' ? formatStressId(1, null) : name)));
    const workloads = [...ids].map(parseStressId);
    return workloads.flatMap((workload) => (workload ? createStressSchedule(workload.seed, workload.parts) : []));
  }
  const shardIndex = shard?.index ?? 1;
  const isOffByDefault = isQuick || shardIndex > 1;
  if (stressMilliseconds === 0 || (stressMilliseconds === undefined && isOffByDefault)) return [];
  const rerunsFailedSeed = scheduleFilter !== undefined && stressMilliseconds === undefined;
  if (!rerunsFailedSeed) return [createStressSchedule(shardIndex)];
  for (let seed = 1; seed <= maxPickedSeed; seed++)
    if (scheduleFilter(createStressSchedule(seed))) return [createStressSchedule(seed)];
  return [];
}

/** Shards take the seeds in turn. */
export const nextSeed = (seed: number, { shard }: StressSelection): number => seed + (shard?.count ?? 1);
