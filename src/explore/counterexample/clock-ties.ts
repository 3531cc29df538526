// Operations take no virtual time, so all statements between two moves of the clock get the same `now()`. On a real server
// such a tie is rare. A run in which PostgreSQL's clock ticks shows whether a violation needs one.

import { assertDefined } from '../../common/base/assert.ts';
import { ModuleFailed } from '../../common/model/program-module.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { type Run, runBranch } from '../../simulator/engine/run.ts';
import { ScenarioFailed } from '../../simulator/engine/scenario-failed.ts';
import { StepRefused } from '../../simulator/engine/step-runner.ts';
import type { World } from '../../simulator/engine/world/world.ts';
import { sqlMayReadClock } from '../../simulator/scenario/clock-use.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import type { GeneratedRun } from './generated-run.ts';

interface ViolatingRun extends GeneratedRun {
  readonly violated: readonly string[];
  readonly needsTie?: boolean;
}

/** Returns the invariants that a generated scenario violates without ties, or null if it cannot follow its steps then. */
export async function listViolatedWithoutTies(scenario: Scenario, server: DatabaseServer): Promise<string[] | null> {
  try {
    const { trace, invariants } = await runWithTicks(scenario, server);
    if (trace.some(({ kind }) => kind === 'step-skipped' || kind === 'fault-unfired' || kind === 'run-stopped'))
      return null;
    return invariants.filter(({ verdict }) => verdict === 'violated').map(({ name }) => name);
  } catch (error) {
    if (error instanceof StepRefused || error instanceof ScenarioFailed || error instanceof ModuleFailed) return null;
    throw error;
  }
}

/** Sets `needsTie`, unless it is already known. */
export async function checkTies<Example extends ViolatingRun>(
  example: Example,
  server: DatabaseServer,
): Promise<Example> {
  const { scenario, run, violated, needsTie } = example;
  const hasExternalHandler = scenario.processes.some(({ externalHandler }) => externalHandler);
  const mayNeedTie = violated.length > 0 && !hasExternalHandler && sqlMayReadClock(scenario, run.branch);
  if (needsTie !== undefined || !mayNeedTie) return example;
  const violatedAnyway = await listViolatedWithoutTies(scenario, server);
  return { ...example, needsTie: violatedAnyway?.length === 0 };
}

function runWithTicks(scenario: Scenario, server: DatabaseServer): Promise<Run> {
  let world: World | undefined;
  let milliseconds = 0;
  const tick = () => {
    if (world) server.setClock(world.now() + ++milliseconds);
  };
  return runBranch(scenario, assertDefined(scenario.branches[0], 'branch'), server, {
    onStart: (started) => {
      world = started;
    },
    // A statement with a separate commit begins its transaction before it is sent.
    onEvent: ({ kind }) => {
      if (kind === 'operation' || kind === 'step-began') tick();
    },
    onStatement: tick,
  });
}
