// Runs the user's SQL at any point in a run, even inside a step, by replaying the run up to that point and then
// discarding it.

import { assert, assertDefined } from '../../common/base/assert.ts';
import { type DatabaseServer, UnsupportedError } from '../../servers/postgres/database.ts';
import { FaultPlan } from '../../simulator/engine/operations/fault-plan.ts';
import { Actor } from '../../simulator/engine/participants/actor.ts';
import { runBranch } from '../../simulator/engine/run.ts';
import { StepRefused } from '../../simulator/engine/step-runner.ts';
import type { World } from '../../simulator/engine/world/world.ts';
import { guestName } from '../../simulator/scenario/generate/scenario-yaml.ts';
import type { BranchSpec } from '../../simulator/scenario/scenario.ts';
import type { OperationDone, TraceEvent } from '../../simulator/trace/event.ts';
import { eventsOf, groupBySteps } from '../../simulator/trace/steps.ts';
import type { EditedRun } from './edited-run.ts';
import { guestStep, loadManualRun, type ManualRunFailure } from './manual-run.ts';

export interface Answer {
  readonly operation: OperationDone;
  /** PostgreSQL's error message. */
  readonly message: string | null;
}

/** No scenario can use this name. */
const readerName = '(reader)';

/**
 * Sends `sql` in a new session after the first `length` events of the trace. Returns null if the text is another kind of step.
 */
export async function queryAt(
  edited: EditedRun,
  length: number,
  { database, sql }: { readonly database: string; readonly sql: string },
  server: DatabaseServer,
): Promise<Answer | ManualRunFailure | null> {
  const { base, scenario, run } = edited;
  const guestScenario = loadManualRun({ ...base, guest: database }, [guestStep(sql)]);
  if ('problems' in guestScenario) return guestScenario;
  const step = guestScenario.branches[0]?.steps[0];
  if (step?.action !== 'sql') return null;
  const reader = {
    ...assertDefined(
      guestScenario.actors.find(({ name }) => name === guestName),
      'guest',
    ),
    name: readerName,
  };
  const tracePrefix = run.trace.slice(0, length);
  const firstStepIndex = tracePrefix.findIndex(({ kind }) => kind === 'step-began');
  let remainingEvents = tracePrefix.slice(firstStepIndex).filter(isCounted).length;
  let startedWorld: World | undefined;
  const stopSignal = new Error('the run has reached the query');
  await runBranch({ ...scenario, actors: [...scenario.actors, reader] }, branchUpTo(run.branch, tracePrefix), server, {
    variant: base.variant ?? undefined,
    onStart: (world) => {
      startedWorld = world;
    },
    onEvent: (event) => {
      if (!startedWorld || !isCounted(event)) return;
      remainingEvents--;
      if (remainingEvents === 0) throw stopSignal;
    },
  }).catch((error) => {
    if (error !== stopSignal) throw error;
  });
  const world = assertDefined(startedWorld, 'world');
  const actor = world.participant(readerName);
  assert(actor instanceof Actor, 'the reader is not an actor');
  try {
    await actor.runStep({ ...step, actor: readerName }, new FaultPlan([]));
  } catch (error) {
    if (error instanceof UnsupportedError) return { problems: [], refused: new StepRefused(0, null, error) };
    throw error;
  }
  const { events, serverMessages } = world.recorder;
  const operation = assertDefined(
    eventsOf(events, 'operation').findLast((operation) => operation.actor === readerName),
    'query',
  );
  return { operation, message: serverMessages.get(operation.id) ?? null };
}

/** Whether the event counts toward a trace position. Expectations do not, because a manual run omits them. */
function isCounted({ kind }: TraceEvent): boolean {
  return kind !== 'expectation';
}

/**
 * Truncates a branch to match a trace prefix. A `replay` step applies all its commits before reporting the first, so it
 * must be shortened too.
 */
function branchUpTo({ byVariant, ...branch }: BranchSpec, tracePrefix: readonly TraceEvent[]): BranchSpec {
  const steps = groupBySteps(tracePrefix);
  const last = branch.steps[steps.length - 1];
  if (last?.action !== 'replay') return branch;
  const commits = eventsOf(steps.at(-1)?.events ?? [], 'rows-committed').filter(
    ({ database }) => database === last.replica,
  ).length;
  return commits === 0 ? branch : { ...branch, steps: branch.steps.with(steps.length - 1, { ...last, commits }) };
}
