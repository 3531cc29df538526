// The steps of a replay. An actor resets each group's offsets with an ordinary commit, as kafka-consumer-groups does.
// A seek would not do: the final restart would undo it, and rescue a consumer that is stuck on a replayed record.

import { assertDefined } from '../../../common/base/assert.ts';
import { limits } from '../../../common/base/limits.ts';
import { sum } from '../../../common/base/sum.ts';
import { scenarioStart } from '../../../common/base/time.ts';
import { declaredName } from '../../../common/model/instance-name.ts';
import type { Run } from '../../../simulator/engine/run.ts';
import type { World } from '../../../simulator/engine/world/world.ts';
import { groupLogs } from '../../../simulator/invariants/read-offsets.ts';
import { usesAutoCommit } from '../../../simulator/scenario/consumer-defaults.ts';
import type { ScheduledStep } from '../../../simulator/scenario/generate/schedule.ts';
import type { Scenario } from '../../../simulator/scenario/scenario.ts';
import type { TraceEvent } from '../../../simulator/trace/event.ts';
import { fetchedRecords } from '../../../simulator/trace/fetched-records.ts';
import { eventsOf } from '../../../simulator/trace/steps.ts';
import type { Script, ScriptAction, ScriptRun } from './script.ts';
import { listWorkers, takeTurn } from './workers.ts';

/** The most time to spare for a new input that takes longer to deliver than the first ones did. */
const maxSpareMilliseconds = 1_800_000;

export interface ReplayOptions {
  /** With `never`, the day passes without a replay. */
  readonly times: 'at-once' | 'day-later' | 'both' | 'never';
  readonly hasNewInput: boolean;
}

interface OffsetReset {
  readonly group: string;
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

export class ReplayScript {
  readonly newInput: { readonly steps: readonly ScheduledStep[]; readonly waits: readonly number[] };
  readonly #plain: Script;
  readonly #admins: ReadonlyMap<string, string>;
  readonly #waits: readonly number[];
  readonly #work: readonly { readonly run: string; readonly until: 'idle' }[];
  /** The number of records that the plain run ended with. */
  readonly #recordCount: number;
  readonly #pollerRestarts: readonly ScheduledStep[];
  readonly #crashes: readonly ScheduledStep[];
  readonly #restarts: readonly ScheduledStep[];
  readonly #resets: readonly (OffsetReset & { readonly step: ScheduledStep })[];

  /** `plainRun` ran the inputs alone, and needed `waits`. */
  constructor(
    scenario: Scenario,
    { script, run: plainRun }: ScriptRun,
    waits: readonly number[],
    newInput: { readonly steps: readonly ScheduledStep[]; readonly waits: readonly number[] },
  ) {
    this.newInput = newInput;
    const workers = listWorkers(scenario);
    const groups = [...new Set(workers.flatMap(({ consumer }) => consumer?.group ?? []))];
    const admins = nameAdmins(groups, scenario);
    this.#plain = script;
    this.#admins = admins;
    this.#waits = waits;
    this.#work = workers.map(({ name }) => ({ run: name, until: 'idle' }));
    this.#recordCount = eventsOf(plainRun.trace, 'record-appended').length;
    this.#pollerRestarts = workers.flatMap(({ name, consumer }) => (consumer ? [] : { restart: name }));
    // A clean shutdown with auto-commit would overwrite the reset.
    this.#crashes = workers.flatMap((worker) => (usesAutoCommit(scenario, worker) ? { crash: worker.name } : []));
    this.#restarts = workers.flatMap(({ name, consumer }) => (consumer ? { restart: name } : []));
    this.#resets = listResets(plainRun, groups).map((reset) => {
      const { group, ...position } = reset;
      return { ...reset, step: { yaml: `${admins.get(group)}: { commit-offset: ${JSON.stringify(position)} }` } };
    });
  }

  /** The last replay comes `milliseconds` after the first delivery. */
  write(options: ReplayOptions, milliseconds: number = limits.replayMilliseconds): Script {
    const steps = [
      ...this.#plain.steps,
      ...this.newInput.steps,
      ...this.#work,
      ...this.#work.map(({ run }) => ({ run })),
      ...this.#pollerRestarts,
      ...this.#crashes,
      ...this.#restarts,
      ...this.#resets.map(({ step }) => step),
    ];
    const setup = { ...this.#plain.setup, admins: [...this.#admins] };
    return { steps, setup, follow: (world) => this.#follow(world, options, milliseconds) };
  }

  /** Shortens any wait that would end too long after the first delivery. */
  *#follow(world: World, options: ReplayOptions, milliseconds: number): Generator<ScriptAction> {
    let deadline = Number.POSITIVE_INFINITY;
    const findDeadline = () => deadline;
    for (const action of this.#plan(world, options, findDeadline)) {
      const startedAt = world.now();
      const firstEventIndex = world.recorder.events.length;
      if (typeof action !== 'number') yield action;
      else if (Math.min(action, deadline - startedAt) > 0) yield Math.min(action, deadline - startedAt);
      if (listDeliveries(world.recorder.events.slice(firstEventIndex)).length > 0)
        deadline = Math.min(deadline, startedAt + milliseconds);
    }
  }

  *#plan(world: World, { times, hasNewInput }: ReplayOptions, findDeadline: () => number): Generator<ScriptAction> {
    yield* this.#plain.steps;
    yield* this.#runWorkers(world);
    // The drain of the plain run restarted the pollers, which wakes one that sleeps between batches.
    if (eventsOf(world.recorder.events, 'record-appended').length < this.#recordCount) {
      yield* this.#pollerRestarts;
      yield* this.#runWorkers(world);
    }
    yield* this.#waitForWork(world, this.#waits);
    const firstReplayAt = world.now();
    if (times === 'at-once' || times === 'both') yield* this.#replay(world);
    if (times === 'at-once' || !Number.isFinite(findDeadline())) return;
    // The last replay must also end by the deadline, and it has more records.
    const lastReplayAt = findDeadline() - 2 * (world.now() - firstReplayAt);
    const delay = sum(this.newInput.waits);
    // The new input arrives as late as possible, because code may clean its inbox when it handles a record.
    yield lastReplayAt - delay - Math.min(delay, maxSpareMilliseconds) - world.now();
    if (hasNewInput) yield* this.newInput.steps;
    yield* this.#runWorkers(world);
    yield* this.#waitForWork(world, this.newInput.waits);
    yield lastReplayAt - world.now();
    if (times !== 'never') yield* this.#replay(world);
  }

  *#replay(world: World): Generator<ScriptAction> {
    yield* this.#crashes;
    for (const reset of this.#resets) if (findLogEnd(world, reset) > reset.offset) yield reset.step;
    yield* this.#restarts;
    yield* this.#runWorkers(world);
    yield* this.#waitForWork(world, this.#waits, () => this.#isBehind(world));
  }

  *#waitForWork(world: World, waits: readonly number[], needsTime = () => true): Generator<ScriptAction> {
    for (const wait of waits) {
      if (!needsTime()) return;
      yield wait;
      // Only a restart redelivers a record that a consumer left uncommitted.
      if (this.#isBehind(world)) yield* this.#restarts;
      yield* this.#runWorkers(world);
    }
  }

  /** One round is not enough if a poller stops at its limit of passes, or a consumer makes work for another process. */
  *#runWorkers(world: World): Generator<ScriptAction> {
    const { events } = world.recorder;
    const movesRecord = ({ kind }: TraceEvent) => kind === 'record-appended' || kind === 'offset-committed';
    for (let round = 0; round < limits.drainRounds; round++) {
      const firstEventIndex = events.length;
      for (const step of this.#work) {
        const { consumer, module } = assertDefined(world.processes.get(step.run), 'process').spec;
        const mayMoveClock = consumer && module?.usesTimers;
        if (mayMoveClock) yield* consumeAtOnce(world, step.run);
        if (!mayMoveClock || this.#isBehind(world)) yield step;
      }
      if (this.#work.length === 1 || !events.slice(firstEventIndex).some(movesRecord)) return;
    }
  }

  #isBehind(world: World): boolean {
    const state = world.recorder.monitor.world;
    return this.#resets.some(
      (reset) =>
        (state.committed(reset.group, reset.topic, reset.partition) ?? reset.offset) < findLogEnd(world, reset),
    );
  }
}

/** A step that runs until idle would also wait for an hourly timer, and use up the time for the replay. */
function* consumeAtOnce(world: World, run: string): Generator<ScriptAction> {
  const { events } = world.recorder;
  for (let unit = 0; unit <= limits.backlog.batchRows; unit++) {
    const firstEventIndex = events.length;
    yield* takeTurn(world, { run });
    if (eventsOf(events.slice(firstEventIndex), 'offset-committed').length === 0) return;
  }
}

function nameAdmins(groups: readonly string[], { processes, actors }: Scenario): Map<string, string> {
  const takenNames = new Set([...processes, ...actors].flatMap((spec) => [spec.name, declaredName(spec)]));
  const freeNames = Array.from({ length: takenNames.size + groups.length }, (_, index) =>
    index === 0 ? 'admin' : `admin${index + 1}`,
  ).filter((name) => !takenNames.has(name));
  return new Map(groups.map((group, index) => [group, assertDefined(freeNames[index], 'name')]));
}

/** A group returns to the first record that it got. It may have started after the records that a topic begins with. */
function listResets({ trace, world }: Run, groups: readonly string[]): OffsetReset[] {
  const deliveries = listDeliveries(trace);
  return [...world.groups.values()]
    .filter(({ name }) => groups.includes(name))
    .flatMap((group) =>
      groupLogs(world, group).map(({ topic, partition, end }) => {
        const first = deliveries.find(
          (record) => world.groupOf(record.actor) === group && record.topic === topic && record.partition === partition,
        );
        return { group: group.name, topic, partition, offset: first?.offset ?? end };
      }),
    );
}

/** The longest time from a record's first delivery until an offset reset returns it. */
export function measureReplayAge({ script, run: { trace } }: ScriptRun): number {
  const admins = script.setup?.admins?.map(([, name]) => name) ?? [];
  const firstClocks = new Map<string, number>();
  const seenSinceReset = new Set<string>();
  let clock = scenarioStart;
  let age = 0;
  for (const event of trace) {
    if (event.kind === 'clock-advanced') clock = event.clock;
    if (event.kind === 'operation' && admins.includes(event.actor)) seenSinceReset.clear();
    for (const { actor, topic, partition, offset } of listDeliveries([event])) {
      const record = [topic, partition, offset].join();
      const firstClock = firstClocks.get(record) ?? clock;
      firstClocks.set(record, firstClock);
      if (!seenSinceReset.has(`${actor} ${record}`)) age = Math.max(age, clock - firstClock);
      seenSinceReset.add(`${actor} ${record}`);
    }
  }
  return age;
}

export function listDeliveries(events: readonly TraceEvent[]) {
  return eventsOf(events, 'operation').flatMap((operation) =>
    fetchedRecords(operation).map((record) => ({ ...record, actor: operation.actor })),
  );
}

function findLogEnd({ recorder }: World, { topic, partition }: OffsetReset): number {
  return recorder.monitor.world.partitions.get(topic)?.[partition]?.end ?? 0;
}
