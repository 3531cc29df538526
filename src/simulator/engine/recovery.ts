// Work that is missing after the drain may only be waiting for a lease, a backoff or a poller's next batch. Recovery lets
// time pass before that work counts as lost.

import { limits } from '../../common/base/limits.js';
import { findUnreadEvents } from '../invariants/data/in-transit.js';
import { mayProgressWithTime } from '../scenario/clock-use.js';
import type { BranchSpec, Scenario } from '../scenario/scenario.js';
import type { TraceEvent } from '../trace/event.js';
import type { WorldState } from '../trace/world-state.js';
import { FaultPlan } from './operations/fault-plan.js';
import type { Process } from './participants/process.js';
import { runUnits } from './steps/run-process.js';
import type { World } from './world/world.js';

/** Lets participants other than processes react to the time that just passed. */
export type AfterAdvance = (milliseconds: number) => Promise<void>;

/** Whether recovery could change anything in this branch. */
export function mayRecover(scenario: Scenario, branch: BranchSpec): boolean {
  return scenario.processes.some(({ program }) => program === 'poller') || mayProgressWithTime(scenario, branch);
}

/** Whether the event is work that outlasts the process that did it. */
export function isProgress(event: TraceEvent): boolean {
  if (event.kind === 'rows-committed')
    return event.changes.some(
      ({ kind, before, after }) => kind !== 'update' || JSON.stringify(before) !== JSON.stringify(after),
    );
  return ['record-appended', 'marker-appended', 'offset-committed', 'effect-done'].includes(event.kind);
}

/** Does nothing unless work is missing. Call it after the drain and the invariant queries. */
export async function recover(world: World, afterAdvance?: AfterAdvance): Promise<void> {
  const { scenario, branch } = world.options;
  if (branch.recoveryMilliseconds === undefined || !mayRecover(scenario, branch)) return;
  const milliseconds =
    mayProgressWithTime(scenario, branch) && !wouldSkipRecords(world) ? branch.recoveryMilliseconds : 0;
  await new Recovery(world, afterAdvance).run(milliseconds);
}

/** A group that resets by duration skips the record that it is stuck on once that record is old enough. */
function wouldSkipRecords({ recorder: { monitor } }: World): boolean {
  const resetsByTime = [...monitor.world.groups.values()].some(({ reset }) => reset.startsWith('by_duration'));
  return resetsByTime && findUnreadEvents(monitor.world).size > 0;
}

class Recovery {
  /** The number of missing pieces of work at the last check. */
  #missingWork = 0;
  /** For each process, the last unit of work that it may start without waiting for the clock. */
  readonly #unitLimits = new Map<Process, number>();

  constructor(
    readonly world: World,
    readonly afterAdvance: AfterAdvance | undefined,
  ) {}

  async run(milliseconds: number): Promise<void> {
    const { world } = this;
    this.#readVerdicts();
    if (this.#missingWork === 0) return;
    world.recorder.emit({ kind: 'drain-began', isRecovery: true });
    // A record that Kafka deletes would look like finished work.
    world.broker.stopCleanup();
    const units = limits.recovery.unitsPerItem * Math.max(1, countRowsAndRecords(world.recorder.monitor.world));
    for (const process of world.processes.values()) this.#unitLimits.set(process, process.unit + units);
    await this.#runProcesses();
    const end = world.now() + milliseconds;
    let step: number = limits.recovery.firstStepMilliseconds;
    let leastMissingWork = this.#missingWork;
    while (this.#missingWork > 0 && world.now() < end) {
      await this.#advance(Math.min(step, end - world.now()));
      await this.#runProcesses();
      // A rate-limited worker needs one step for each job.
      if (this.#missingWork >= leastMissingWork) step *= 2;
      leastMissingWork = Math.min(leastMissingWork, this.#missingWork);
    }
    // A query may read the clock.
    if (this.#missingWork > 0 && milliseconds > 0) await this.#check();
  }

  async #advance(milliseconds: number): Promise<void> {
    const { world } = this;
    const hasProgressed = await this.#makesProgress(async () => {
      await world.advance(milliseconds);
      await this.afterAdvance?.(milliseconds);
    });
    if (hasProgressed) await this.#check();
    if (findUnreadEvents(world.recorder.monitor.world).size === 0) return;
    // Only a restart redelivers a record that a consumer left uncommitted.
    for (const process of world.processes.values()) if (process.consumer) await process.restart();
    await world.settleGroups();
  }

  /** Runs the processes in turn until none makes progress. */
  async #runProcesses(): Promise<void> {
    let isBusy = true;
    for (let round = 0; isBusy && round < limits.drainRounds; round++) {
      isBusy = false;
      for (const process of this.world.processes.values()) {
        if (!(await this.#runOnce(process))) continue;
        while (this.#hasUnitsLeft(process)) {
          if (await this.#runOnce(process)) continue;
          isBusy = true;
          break;
        }
        await this.#check();
      }
    }
  }

  #hasUnitsLeft(process: Process): boolean {
    return process.unit < (this.#unitLimits.get(process) ?? 0);
  }

  #runOnce(process: Process): Promise<boolean> {
    process.keepPolling();
    return this.#makesProgress(() => runUnits(process, new FaultPlan([])));
  }

  async #makesProgress(act: () => Promise<unknown>): Promise<boolean> {
    const { recorder, lockWaits } = this.world;
    const firstEventIndex = recorder.events.length;
    await act();
    await lockWaits.resumeSenders();
    return recorder.events.slice(firstEventIndex).some(isProgress);
  }

  async #check(): Promise<void> {
    await this.world.queryInvariants('recovery');
    this.#readVerdicts();
  }

  /** Counts the missing work. Any other violation stands: a cleanup job that deletes a duplicate has not repaired it. */
  #readVerdicts(): void {
    const { monitor } = this.world.recorder;
    monitor.observe(this.world.describeEnd());
    this.#missingWork = 0;
    for (const verdict of monitor.verdicts()) {
      if (monitor.lacksWork(verdict)) this.#missingWork += 1 + verdict.evidence.length + verdict.furtherEvidence;
      else if (verdict.verdict === 'violated') monitor.finalize(verdict);
    }
  }
}

function countRowsAndRecords({ databases, partitions }: WorldState): number {
  let count = 0;
  for (const tables of databases.values()) for (const table of tables.values()) count += table.size;
  for (const log of [...partitions.values()].flat()) count += log.records.length;
  return count;
}
