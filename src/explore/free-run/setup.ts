import { assert, assertDefined } from '../../common/base/assert.ts';
import type { InvariantName } from '../../common/model/names.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { ExpectationChecker } from '../../simulator/engine/expectations/expectation-checker.ts';
import { processVariant } from '../../simulator/engine/participants/variant.ts';
import { Recorder } from '../../simulator/engine/recorder.ts';
import { World } from '../../simulator/engine/world/world.ts';
import { nameExtraInstances } from '../../simulator/scenario/generate/instances.ts';
import { type BaseScenario, generateScenarioYaml } from '../../simulator/scenario/generate/scenario-yaml.ts';
import { loadScenario } from '../../simulator/scenario/load.ts';
import type { BranchSpec, Scenario } from '../../simulator/scenario/scenario.ts';
import { branchInVariant } from '../../simulator/scenario/variants.ts';
import { planActors } from './actor-plan.ts';
import { FreeRun } from './free-run.ts';
import { chooseLossRule, KafkaLosses } from './kafka-losses.ts';
import type { RunPlan } from './run-plan.ts';
import { buildScript } from './script.ts';
import { analyzeTimeDependence } from './time-use.ts';

/** Everything needed to start a free run, any number of times. */
export interface RunSetup extends RunPlan {
  readonly base: BaseScenario;
  /** Generated from `base` by {@link prepareSetup}; `branch` is its only branch. */
  readonly scenario: Scenario;
  readonly branch: BranchSpec;
  /** Called at each event. It may throw to abandon the run. */
  readonly checkTime?: () => void;
}

/** The options of a search that change its runs. */
export interface SetupOptions {
  /** Leaves `Exploration.errors` empty, which lets more states merge. */
  readonly ignoresErrors?: boolean;
  /** Counts a schedule as correct if it violates only what its variants do not guarantee, and none of them is buggy. */
  readonly ignoresNotGuaranteed?: boolean;
}

/** A step names a partition that exists only after an `add-partitions` step, which a free run omits. */
export class AddedPartitionUsed extends Error {
  override readonly name = 'AddedPartitionUsed';
}

/** The selected branch of the original scenario. */
export function selectedBranch({ scenario, branch, variant }: BaseScenario): BranchSpec {
  const declaredBranch = assertDefined(
    scenario.branches.find(({ name }) => name === branch),
    `branch ${branch}`,
  );
  return branchInVariant(declaredBranch, variant);
}

/** Whether some process runs a variant that is deliberately buggy. */
export function runsBuggyVariant({ scenario }: RunSetup): boolean {
  return scenario.processes.some((spec) => !processVariant(spec, undefined).variant.correct);
}

/** Returns the invariants that the running variants cannot guarantee under every fault, even if they are correct. */
export function notGuaranteedBy({ scenario }: RunSetup): readonly InvariantName[] {
  return [...new Set(scenario.processes.flatMap((spec) => processVariant(spec, undefined).variant.exemptFrom ?? []))];
}

/** Returns those of them that no failure can be blamed on. A buggy variant has no such excuse. */
export function listExempt(setup: RunSetup): readonly InvariantName[] {
  return runsBuggyVariant(setup) ? [] : notGuaranteedBy(setup);
}

export function withOptions<S extends RunSetup>(setup: S, options: SetupOptions, checkTime: () => void): S {
  const ignoredInvariants = options.ignoresNotGuaranteed ? listExempt(setup) : [];
  return { ...setup, tracksErrors: !options.ignoresErrors, ignoredInvariants, checkTime };
}

/** Reduces the branch to actors' steps and clients' requests, and loads the result as an ordinary scenario. */
export function prepareSetup(base: BaseScenario): RunSetup {
  const originalScript = buildScript(base.scenario, selectedBranch(base));
  const scriptedSteps = [...originalScript.steps.values()].flat().toSorted((one, other) => one.index - other.index);
  const requestSteps = [...originalScript.requests].flatMap(([name, requests]) => {
    const spec = assertDefined(
      base.scenario.processes.find((process) => process.name === name),
      `process ${name}`,
    );
    const idlePeers = base.scenario.processes.filter(
      (peer) =>
        spec.instanceOf && peer.instanceOf === spec.instanceOf && !originalScript.requests.get(peer.name)?.length,
    );
    const instances = [name, ...idlePeers.map((peer) => peer.name), ...nameExtraInstances(spec, base)];
    // Distribute the requests round-robin.
    return requests.map((request, index) => ({ run: instances[index % instances.length] ?? name, request }));
  });
  const steps = [...scriptedSteps.map(({ index }) => ({ step: index })), ...requestSteps];
  const { id } = base.scenario;
  const title = { en: id, ru: id };
  const text = generateScenarioYaml(base, {
    id,
    title,
    teaches: null,
    steps,
    without: {},
    end: {},
    withoutComments: true,
  });
  const loaded = loadScenario(text);
  const addsPartitions = originalScript.omitted.some(({ action }) => action === 'add-partitions');
  if (loaded.kind !== 'scenario' && addsPartitions) throw new AddedPartitionUsed();
  assert(loaded.kind === 'scenario', `the scenario generated for a free run of ${id} is invalid`);
  const { scenario } = loaded;
  const branch = assertDefined(scenario.branches[0], 'branch');
  const reloadedScript = buildScript(scenario, branch);
  // Schedules refer to steps by their index in the original branch.
  const stepsWithOriginalIndexes = new Map(
    [...reloadedScript.steps].map(([actor, actorSteps]) => [
      actor,
      actorSteps.map(({ index: reloadedIndex, step: reloadedStep }) => {
        const original = assertDefined(scriptedSteps[reloadedIndex], 'step');
        return { ...original, step: reloadedStep };
      }),
    ]),
  );
  const script = { ...originalScript, requests: reloadedScript.requests, steps: stepsWithOriginalIndexes };
  const time = analyzeTimeDependence(scenario, branch, script.advances, text);
  const recovery = { milliseconds: branch.recoveryMilliseconds ?? 0 };
  return {
    base,
    scenario,
    branch,
    script,
    plans: planActors(scenario, branch, script),
    time,
    lateTime: analyzeTimeDependence(scenario, branch, [...script.advances, recovery], text),
    redeliverableProcesses: [],
    hasPause: base.origin?.derivation.steps.some((step) => 'isPause' in step) ?? false,
  };
}

/** Starts a free run, with every participant paused before its first move. */
export async function startRun(setup: RunSetup, server: DatabaseServer): Promise<FreeRun> {
  const { scenario, branch } = setup;
  const losses = new KafkaLosses(chooseLossRule(setup.base, setup.time.offsetsExpire));
  const recorder = new Recorder(branch, (event, world) => {
    losses.observe(event, world);
    setup.checkTime?.();
  });
  const world = await World.create({ scenario, branch, variant: undefined, server, recorder });
  const run = new FreeRun(world, new ExpectationChecker(recorder), losses, setup);
  await run.begin();
  return run;
}
