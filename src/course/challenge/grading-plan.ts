// The parts of a grading search, cheap and likely ones first. The first part that the code loses is reported, on any
// machine.

import { assertDefined } from '../../common/base/assert.ts';
import type { Run } from '../../simulator/engine/run.ts';
import type { LoadedScenario } from '../../simulator/load/load.ts';
import type { BranchSpec } from '../../simulator/scenario/scenario.ts';
import type { Grader, GradingPart } from './grader.ts';
import type { GradingRecord } from './grading-record.ts';
import { InputTester } from './inputs/tester.ts';
import { planSearches } from './searches.ts';
import { isLongBacklog, type PlannedSubtest } from './subtest-plan.ts';

/** A run that one part makes and later parts wait for. It stays null unless it passes. */
class SharedRun {
  #settle: (run: Run | null) => void = () => {};
  readonly result = new Promise<Run | null>((resolve) => {
    this.#settle = resolve;
  });

  /** Turns `makeRun` into a part that releases the waiting parts however it ends. */
  provideWith(makeRun: (share: (run: Run) => void) => GradingPart): GradingPart {
    return (grader) => makeRun(this.#settle)(grader).finally(() => this.#settle(null));
  }
}

interface BranchParts {
  readonly run: GradingPart;
  readonly races: readonly GradingPart[];
  readonly faultSearches: readonly GradingPart[];
}

export function planGrading(record: GradingRecord, loaded: LoadedScenario): GradingPart[] {
  const { inputs } = record.challenge;
  const { subtests } = record.plan;
  const toPart = (subtest: PlannedSubtest) => (grader: Grader) => grader.performSubtest(subtest);
  const branches = record.edited.scenario.branches.map((branch) => planBranch(record, branch));
  // The first branch is the one that the goal describes, and most wrong solutions lose there.
  const first = assertDefined(branches.shift(), 'branch');
  return [
    first.run,
    ...first.races,
    ...first.faultSearches,
    ...branches.map(({ run }) => run),
    ...branches.flatMap(({ races }) => races),
    ...branches.flatMap(({ faultSearches }) => faultSearches),
    ...subtests.filter((subtest) => !isLongBacklog(subtest)).map(toPart),
    ...(inputs ? [(grader: Grader) => new InputTester(grader, loaded, inputs).test()] : []),
    ...subtests.filter(isLongBacklog).map(toPart),
  ];
}

function planBranch({ challenge, edited }: GradingRecord, branch: BranchSpec): BranchParts {
  const faultFreeRun = new SharedRun();
  const isScripted = challenge.scripted.some((name) => name === branch.name);
  const searches = isScripted ? [] : planSearches(challenge, edited.scenario, { branch });
  const select = (hasFaults: boolean): GradingPart[] =>
    searches
      .filter(({ maxFaults }) => maxFaults > 0 === hasFaults)
      .map((searchLimits) => async (grader) => {
        const run = await faultFreeRun.result;
        return run && grader.search(branch, run, searchLimits);
      });
  return {
    run: faultFreeRun.provideWith((share) => (grader) => grader.runWithoutFaults(branch, share)),
    races: select(false),
    faultSearches: select(true),
  };
}
