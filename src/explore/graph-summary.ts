import { findCodeRow, findModuleRow, listCodeSites } from './code-sites.ts';
import type { Counterexample } from './counterexample/counterexample.ts';
import { measureCoverage } from './coverage.ts';
import type { Exploration } from './exploration.ts';
import { actorCallSites, exploredActors } from './explored-actors.ts';
import { notGuaranteedBy, type RunSetup, runsBuggyVariant, selectedBranch } from './free-run/setup.ts';
import type { WorkLog } from './free-run/work-log.ts';
import type { FaultBound } from './search/bound.ts';
import { buildFaultMatrix, collectUnavoidable, type ScheduleCount, type State } from './search/state-graph.ts';

/** The part of the result that does not depend on how the graph was searched. */
export function summarizeGraph(
  { setup, work }: { readonly setup: RunSetup; readonly work: WorkLog },
  bound: FaultBound,
  root: State,
  states: State[],
  ends: readonly ScheduleCount[],
  counterexample: Counterexample | null,
): Omit<
  Exploration,
  | 'complete'
  | 'hitStateLimit'
  | 'states'
  | 'executedSchedules'
  | 'queries'
  | 'refused'
  | 'skipsInnerRaces'
  | 'endless'
  | 'errors'
> {
  const { base } = setup;
  const codeSites = listCodeSites(setup);
  const programs = new Map(setup.scenario.processes.map(({ name, program }) => [name, program]));
  const faultFreeViolations = counterexample?.faults === 0 ? counterexample.violated : [];
  const { byOperation: cells, byCallSite: callSites } = buildFaultMatrix(
    root,
    programs,
    faultFreeViolations,
    states,
    actorCallSites(setup),
    (move) => findModuleRow(setup.scenario, move) ?? findCodeRow(codeSites, move),
  );
  const timeUse = setup.time.isClockRead ? 'explored' : 'unread';
  const expectedVerdict = runsBuggyVariant(setup) ? 'breaks' : 'holds';
  return {
    base,
    branch: selectedBranch(base),
    scenario: setup.scenario,
    bound,
    ends,
    cells,
    callSites,
    codeSites,
    counterexample,
    schedules: ends.reduce((sum, { count }) => sum + count, 0n),
    fired: bound.faults.filter((kind) => cells.some(({ fault }) => fault === kind)),
    coverage: measureCoverage(setup, states, codeSites, work),
    work,
    crashPaths: work.crashPaths,
    actors: exploredActors(setup),
    omittedSteps: setup.script.omitted,
    time: setup.script.advances.length === 0 ? null : timeUse,
    hasLateAdvances: states.some(({ edges }) => edges?.[0]?.move.action === 'late-advance'),
    unavoidable: collectUnavoidable(root, states),
    expected: setup.scenario.processes.length === 0 ? null : expectedVerdict,
    notGuaranteed: notGuaranteedBy(setup),
  };
}
