// Gives the planner the branches and the keys of a fix challenge.

import { declaredName } from '../../common/model/instance-name.ts';
import type { Condition } from '../../common/model/survives.ts';
import { type FixChallenge, listRequiredConditions } from '../../simulator/scenario/challenge.ts';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { planConditions } from './plan.ts';
import type { ConditionPlan, PlanOverrides, Subtest } from './subtest.ts';

/** The other conditions are single runs, which need only the inputs of the first branch. */
const searchedConditions: readonly Condition[] = ['duplicates', 'races', 'pauses'];

/** The first branch, and every other one that is neither scripted nor a race that the author set up. */
export function listSubtestBases(
  source: string,
  scenario: Scenario,
  { scripted, searches }: FixChallenge,
): BaseScenario[] {
  const ownRaces = searches.filter(({ instances }) => instances.length > 0).map(({ branch }) => branch);
  return scenario.branches
    .filter(({ name }, index) => index === 0 || ![...scripted, ...ownRaces].includes(name ?? ''))
    .map(({ name }) => ({ source, scenario, branch: name, variant: null, processes: 1 }));
}

export function planChallengeBranch(base: BaseScenario, challenge: FixChallenge): Map<Condition, ConditionPlan> {
  const { scenario, branch } = base;
  const isFirst = branch === scenario.branches[0]?.name;
  const conditions = listRequiredConditions(scenario, challenge).filter(
    (condition) => isFirst || searchedConditions.includes(condition),
  );
  const plans = planConditions(base, conditions, toOverrides(scenario, challenge));
  const { maxFaults } = challenge.searches.find((search) => search.branch === branch) ?? challenge;
  for (const [condition, plan] of plans) {
    if (plan.kind !== 'subtests' || !searchedConditions.includes(condition)) continue;
    const subtests = plan.subtests
      .filter(({ needs }) => maxFaults > 0 || !needs.includes('faults'))
      .filter(({ isOptional }) => isFirst || !isOptional)
      .filter((subtest) => condition !== 'races' || !isSearchedAnyway(subtest, base, challenge));
    plans.set(condition, { ...plan, subtests });
  }
  return plans;
}

function toOverrides(
  { processes }: Scenario,
  { outages, backlog, replay, parts, isStrict }: FixChallenge,
): PlanOverrides {
  const editableIds = parts.filter(({ solution }) => solution !== null).map(({ id }) => id);
  const pollers = processes.filter(
    (spec) => spec.program === 'poller' && editableIds.includes(`code:${declaredName(spec)}`),
  );
  return {
    isChallenge: true,
    isLenient: !isStrict,
    outages: outages.length > 0 ? outages : undefined,
    backlog: backlog ?? undefined,
    replay: replay ?? undefined,
    pollers: pollers.map(({ name }) => name),
  };
}

/** Whether the branch's own search already gives the same inputs to two instances of that consumer or poller. */
function isSearchedAnyway(race: Subtest, { scenario, branch }: BaseScenario, challenge: FixChallenge): boolean {
  const { instances = [], partitions } = challenge.searches.find((search) => search.branch === branch) ?? {};
  return scenario.processes.some((spec) => {
    const name = declaredName(spec);
    const count = instances.length > 0 ? (new Map(instances).get(name) ?? 1) : challenge.instanceCount;
    return name === race.plainRaceOf && count >= 2 && (spec.program === 'poller' || !partitions);
  });
}
