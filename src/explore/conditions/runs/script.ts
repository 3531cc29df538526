// Outages, backlogs and replays are single runs. Their scripts react to the live world, and the steps that they took form
// an ordinary schedule.

import { assert, assertDefined } from '../../../common/base/assert.ts';
import { formatDuration } from '../../../common/base/time.ts';
import { isReplayable } from '../../../common/model/program-module.ts';
import type { DatabaseServer } from '../../../servers/postgres/database.ts';
import { Recorder } from '../../../simulator/engine/recorder.ts';
import { type Run, runBranch } from '../../../simulator/engine/run.ts';
import { World } from '../../../simulator/engine/world/world.ts';
import type { Derivation } from '../../../simulator/scenario/generate/derivation.ts';
import type { BaseScenario } from '../../../simulator/scenario/generate/scenario-yaml.ts';
import type { Schedule, ScheduledFault, ScheduledStep } from '../../../simulator/scenario/generate/schedule.ts';
import type { Step } from '../../../simulator/scenario/scenario.ts';
import type { TraceEvent } from '../../../simulator/trace/event.ts';
import { eventsOf } from '../../../simulator/trace/steps.ts';
import { chooseLossRule, KafkaLosses } from '../../free-run/kafka-losses.ts';
import { WorkLog } from '../../free-run/work-log.ts';
import { encodeReplayToken } from '../../replay.ts';
import { createTimeCheck } from '../../search/search-limits.ts';
import { deriveScenario, listCopies } from '../derive.ts';
import { readWorkload } from '../inputs.ts';
import { loadScript, writeScript } from '../single-run.ts';
import type { SubtestContext } from '../subtest.ts';

/** A step, or the milliseconds to wait. */
export type ScriptAction = ScheduledStep | number;

export interface Script {
  /** Every step that `follow` yields, apart from its `order`. Without `follow`, they run in order. */
  readonly steps: readonly ScheduledStep[];
  /** `copies` describes some of `steps`, which keeps the token short. */
  readonly setup?: Pick<Derivation, 'admins' | 'writers' | 'outage' | 'otherOutages' | 'copies' | 'instances'>;
  follow?(world: World): Iterable<ScriptAction>;
}

export interface TakenStep {
  readonly step: ScheduledStep;
  readonly startedAt: number;
  readonly events: readonly TraceEvent[];
}

export interface ScriptRun {
  readonly script: Script;
  readonly run: Run;
  readonly taken: readonly TakenStep[];
  /** The violations that Kafka's retention or an expired offset caused. */
  readonly unavoidable: readonly string[];
}

export function toAdvance(milliseconds: number): ScheduledStep {
  return { yaml: `advance: ${formatDuration(milliseconds)}` };
}

const toKey = (step: ScheduledStep) => JSON.stringify({ ...step, order: undefined });

/**
 * The result means nothing if the signal was aborted.
 * @throws RunOverdue if that happens in the middle of a step.
 */
export async function runScript(base: BaseScenario, script: Script, context: SubtestContext): Promise<ScriptRun> {
  const { copies: _copies, ...setup } = script.setup ?? {};
  const { scenario } = deriveScenario(base, { ...setup, steps: [...script.steps, toAdvance(1)] });
  const branch = assertDefined(scenario.branches[0], 'branch');
  const link = createLinker(script.steps, branch.steps);
  const taken: TakenStep[] = [];
  const losses = new KafkaLosses(chooseLossRule(base, true));
  const checkTime = createTimeCheck(() => context.signal.aborted);
  const work = new WorkLog(scenario);
  let endedWorld: World | undefined;
  function* chooseSteps(world: World): Generator<Step> {
    const { events } = world.recorder;
    for (const action of script.follow?.(world) ?? script.steps) {
      if (context.signal.aborted) return;
      const step = typeof action === 'number' ? toAdvance(action) : action;
      const startedAt = world.now();
      const firstEventIndex = events.length;
      try {
        yield link(action);
      } finally {
        taken.push({ step, startedAt, events: events.slice(firstEventIndex) });
      }
    }
  }
  try {
    const run = await runBranch(scenario, branch, context.server, {
      chooseSteps,
      onLastStepEnded: (world) => {
        work.addSingleRun(world, 'inSchedules');
        endedWorld = world;
      },
      onEvent: (event, world) => {
        losses.observe(event, world);
        checkTime();
      },
    });
    if (endedWorld) work.addSingleRun(endedWorld, 'inRecovery');
    context.onWork?.(work);
    const lost = run.invariants.filter((result) => result.verdict === 'violated' && losses.explains(result, run.world));
    return { script, run, taken, unavoidable: lost.map(({ name }) => name) };
  } catch (error) {
    if (!isReplayable(error)) throw error;
    const { derived, schedule } = toSchedule(base, script, taken);
    error.schedule = { token: encodeReplayToken(derived, { schedule, violated: [] }), faults: [] };
    throw error;
  }
}

/** Returns the world before the script's first step. It checks no invariant. */
export function createWorld(base: BaseScenario, { steps, setup }: Script, server: DatabaseServer): Promise<World> {
  const { scenario, branch } = loadScript(writeScript({ ...base, databaseActors: new Map(setup?.writers) }, steps));
  return World.create({
    scenario,
    branch: { ...branch, customInvariants: [] },
    variant: undefined,
    server,
    recorder: new Recorder(),
  });
}

/** `linkedSteps` has the loaded form of each of `steps`, and then an `advance`. */
function createLinker(steps: readonly ScheduledStep[], linkedSteps: readonly Step[]): (action: ScriptAction) => Step {
  const linkedByKey = new Map(steps.map((step, index) => [toKey(step), linkedSteps[index]]));
  const advance = linkedSteps.at(-1);
  assert(advance?.action === 'advance', 'the last step of a script is not an advance');
  return (action) => {
    if (typeof action === 'number') return { ...advance, milliseconds: action };
    const step = assertDefined(linkedByKey.get(toKey(action)), 'step');
    return 'order' in action && step.action === 'run' ? { ...step, order: [...action.order] } : step;
  };
}

/** Returns the schedule that repeats the steps, and the scenario that its step indexes refer to. */
export function toSchedule(
  base: BaseScenario,
  { setup }: Script,
  taken: readonly TakenStep[],
): { readonly derived: BaseScenario; readonly schedule: Schedule } {
  const steps = joinOperations(taken).map(withInjectedFaults);
  const copyKeys = setup?.copies ? listCopies(readWorkload(base), setup.copies).map(toKey) : [];
  const firstCopyIndex = steps.findIndex((step) => toKey(step) === copyKeys[0]);
  const derivedSteps = steps.filter((step, index) => 'step' in step || index < firstCopyIndex);
  const toReference = (step: ScheduledStep): ScheduledStep => {
    if (derivedSteps.includes(step)) return { step: derivedSteps.indexOf(step) };
    const copyIndex = copyKeys.indexOf(toKey(step));
    return copyIndex < 0 ? step : { step: derivedSteps.length + copyIndex };
  };
  return {
    derived: deriveScenario(base, { ...setup, steps: derivedSteps }),
    schedule: { steps: steps.map(toReference), without: {} },
  };
}

/** A module's turn is a step with an empty `order`, and then one step for each operation. */
export function joinOperations(taken: readonly TakenStep[]): TakenStep[] {
  const joined: TakenStep[] = [];
  for (const next of taken) {
    const last = joined.at(-1);
    const order = 'order' in next.step ? next.step.order : [];
    const continues = order.length > 0 && !('request' in next.step) && 'run' in next.step;
    if (continues && last && 'order' in last.step && last.step.run === next.step.run) {
      const step = { ...last.step, order: [...last.step.order, ...order] };
      joined.splice(-1, 1, { ...last, step, events: [...last.events, ...next.events] });
    } else joined.push(next);
  }
  return joined.filter(({ step }) => !('order' in step) || step.order.length > 0);
}

/** Writes down the faults that `World.chooseFault` has injected. */
function withInjectedFaults({ step, events }: TakenStep): ScheduledStep {
  if (!('run' in step)) return step;
  const sent = eventsOf(events, 'operation').filter(
    ({ actor, arrived, client }) => actor === step.run && !arrived && client !== 'not-sent',
  );
  const faults = sent.flatMap(({ name, fault }, index): ScheduledFault[] => {
    if (!fault) return [];
    const occurrence = sent.slice(0, index + 1).filter((earlier) => earlier.name === name).length;
    return [{ operation: name, occurrence, fault }];
  });
  return faults.length > 0 ? { ...step, faults } : step;
}
