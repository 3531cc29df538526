// What a search tested, so that a pass does not promise more.
import { assertDefined } from '../common/base/assert.ts';
import type { CheckTime } from '../simulator/invariants/custom-invariant.ts';
import { type Doubt, InvariantMonitor, invariantTraits } from '../simulator/invariants/registry.ts';
import { programOf } from '../simulator/programs/registry.ts';
import { groupInstances, isScalable } from '../simulator/scenario/generate/instances.ts';
import { listInvariants } from '../simulator/scenario/scenario.ts';
import type { CodeSite } from './code-sites.ts';
import { type RunSetup, selectedBranch } from './free-run/setup.ts';
import type { WorkLog } from './free-run/work-log.ts';
import type { State } from './search/state-graph.ts';
import { findUntestedLines, findUntestedModuleSites, ranNoWrite, type UntestedLine } from './untested-lines.ts';

interface CoveredProgram {
  /** The name of its first process, as the scenario declares it. */
  readonly name: string;
  readonly instances: number;
  /** Whether the `processes` option adds instances. */
  readonly isScalable: boolean;
  /** Null if the program takes no requests. */
  readonly requests: number | null;
}

interface CoveredInvariant {
  readonly name: string;
  readonly when: CheckTime | 'end';
  /** False for a `drained` that only the search added. */
  readonly isDeclared: boolean;
  /** Whether it had something to check in at least one schedule. */
  readonly isExercised: boolean;
  /** Present if some schedule could not decide it. */
  readonly undecided?: Doubt;
}

export interface SearchCoverage {
  readonly programs: readonly CoveredProgram[];
  readonly invariants: readonly CoveredInvariant[];
  readonly untestedLines: readonly UntestedLine[];
  /** Whether the inline code has writes, and none of them ran; with a module, whether nothing was written. */
  readonly ranNoWrite: boolean;
}

export function measureCoverage(
  { base, scenario, branch, script }: RunSetup,
  states: readonly State[],
  sites: readonly CodeSite[],
  work: WorkLog,
): SearchCoverage {
  const exercised = new Set(states.flatMap((state) => state.exercised ?? []));
  const monitor = new InvariantMonitor(branch.invariants, branch.customInvariants, branch.dataInvariants);
  const declared = listInvariants(selectedBranch(base));
  return {
    programs: groupInstances(scenario.processes).map((instances) => {
      const first = assertDefined(instances[0], 'instance');
      const requests = instances.flatMap(({ name }) => script.requests.get(name) ?? []);
      return {
        name: first.instanceOf ?? first.name,
        instances: instances.length,
        isScalable: isScalable(first),
        requests: programOf(first).request ? requests.length : null,
      };
    }),
    invariants: listInvariants(branch).map((name) => {
      const undecided = work.doubts.get(name);
      return {
        name,
        when: invariantTraits(name)?.isCheckedThroughout ? 'always' : monitor.checkTimeOf(name),
        isDeclared: declared.includes(name),
        isExercised: exercised.has(name) && !undecided,
        ...(undecided && { undecided }),
      };
    }),
    untestedLines: [...findUntestedLines(sites, work), ...findUntestedModuleSites(scenario, work)],
    ranNoWrite: ranNoWrite(sites, work) || (scenario.processes.some(({ module }) => module) && !work.hasWritten),
  };
}

/** Whether the scenario declares invariants, and no schedule exercised any of them. */
export function exercisedNothing({ invariants }: SearchCoverage): boolean {
  const declared = invariants.filter(({ isDeclared }) => isDeclared);
  return declared.length > 0 && declared.every(({ isExercised }) => !isExercised);
}

export function hasUndecided({ invariants }: SearchCoverage): boolean {
  return invariants.some(({ undecided }) => undecided);
}
