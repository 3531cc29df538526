// A restart of PostgreSQL releases every session lock, so a leader that does not notice works beside its successor. Two
// instances start, the server restarts, and the inputs arrive. In each run, one instance is then overtaken at another operation.

import { limits } from '../../../common/base/limits.ts';
import type { LocalText } from '../../../common/model/text.ts';
import type { World } from '../../../simulator/engine/world/world.ts';
import { describeRace, type Racer } from '../racers.ts';
import type { PlanContext, Subtest, SubtestOutcome } from '../subtest.ts';
import { describeRestart, reconnectOthers, restartSteps } from './restarts.ts';
import { createRunSubtest, type Runner } from './runner.ts';
import type { Script, ScriptAction } from './script.ts';
import { Traffic } from './traffic.ts';
import { findProcess, listWorkers, takeRounds, takeTurn } from './workers.ts';

/** `slow` sends this many `operations`, and then `fast` does all that it can. */
interface Race {
  readonly slow: string;
  readonly fast: string;
  readonly operations: number;
}

/** What a run has shown about the runs that remain. */
interface RaceFacts {
  /** Otherwise the instances are interchangeable. */
  hadLeader: boolean;
  /** Whether the slow instance had more to send. */
  wasOvertaken: boolean;
}

const tested: LocalText = {
  en: 'also after a restart of PostgreSQL',
  ru: 'в том числе после перезапуска PostgreSQL',
};

export function planRestartRaces(plan: PlanContext, racers: readonly Racer[]): Subtest[] {
  if (!plan.conditions.includes('outages') || plan.overrides.isChallenge) return [];
  return racers
    .filter(({ spec, isEndpoint }) => spec.module && spec.database !== null && !isEndpoint)
    .map((racer) => {
      const details = { id: `${racer.name} restart`, tested: null, needs: ['faults', 'outages'] as const };
      return createRunSubtest(plan, { ...details, isExtra: true }, (runner) => tryRaces(runner, racer));
    });
}

async function tryRaces(runner: Runner, racer: Racer): Promise<SubtestOutcome> {
  const traffic = await Traffic.plan(runner);
  const [first = '', second = ''] = racer.instances;
  const facts = { hadLeader: false, wasOvertaken: false };
  let outcome: SubtestOutcome = { kind: 'held' };
  for (const [slow, fast] of [[first, second] as const, [second, first] as const]) {
    for (let operations = 1; operations <= limits.outage.operations; operations++) {
      const race = { slow, fast, operations };
      const result = await runner.run(writeScript(traffic, racer, race, facts));
      if (runner.hasFailed(result)) {
        const control = await runner.run(writeScript(traffic, racer, race, { ...facts }, true));
        const situation = [describeRestart(0), describeRace(racer)];
        return runner.hasFailed(control) ? runner.tolerate(control) : runner.fail(result, situation, 1);
      }
      outcome = runner.pass(result, traffic.inputs.length > 0 ? { tested } : {});
      if (!facts.wasOvertaken) break;
    }
    if (!facts.hadLeader) break;
  }
  return outcome;
}

/** With `isControl`, PostgreSQL stays up. */
function writeScript(traffic: Traffic, racer: Racer, race: Race, facts: RaceFacts, isControl = false): Script {
  const { scenario } = traffic.workload;
  const [first = '', second = ''] = racer.instances;
  const others = listWorkers(scenario).flatMap(({ name }) => (racer.instances.includes(name) ? [] : name));
  const isLeader = (world: World, name: string) => findProcess(world, name).holdsSessionLock === true;
  const ownSteps = [restartSteps.down, restartSteps.up, { run: second }, { restart: second }];
  const script = traffic.toScript(ownSteps, function* (world) {
    const start = [first, second, ...others];
    yield* takeRounds(world, start);
    for (const wait of traffic.waits) {
      yield wait;
      yield* takeRounds(world, start);
    }
    facts.hadLeader = isLeader(world, first);
    if (!isControl) yield* [restartSteps.down, restartSteps.up];
    yield* reconnectOthers(world);
    const takeOver = () => takeRounds(world, [second, first, ...others]);
    yield* takeOver();
    yield* waitUntil(() => !facts.hadLeader || isLeader(world, second), limits.outage.milliseconds, takeOver);
    for (const input of traffic.inputs) yield* 'run' in input ? takeTurn(world, input) : [input];
    const letOthersWork = () => takeRounds(world, others);
    const areBothReady = () => canSend(world, first) && canSend(world, second);
    yield* letOthersWork();
    yield* waitUntil(areBothReady, limits.outage.restart.wakeMilliseconds, letOthersWork);
    yield* overtake(world, race, facts);
    yield* takeRounds(world, start);
  });
  return { ...script, setup: { ...script.setup, instances: [[racer.name, 2]] } };
}

function canSend(world: World, name: string): boolean {
  return findProcess(world, name).choices?.some(({ isQueued }) => !isQueued) === true;
}

/** The waits double, so that a short timer is not overshot by much, and a long one needs few steps. */
function* waitUntil(
  isDone: () => boolean,
  maxMilliseconds: number,
  afterWait: () => Iterable<ScriptAction>,
): Generator<ScriptAction> {
  for (let wait = limits.outage.restart.shortMilliseconds; wait <= maxMilliseconds && !isDone(); wait *= 2) {
    yield wait;
    yield* afterWait();
  }
}

function* overtake(world: World, { slow, fast, operations }: Race, facts: RaceFacts): Generator<ScriptAction> {
  let count = 0;
  yield* takeTurn(world, { run: slow }, () => ++count > operations);
  facts.wasOvertaken = count > operations && canSend(world, slow);
  yield* takeRounds(world, [fast]);
}
