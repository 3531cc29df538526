// One subtest in a worker. It starts from nothing but its job, so its result does not depend on the worker's earlier
// ones.

import { assertDefined } from '../../../common/base/assert.ts';
import { yieldIfDue } from '../../../common/base/event-loop.ts';
import { listUncaughtErrors, setSetupChecks } from '../../../common/model/program-module.ts';
import type { DelegatedResult } from '../../../explore/conditions/delegation.ts';
import { planConditions } from '../../../explore/conditions/plan.ts';
import type { SubtestOutcome } from '../../../explore/conditions/subtest.ts';
import { type DeepeningContext, SubtestLog } from '../../../explore/conditions/subtest-log.ts';
import { explore } from '../../../explore/explore.ts';
import type { FinishedWork } from '../../../explore/free-run/work-log.ts';
import { exploreWordings } from '../../../explore/messages/explore-wordings.ts';
import { SharedReplies } from '../../../explore/reply-cache/shared-replies.ts';
import { describeObstacle } from '../../../explore/report/checklist.ts';
import { createSubtestSearch } from '../../../explore/subtest-search.ts';
import { listCurrentModules } from '../../../javascript/scope/loaded-module.ts';
import { addFacts, type ModuleFacts, readFacts } from '../../../javascript/scope/module-facts.ts';
import type { DatabaseServer } from '../../../servers/postgres/database.ts';
import { loadFile } from '../../../simulator/load/load.ts';
import type { BaseScenario } from '../../../simulator/scenario/generate/scenario-yaml.ts';
import { digestScenario, type JobResult, type SubtestJob, type WorkerSetup } from './messages.ts';

/** Call it with modules that have not run yet. Returns null for a subtest that the main process has to perform. */
export async function performJob(
  { plan, subtest: request, facts }: SubtestJob,
  setup: WorkerSetup,
  server: DatabaseServer,
  stop: AbortController,
): Promise<JobResult | null> {
  const { scenarioDigest, conditions, facts: planFacts, ...target } = plan;
  const { scenario } = loadFile(setup.file, 'en');
  if (digestScenario(scenario) !== scenarioDigest) return null;
  const base = { ...target, source: setup.file.text, scenario };
  setSetupChecks(scenario.processes, 'off');
  learn(planFacts);
  const planned = planConditions(base, conditions).get(request.condition);
  const subtest = planned?.kind === 'subtests' && planned.subtests.find(({ id }) => id === request.id);
  if (!subtest) return null;
  learn(facts);
  const errorCount = listUncaughtErrors(scenario.processes).length;
  const work: FinishedWork = { inSchedules: new Set(), inRecovery: new Set() };
  const log = new SubtestLog(base, createContext(base, setup, server, stop, work));
  const attempt = await log.attempt(subtest, request.depths);
  const outcome = toPlainOutcome(attempt.outcome);
  if (!outcome || stop.signal.aborted || listUncaughtErrors(scenario.processes).length > errorCount) return null;
  return {
    subtest: { ...attempt, outcome, work },
    modules: listCurrentModules().map((module) => ({ facts: readFacts(module), reactions: module.reactions.next })),
  };
}

function learn(facts: readonly ModuleFacts[]): void {
  for (const [index, module] of listCurrentModules().entries()) addFacts(module, assertDefined(facts[index], 'facts'));
}

/** The first violation ends the job, even if a control might show that it must be tolerated. */
function createContext(
  base: BaseScenario,
  { bound, maxSchedules }: WorkerSetup,
  server: DatabaseServer,
  stop: AbortController,
  work: FinishedWork,
): DeepeningContext {
  const { signal } = stop;
  const shouldContinue = async () => {
    await yieldIfDue();
    return !signal.aborted;
  };
  const search = createSubtestSearch({ base, bound }, server, {
    search: explore,
    signal,
    programs: new Map(),
    endsAtLimit: true,
    sharedReplies: new SharedReplies(),
    isOverdue: () => signal.aborted,
    shouldStop: async ({ foundViolation, executedSchedules }) => {
      if (foundViolation) stop.abort();
      return !(await shouldContinue()) || executedSchedules >= maxSchedules;
    },
  });
  const onWork = (done: FinishedWork) => {
    for (const phase of ['inSchedules', 'inRecovery'] as const) for (const piece of done[phase]) work[phase].add(piece);
  };
  return {
    server,
    signal,
    shouldContinue,
    onWork,
    onTolerated: () => stop.abort(),
    search: async (derived, subtestBound, continuation) => {
      const exploration = await search(derived, subtestBound, continuation);
      onWork(exploration.work);
      return exploration;
    },
  };
}

/** Returns null if the report needs the runs behind the outcome. */
function toPlainOutcome(outcome: SubtestOutcome): DelegatedResult['outcome'] | null {
  if (outcome.kind === 'failed' || outcome.kind === 'tolerated') return null;
  if (outcome.kind !== 'incomplete') return outcome;
  return describeObstacle({ unfinished: outcome }, exploreWordings.en) === null ? { kind: 'incomplete' } : null;
}
