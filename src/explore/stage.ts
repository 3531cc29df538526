import { assert, present } from '../base/assert.js';
import { Judge } from '../engine/expectations.js';
import { Recorder } from '../engine/recorder.js';
import { variantOf } from '../engine/variant.js';
import { World } from '../engine/world.js';
import type { NamedVerdict } from '../invariants/registry.js';
import type { InvariantName } from '../model/names.js';
import type { DatabaseServer } from '../postgres/ports.js';
import { loadScenario } from '../scenario/load.js';
import type { BranchSpec, Scenario } from '../scenario/scenario.js';
import { type FreeWorld, scenarioText } from '../scenario/scenario-text.js';
import { FreeRun } from './free-run.js';
import { type Script, scriptOf } from './script.js';

/** A world that is ready to be played freely, as often as one likes. */
export interface Stage {
  readonly world: FreeWorld;
  readonly scenario: Scenario;
  readonly branch: BranchSpec;
  readonly script: Script;
}

/** The branch of the author's scenario that a world is made from. */
export function branchOf({ scenario, branch }: FreeWorld): BranchSpec {
  return present(
    scenario.branches.find(({ name }) => name === branch),
    `branch ${branch}`,
  );
}

/** Whether some process runs a variant that is wrong on purpose. */
export function runsWrongVariant({ scenario }: Stage): boolean {
  return scenario.processes.some((spec) => !variantOf(spec, undefined).variant.correct);
}

/** Invariants that the variants of its processes cannot keep against every fault, though they are correct. */
export function beyondReach({ scenario }: Stage): readonly InvariantName[] {
  return [...new Set(scenario.processes.flatMap((spec) => variantOf(spec, undefined).variant.beyond ?? []))];
}

/** Makes a scenario of what is left when nobody says in which order the steps come, and reads it like any other. */
export function stageOf(world: FreeWorld): Stage {
  const own = scriptOf(world.scenario, branchOf(world));
  const scripted = [...own.steps.values()].flat().toSorted((one, other) => one.index - other.index);
  const asked = [...own.requests].flatMap(([run, requests]) => requests.map((request) => ({ run, request })));
  const steps = [...scripted.map(({ index }) => ({ step: index })), ...asked];
  const { id, title, teaches } = world.scenario;
  const loaded = loadScenario(scenarioText(world, { id, title, teaches, steps, without: {}, end: {} }));
  assert(loaded.kind === 'scenario', `the free world of ${id} is no scenario`);
  const { scenario } = loaded;
  const branch = present(scenario.branches[0], 'branch');
  const read = scriptOf(scenario, branch);
  // Steps are named by their places in the author's text.
  const places = new Map(
    [...read.steps].map(([actor, all]) => [
      actor,
      all.map(({ index, step }) => ({ index: present(scripted[index], 'step').index, step })),
    ]),
  );
  return { world, scenario, branch, script: { ...read, steps: places, leftOut: own.leftOut } };
}

/** Begins to play on `server`, with everybody before the first thing that it does. */
export async function begin({ scenario, branch, script }: Stage, server: DatabaseServer): Promise<FreeRun> {
  const recorder = new Recorder(branch);
  const options = { scenario, branch, variant: undefined, server, recorder };
  const run = new FreeRun(await World.create(options), new Judge(recorder, undefined, undefined, null), script);
  await run.begin();
  return run;
}

/** Brings a run to its end, where everything has restarted and nothing is left to do, and judges it. */
export async function judge(run: FreeRun): Promise<readonly NamedVerdict[]> {
  await run.drain();
  await run.world.askInvariants();
  return run.world.recorder.watch.verdicts();
}
