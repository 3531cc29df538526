// The step `run: { until: idle }`.

import { limits } from '../../../common/base/limits.ts';
import { expectedViolationsFor } from '../../scenario/expectation.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { isRebalancing } from '../../trace/group-event.ts';
import { FaultPlan } from '../operations/fault-plan.ts';
import type { Process, UnitRunResult } from '../participants/process.ts';
import { countRowsAndRecords, isProgress } from '../recovery.ts';
import { listAbsentMembers } from '../world/group-waits.ts';
import type { World } from '../world/world.ts';
import { advanceToKafkaTimer, recordWait } from './lifecycle.ts';
import { runUnits } from './run-process.ts';
import { skipStep } from './skip-step.ts';

export function runAllUntilIdle(world: World): Promise<void> {
  return recordWait(world, () => new Turns(world).run());
}

/** Gives each process a turn in the order of the scenario, and another one whenever it may have got new work. */
class Turns {
  readonly world: World;
  readonly #due: Set<Process>;
  /** The processes whose last turn ended at a limit. Another process may still unblock them. */
  readonly #stuck = new Set<Process>();
  readonly #maxUnits: number;
  #units = 0;

  constructor(world: World) {
    this.world = world;
    const { base, perItem } = limits.unitsOfAll;
    this.#due = new Set(world.processes.values());
    this.#maxUnits = base + perItem * countRowsAndRecords(world.recorder.monitor.world);
  }

  async run(): Promise<void> {
    const { world } = this;
    const { recorder } = world;
    const timeLimit = world.now() + limits.settlingMilliseconds;
    for (;;) {
      while (this.#due.size > 0) {
        for (const process of world.processes.values()) if (this.#due.delete(process)) await this.#takeTurn(process);
        if (this.#units >= this.#maxUnits)
          return skipStep(recorder, { why: 'all-endless', subject: String(this.#maxUnits) });
      }
      const group = this.#findUnsettledGroup();
      if (group === undefined) return this.#reportStuck();
      if (!(await this.#awaitChange(timeLimit))) return skipStep(recorder, { why: 'unsettled', subject: group });
      this.#wakeAll();
    }
  }

  async #takeTurn(process: Process): Promise<void> {
    const { recorder, lockWaits } = this.world;
    if (process.state !== 'ready' || this.#units >= this.#maxUnits) return;
    const firstEventIndex = recorder.events.length;
    let hasGivenUp = false;
    const onUnit = (result: UnitRunResult) => {
      this.#units++;
      hasGivenUp = result === 'stopped';
    };
    const options = { maxUnits: this.#maxUnits - this.#units, onUnit };
    const work = () => runUnits(process, new FaultPlan([]), options);
    process.keepPolling();
    if (process.consumer) process.consumer.firstPartition = null;
    const result = await this.world.runWithTimers(process, work);
    const ownEventsEnd = recorder.events.length;
    await lockWaits.resumeSenders();
    if (result === 'endless' || (process.consumer && process.hasReachedLimit)) this.#stuck.add(process);
    else this.#stuck.delete(process);
    if (!recorder.events.slice(firstEventIndex).some(mayBringWork)) return;
    this.#wakeAll();
    // A poller gives up after some busy passes, and goes on in its next turn.
    const mayHaveMore = hasGivenUp || recorder.events.slice(ownEventsEnd).some(mayBringWork);
    if (!mayHaveMore) this.#due.delete(process);
  }

  #wakeAll(): void {
    for (const process of this.world.processes.values()) this.#due.add(process);
  }

  #findUnsettledGroup(): string | undefined {
    const { world } = this;
    if (world.broker.outages.isDown) return undefined;
    const groups = [...world.recorder.monitor.world.memberships.values()];
    return groups.find((state) => isRebalancing(state) || listAbsentMembers(world, state.group).length > 0)?.group;
  }

  /** Lets time pass until the groups have settled, or a process may have work. Returns false at the limit. */
  async #awaitChange(timeLimit: number): Promise<boolean> {
    const { events } = this.world.recorder;
    for (;;) {
      const firstEventIndex = events.length;
      if (!(await advanceToKafkaTimer(this.world, timeLimit))) return false;
      if (this.#findUnsettledGroup() === undefined || events.slice(firstEventIndex).some(mayBringWork)) return true;
    }
  }

  /** A branch that expects `drained` to be violated is about a process that is stuck. */
  #reportStuck(): void {
    const { recorder, options } = this.world;
    const isExpected = expectedViolationsFor(options.branch.end.violates, options.variant).includes('drained');
    for (const { name } of this.#stuck)
      skipStep(recorder, { why: 'endless', subject: name, ...(isExpected && { isExpected }) });
  }
}

function mayBringWork(event: TraceEvent): boolean {
  if (event.kind === 'operation') return event.arrived && event.attempt === undefined;
  if (event.kind === 'assignment-changed') return event.partitions.length > 0;
  return event.kind === 'notified' || isProgress(event);
}
