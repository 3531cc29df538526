import type { Baseline } from '../../baseline/baseline.ts';
import type { TimeColumn } from '../../model/aging.ts';
import { tested } from '../../model/evidence.ts';
import type { SideEffectFault } from '../../model/schedule.ts';
import { isDeferred } from '../../plan/deferred-work.ts';
import { distinctFaultPoints } from '../../plan/fault-points.ts';
import {
  assignIds,
  optionalDraft,
  type PlanningContext,
  type ScheduleDraft,
  serialDraft,
} from '../../plan/planning.ts';
import { findClockTimes } from '../../run/aging/stored-times.ts';
import { SideEffectInjection } from '../../run/faults/at-side-effect.ts';
import type { KindDefinition } from '../definition.ts';
import { cannotApply, requireFaults } from '../requirements.ts';
import { ageHeartbeats, DowntimeDriver } from './driver.ts';

const maxSchedules = 4;

/** Kills a service that keeps a heartbeat, and starts it again as if hours had passed. */
export const downtimeKind: KindDefinition<SideEffectFault> = {
  plan: (planning) => assignIds('downtime', planDowntimes(planning).map(optionalDraft)),
  inject(fault, context) {
    const { harness } = context;
    const afterHit = () => harness.instances.restart('killed', () => ageHeartbeats(harness, fault.heartbeats ?? []));
    return new SideEffectInjection(fault, context, { wireFault: 'late-reply', afterHit });
  },
  createDriver: (harness, schedule, context) => new DowntimeDriver(harness, schedule, context),
  checkEvidence(run) {
    const { downtime = 'not-aged' } = run.observations;
    return requireFaults(run) ?? (downtime === 'aged' ? tested : cannotApply(downtime));
  },
  isLikelyToExposeBug: () => false,
  isLowPriority: () => true,
};

/** Kills the service at each commit that may claim a job, or else at the first one that leaves work to do. */
function planDowntimes({ baseline, faultPoints, deferredWork }: PlanningContext): ScheduleDraft<SideEffectFault>[] {
  const heartbeats = findHeartbeatColumns(baseline);
  if (heartbeats.length === 0) return [];
  const commits = distinctFaultPoints(
    faultPoints.selected.filter(({ faultPoint }) => faultPoint.change.kind === 'commit' && faultPoint.next),
  );
  const claims = commits.filter(({ change }) => isDeferred(deferredWork, change));
  const targets = claims.length > 0 ? claims.slice(0, maxSchedules) : commits.slice(0, 1);
  return targets.map((faultPoint) => serialDraft({ kind: 'kill', faultPoint, heartbeats }));
}

/** Returns the columns in which the idle service keeps replacing one time with another. */
function findHeartbeatColumns({ runs: [{ end }], checker, idleWrites }: Baseline): TimeColumn[] {
  const changes = checker.roles.evidence.observed.observations.idleCommits.flat();
  return end.tables
    .filter(({ name }) => idleWrites.includes(name))
    .flatMap((table) => {
      const renewedColumns = changes.flatMap(({ table: name, before, after }) => {
        if (name !== table.name || !before || !after) return [];
        // The times that the update replaced.
        return findClockTimes(table, before, end.period.from, new Set(after)).map(({ column }) => column);
      });
      return [...new Set(renewedColumns)].map((column) => ({ table: table.name, column }));
    });
}
