// Work that is missing after the drain may only be waiting for a lease, a backoff or a poller's next batch. Recovery lets
// time pass before that work counts as lost.

import { limits } from '../../common/base/limits.ts';
import { findUnreadEvents } from '../invariants/data/in-transit.ts';
import type { NamedVerdict } from '../invariants/registry.ts';
import { findSqlIntervals, mayProgressWithTime } from '../scenario/clock-use.ts';
import type { BranchSpec, Scenario } from '../scenario/scenario.ts';
import type { TraceEvent } from '../trace/event.ts';
import { eventsOf } from '../trace/steps.ts';
import type { WorldState } from '../trace/world-state.ts';
import { FaultPlan } from './operations/fault-plan.ts';
import type { Process } from './participants/process.ts';
import { runUnits } from './steps/run-process.ts';
import type { World } from './world/world.ts';

export interface RecoveryHooks {
  /** Lets participants other than processes react to the time that just passed. */
  afterAdvance(milliseconds: number): Promise<void>;
  /** Called once everybody has run at one point in time. `hasFinishedWork` is true if less work is missing than ever. */
  afterRound(hasFinishedWork: boolean): void;
}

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
export async function recover(world: World, hooks?: RecoveryHooks): Promise<void> {
  const { scenario, branch } = world.options;
  if (branch.recoveryMilliseconds === undefined || !mayRecover(scenario, branch)) return;
  const milliseconds =
    mayProgressWithTime(scenario, branch) && !wouldSkipRecords(world) ? branch.recoveryMilliseconds : 0;
  await new Recovery(world, hooks).run(milliseconds);
}

/** A group that resets by duration skips the record that it is stuck on once that record is old enough. */
function wouldSkipRecords({ recorder: { monitor } }: World): boolean {
  const resetsByTime = [...monitor.world.groups.values()].some(({ reset }) => reset.startsWith('by_duration'));
  return resetsByTime && findUnreadEvents(monitor.world).size > 0;
}

class Recovery {
  readonly world: World;
  readonly hooks: RecoveryHooks | undefined;
  /** The number of missing pieces of work at the last check. */
  #missingWork = 0;
  /** The verdict of `drained` at the last check, if it was violated. */
  #undrained: NamedVerdict | undefined;
  /** For each process, the last unit of work that it may start without waiting for the clock. */
  readonly #unitLimits = new Map<Process, number>();

  constructor(world: World, hooks: RecoveryHooks | undefined) {
    this.world = world;
    this.hooks = hooks;
  }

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
    this.hooks?.afterRound(false);
    const end = world.now() + milliseconds;
    let step: number = limits.recovery.firstStepMilliseconds;
    let leastMissingWork = this.#missingWork;
    const stops = [...listIntervalEnds(world), end];
    const retryStep = Math.ceil(milliseconds / limits.recovery.progressSteps);
    while (this.#missingWork > 0 && world.now() < end) {
      const untilStops = stops.map((stop) => stop - world.now()).filter((remaining) => remaining > 0);
      const hasProgressed = await this.#makesProgress(async () => {
        await this.#advance(Math.min(step, ...untilStops));
        await this.#runProcesses();
      });
      this.hooks?.afterRound(this.#missingWork < leastMissingWork);
      // A job with a fixed retry delay needs one step for each attempt.
      const maxStep = hasProgressed ? Math.max(step, retryStep) : milliseconds;
      // A rate-limited worker needs one step for each job.
      if (this.#missingWork >= leastMissingWork) step = Math.min(step * 2, maxStep);
      leastMissingWork = Math.min(leastMissingWork, this.#missingWork);
    }
    // A query may read the clock.
    if (this.#missingWork > 0 && milliseconds > 0) await this.#check();
  }

  async #advance(milliseconds: number): Promise<void> {
    const { world } = this;
    const hasProgressed = await this.#makesProgress(async () => {
      await world.advance(milliseconds);
      await world.modules?.sendHeartbeats();
      await this.hooks?.afterAdvance(milliseconds);
    });
    if (hasProgressed) await this.#check();
    for (const process of world.deployedProcesses()) if (process.hasExited) await process.restart();
    if (findUnreadEvents(world.recorder.monitor.world).size === 0) return;
    // Only a restart redelivers a record that a consumer left uncommitted.
    for (const process of world.deployedProcesses()) {
      if (!process.consumer) continue;
      await process.expireIdleHandles();
      if (!process.isLeftRunning) await process.restart();
    }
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
    await this.#runTimers();
  }

  async #runTimers(): Promise<void> {
    const { modules, recorder } = this.world;
    let checkedEventCount = recorder.events.length;
    await modules?.runTimers(async () => {
      if (recorder.events.slice(checkedEventCount).some(isProgress)) await this.#check();
      checkedEventCount = recorder.events.length;
      return this.#missingWork === 0;
    });
  }

  #hasUnitsLeft(process: Process): boolean {
    return process.unit < (this.#unitLimits.get(process) ?? 0);
  }

  async #runOnce(process: Process): Promise<boolean> {
    const { events, monitor } = this.world.recorder;
    const firstEventIndex = events.length;
    process.keepPolling();
    // One attempt shows whether the time that has passed helps a stuck consumer.
    const maxAttempts = process.isLeftRunning ? 1 : limits.attemptsPerRecord;
    const hasProgressed = await this.#makesProgress(() => runUnits(process, new FaultPlan([]), { maxAttempts }));
    if (this.#undrained && discardsUnsentRow(events.slice(firstEventIndex), monitor.world))
      monitor.finalize(this.#undrained);
    return hasProgressed;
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
    const verdicts = monitor.verdicts();
    this.#undrained = verdicts.find(({ name, verdict }) => name === 'drained' && verdict === 'violated');
    for (const verdict of verdicts) {
      if (monitor.lacksWork(verdict)) this.#missingWork += 1 + verdict.evidence.length + verdict.furtherEvidence;
      else if (verdict.verdict === 'violated') monitor.finalize(verdict);
    }
  }
}

/** The clock stops right after each interval, so that a long step does not jump from a lease to a later deadline. */
function listIntervalEnds(world: World): number[] {
  const { firstStepMilliseconds, shortIntervalMilliseconds } = limits.recovery;
  return findSqlIntervals(world.options.scenario, world.options.branch)
    .filter((interval) => interval > shortIntervalMilliseconds)
    .map((interval) => world.now() + interval + firstStepMilliseconds);
}

/** Whether a process did nothing but delete rows, including a pending one whose event is in no topic. */
function discardsUnsentRow(events: readonly TraceEvent[], world: WorldState): boolean {
  const onlyDeletes = events
    .filter(isProgress)
    .every((event) => event.kind === 'rows-committed' && event.changes.every(({ kind }) => kind === 'delete'));
  if (!onlyDeletes) return false;
  const logs = [...world.partitions.values()].flat();
  return eventsOf(events, 'rows-committed').some(({ database, changes }) =>
    changes.some(({ table: name, before }) => {
      const table = world.databases.get(database)?.get(name);
      if (!before || table?.info.binding?.role !== 'source' || !table.isPending({ values: before })) return false;
      const id = before[table.info.columns.indexOf(table.info.binding.eventColumn)];
      // A record without an event id may have come from this row.
      return !logs.some(({ records }) => records.some(({ event }) => event === id || event === null));
    }),
  );
}

export function countRowsAndRecords({ databases, partitions }: WorldState): number {
  let count = 0;
  for (const tables of databases.values()) for (const table of tables.values()) count += table.size;
  for (const log of [...partitions.values()].flat()) count += log.records.length;
  return count;
}
