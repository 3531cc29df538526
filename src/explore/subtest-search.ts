import { limits } from '../common/base/limits.ts';
import { findInstanceSpec } from '../common/model/instance-name.ts';
import type { DatabaseServer } from '../servers/postgres/database.ts';
import type { BaseScenario } from '../simulator/scenario/generate/scenario-yaml.ts';
import type { DeepeningContext } from './conditions/subtest-log.ts';
import type { Exploration } from './exploration.ts';
import type { StatelessOptions } from './stateless/explore-stateless.ts';
import type { ExternalHandlers } from './stateless/program-setup.ts';

export interface SubtestSearchOptions
  extends Pick<StatelessOptions, 'programs' | 'shouldStop' | 'isOverdue' | 'endsAtLimit' | 'sharedReplies'> {
  readonly signal: AbortSignal;
  readonly search: (base: BaseScenario, server: DatabaseServer, options: StatelessOptions) => Promise<Exploration>;
}

/**
 * The search of a subtest stays within the bound of the ordinary one, and ends a few schedules after the first
 * violation.
 */
export function createSubtestSearch(
  ordinary: Pick<Exploration, 'base' | 'bound'>,
  server: DatabaseServer,
  { search, signal, programs, shouldStop, isOverdue, endsAtLimit = false, sharedReplies }: SubtestSearchOptions,
): DeepeningContext['search'] {
  const { faults, crashes } = ordinary.bound;
  return (base, { maxDepth, isControl, ...subtestBound }, { earlier, isObsolete }) => {
    const maxFaults = Math.min(subtestBound.maxFaults, ordinary.bound.maxFaults);
    let lastSchedule = Number.POSITIVE_INFINITY;
    const searchOptions: StatelessOptions = {
      maxDepth,
      bound: { faults, ...subtestBound, maxFaults, crashes: Math.min(crashes, maxFaults) },
      programs: assignPrograms(base, ordinary.base, programs),
      signal,
      isOverdue,
      endsAtLimit,
      sharedReplies,
      ignoresErrors: true,
      ignoresNotGuaranteed: true,
      avoidsTies: !isControl,
      shouldStop: async (progress) => {
        const { foundViolation, executedSchedules } = progress;
        if (foundViolation)
          lastSchedule = Math.min(lastSchedule, executedSchedules + limits.grading.schedulesAfterViolation);
        return (await shouldStop(progress)) || executedSchedules >= lastSchedule || isObsolete();
      },
    };
    return earlier?.deepen?.(searchOptions) ?? search(base, server, searchOptions);
  };
}

/** An added instance runs the same external handler as its original. */
function assignPrograms(derived: BaseScenario, original: BaseScenario, programs: ExternalHandlers): ExternalHandlers {
  return new Map(
    derived.scenario.processes.flatMap(({ name }) => {
      const program = programs.get(findInstanceSpec(name, original.scenario.processes)?.name ?? name);
      return program ? [[name, program] as const] : [];
    }),
  );
}
