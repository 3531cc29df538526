// The planner that `explore` and the grader share. It turns each condition into subtests, and runs nothing.

import type { Condition } from '../../common/model/survives.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.ts';
import { planDuplicates } from './duplicates.ts';
import { readWorkload } from './inputs.ts';
import { planPauses } from './pauses.ts';
import { planRaces } from './races.ts';
import { planBacklog } from './runs/backlog.ts';
import { planOutages } from './runs/outages.ts';
import { planReplay } from './runs/replay.ts';
import type { ConditionPlan, Gap, PlanContext, PlanOverrides } from './subtest.ts';

/** In the order in which the grader runs them: each after its prerequisites. */
const planners: readonly (readonly [Condition, (context: PlanContext) => ConditionPlan])[] = [
  ['duplicates', planDuplicates],
  ['outages', planOutages],
  ['backlog', planBacklog],
  ['replay', planReplay],
  ['races', planRaces],
  ['pauses', planPauses],
];

const noProcesses: Gap = {
  kind: 'untested',
  why: {
    en: 'The scenario has only scripted steps. Write the code as a process.',
    ru: 'В сценарии есть только заданные шаги. Опишите код как процесс.',
  },
};

const withoutFaults: LocalText = { en: 'No fault was injected into a race.', ru: 'Гонки проверены без сбоев.' };

/** These find the most common bugs, with small searches that take less time than the long runs of the others. */
const firstConditions: readonly Condition[] = ['duplicates', 'races'];

/** Reorders the plans so that `explore` finds a failure early. Each condition still comes after its prerequisites. */
export function inSearchOrder(plans: ReadonlyMap<Condition, ConditionPlan>): Map<Condition, ConditionPlan> {
  const ordered = new Map<Condition, ConditionPlan>();
  const add = (condition: Condition) => {
    const plan = plans.get(condition);
    if (!plan || ordered.has(condition)) return;
    const needs = plan.kind === 'subtests' ? plan.subtests.flatMap((subtest) => subtest.needs) : [];
    for (const prerequisite of needs) if (prerequisite !== 'faults' && prerequisite !== condition) add(prerequisite);
    ordered.set(condition, plan);
  };
  for (const condition of [...firstConditions, ...plans.keys()]) add(condition);
  return ordered;
}

/** `base` must come from `planRecovery`, because the derived scenarios lack the steps that it looks at. */
export function planConditions(
  base: BaseScenario,
  conditions: readonly Condition[],
  overrides: PlanOverrides = {},
): Map<Condition, ConditionPlan> {
  const context = { base, workload: readWorkload(base), conditions, overrides };
  const hasProcesses = base.scenario.processes.length > 0;
  return new Map(
    planners
      .filter(([condition]) => conditions.includes(condition))
      .map(([condition, plan]) => [condition, hasProcesses ? plan(context) : noProcesses]),
  );
}

/** Leaves out the subtests that need a greater depth, and says so. */
export function withinDepth(
  plans: ReadonlyMap<Condition, ConditionPlan>,
  limit = Number.POSITIVE_INFINITY,
): Map<Condition, ConditionPlan> {
  const restrict = (plan: ConditionPlan): ConditionPlan => {
    if (plan.kind !== 'subtests') return plan;
    const subtests = plan.subtests.filter(({ depth = 0 }) => depth <= limit);
    return subtests.length === plan.subtests.length
      ? plan
      : { ...plan, subtests, notes: [...plan.notes, withoutFaults] };
  };
  return new Map([...plans].map(([condition, plan]) => [condition, restrict(plan)]));
}
