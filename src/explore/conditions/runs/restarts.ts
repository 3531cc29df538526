// PostgreSQL restarts while the modules are idle, and before each of their operations, in a run of its own. Every session
// ends, connections are refused for a while, and later inputs show whether the modules have recovered.

import { limits } from '../../../common/base/limits.ts';
import { sum } from '../../../common/base/sum.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { durationText } from '../../../common/text/duration.ts';
import type { World } from '../../../simulator/engine/world/world.ts';
import type { ScheduledStep } from '../../../simulator/scenario/generate/schedule.ts';
import { eventsOf } from '../../../simulator/trace/steps.ts';
import type { Workload } from '../inputs.ts';
import type { PlanContext, Subtest, SubtestOutcome } from '../subtest.ts';
import { createRunSubtest, type Runner } from './runner.ts';
import type { Script, ScriptAction, ScriptRun, TakenStep } from './script.ts';
import { type Interruption, listFirstOperations, listInputIndexes, Traffic } from './traffic.ts';
import { takeTurn } from './workers.ts';

interface Timing {
  /** In each round, every module makes an attempt, and then this many milliseconds pass. */
  readonly down: readonly number[];
  /** The same for the startup, in which connections get an error from the server. */
  readonly starting: readonly number[];
  /** The pauses in which the modules can reconnect before the next input. */
  readonly afterwards: readonly number[];
}

type Restart = Interruption & Timing;

const { attempts, operations: maxOperations, milliseconds: outageMilliseconds } = limits.outage;
const { shortMilliseconds, reconnectWaits } = limits.outage.restart;

/** The next input arrives before a timer can make the code reconnect. */
const short: Timing = { down: [shortMilliseconds], starting: [shortMilliseconds, 0], afterwards: [] };
/** It finds code that gives up, and code that reconnects but does not resume its work. */
const long: Timing = {
  ...short,
  down: Array(attempts).fill(outageMilliseconds / attempts),
  afterwards: reconnectWaits,
};

export const restartSteps = {
  down: { yaml: 'postgres: down' },
  starting: { yaml: 'postgres: starting' },
  up: { yaml: 'postgres: up' },
};

const texts = {
  tested: {
    en: 'a restart of PostgreSQL, idle and during work',
    ru: 'перезапуск PostgreSQL в простое и во время работы',
  },
  noLaterInput: {
    en: 'No input arrived after a restart of PostgreSQL. Add a step that sends one, or an event id, so that an input can be copied.',
    ru: 'После перезапуска PostgreSQL не пришло ни одного запроса или записи. Добавьте шаг, который их отправляет, или id события, чтобы можно было сделать копию.',
  },
  laterInput: { en: 'Another input arrived afterwards.', ru: 'После этого пришёл ещё один запрос или запись.' },
};

export function describeRestart(milliseconds: number): LocalText {
  if (milliseconds === 0)
    return {
      en: 'PostgreSQL restarted, which ended every session.',
      ru: 'PostgreSQL перезапустился, и все сессии завершились.',
    };
  return {
    en: `PostgreSQL restarted: every session ended, and connections were refused for ${durationText(milliseconds, 'en')}.`,
    ru: `PostgreSQL перезапустился: все сессии завершились, а новые соединения отклонялись ${durationText(milliseconds, 'ru')}.`,
  };
}

/** Empty unless a module uses a database. */
export function planRestarts(plan: PlanContext): Subtest[] {
  if (!plan.workload.scenario.processes.some(({ module, database }) => module && database !== null)) return [];
  return [createRunSubtest(plan, { id: 'restart', tested: null, needs: ['faults'], isExtra: true }, tryRestarts)];
}

async function tryRestarts(runner: Runner): Promise<SubtestOutcome> {
  const traffic = await Traffic.plan(runner);
  const baseline = await traffic.runBaseline(runner);
  if (runner.hasFailed(baseline)) return runner.tolerate(baseline);
  const restarts = listRestarts(traffic, baseline);
  let tolerated: SubtestOutcome | undefined;
  for (const restart of restarts) {
    const result = await runner.run(writeScript(traffic, restart));
    if (!runner.hasFailed(result)) continue;
    const control = await runner.run(writeScript(traffic, restart, true));
    if (!runner.hasFailed(control)) return reportShortest(runner, traffic, restart, result);
    tolerated ??= await runner.tolerate(control);
  }
  const hasLaterInput = restarts.some(({ laterInputs }) => laterInputs.length > 0);
  return (
    tolerated ?? runner.pass(baseline, { tested: texts.tested, ...(!hasLaterInput && { note: texts.noLaterInput }) })
  );
}

function listRestarts(traffic: Traffic, baseline: ScriptRun): Restart[] {
  const { workload } = traffic;
  const { taken } = baseline;
  const toRestart = (timing: Timing) => (index: number) => ({ ...timing, ...traffic.interruptAt(baseline, index) });
  // An actor follows its script, and cannot repeat a transaction.
  const isPossible = (index: number) => !hasActorInTransaction(workload, taken[index - 1]);
  const beforeInputs = listInputIndexes(baseline).filter(isPossible);
  const idle = [...new Set([beforeInputs[0] ?? taken.length, beforeInputs.at(-1) ?? taken.length])];
  const working = [...listFirstOperations(workload, baseline).keys()].filter(isPossible).slice(0, maxOperations);
  return [
    ...[...idle, ...working].map(toRestart(short)),
    ...[...idle.slice(-1), ...working.slice(0, 1)].map(toRestart(long)),
  ];
}

function hasActorInTransaction({ scenario }: Workload, previous: TakenStep | undefined): boolean {
  const { uncommitted = [] } = eventsOf(previous?.events ?? [], 'step-ended').at(-1) ?? {};
  return uncommitted.some(({ session }) => scenario.actors.some(({ name }) => name === session.split('.')[0]));
}

/** With `isControl`, the same time passes, but PostgreSQL stays up. */
function writeScript(traffic: Traffic, restart: Restart, isControl = false): Script {
  const modules = traffic.workload.scenario.processes.filter(({ module }) => module);
  function* refuse(world: World, step: ScheduledStep, waits: readonly number[]): Generator<ScriptAction> {
    if (!isControl) yield step;
    for (const wait of waits) {
      for (const { name: run } of modules) yield* takeTurn(world, { run });
      if (wait > 0) yield wait;
    }
  }
  return traffic.toScript([...restart.before, ...Object.values(restartSteps)], function* (world) {
    yield* restart.before;
    yield* refuse(world, restartSteps.down, restart.down);
    if (restart.starting.length > 0) yield* refuse(world, restartSteps.starting, restart.starting);
    if (!isControl) yield restartSteps.up;
    yield* reconnectOthers(world);
    yield* traffic.resume(world, restart, restart.afterwards);
  });
}

/** Inline code and actors are not under test, so they get new sessions. */
export function* reconnectOthers(world: World): Generator<ScriptAction> {
  const { processes, actors } = world.options.scenario;
  for (const { name } of [...processes.filter(({ module }) => !module), ...actors])
    if (world.participant(name).hasConnected) yield { restart: name };
}

/** Drops the later inputs, the startup and the rounds that do not matter. */
async function reportShortest(
  runner: Runner,
  traffic: Traffic,
  whole: Restart,
  failed: ScriptRun,
): Promise<SubtestOutcome> {
  let restart = whole;
  let result = failed;
  const runWith = (changes: Partial<Restart>, isControl = false) =>
    runner.run(writeScript(traffic, { ...restart, ...changes }, isControl));
  for (const changes of [{ laterInputs: [] }, { starting: [] }, { afterwards: [] }, { down: [] }]) {
    const shorter = await runWith(changes);
    // An invariant may need the later inputs.
    if (!runner.hasFailed(shorter) || runner.hasFailed(await runWith(changes, true))) continue;
    restart = { ...restart, ...changes };
    result = shorter;
  }
  const { down, starting, laterInputs } = restart;
  const shortest = await runner.minimize(1, down.length, result, (size) => runWith({ down: down.slice(0, size) }));
  const milliseconds = sum([...down.slice(0, shortest.size), ...starting]);
  const situation = [describeRestart(milliseconds), ...(laterInputs.length > 0 ? [texts.laterInput] : [])];
  return runner.fail(shortest.result, situation, 1);
}
