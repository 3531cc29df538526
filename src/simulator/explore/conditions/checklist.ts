// Runs the plan after the ordinary search, and sums up each condition.

import { CONDITIONS, type Condition, listConditions, type SurvivesItem } from '../../../common/model/survives.js';
import type { LocalText } from '../../../common/model/text.js';
import type { Exploration } from '../explore.js';
import { planConditions } from './plan.js';
import { listViolated } from './search-trial.js';
import type { ConditionPlan, Prerequisite, TrialContext, TrialFailure, TrialOutcome } from './trial.js';

export interface ConditionResult {
  readonly condition: Condition;
  /** Whether `survives` has its name, and not only `all`. */
  readonly isListed: boolean;
  readonly status: 'held' | 'failed' | 'not-applicable' | 'untested' | 'incomplete';
  /** Phrases for the trials that held. */
  readonly tested: readonly LocalText[];
  /** Sentences: why the condition was not tested, or what its trials left out. They may contain the user's text. */
  readonly notes: readonly LocalText[];
  readonly failure?: TrialFailure;
  /** The first trial that did not finish. */
  readonly unfinished?: TrialOutcome & { readonly kind: 'incomplete' };
}

export interface ChecklistContext extends TrialContext {
  /** Called before each trial. */
  onTrial?(condition: Condition, number: number, count: number): void;
}

type Summary = Omit<ConditionResult, 'condition' | 'isListed'>;

export const fixOthersFirst: LocalText = {
  en: 'Fix the other failure first.',
  ru: 'Сначала исправьте другое нарушение.',
};

/** `ordinary` is the search of the scenario as it is written. */
export async function checkConditions(
  ordinary: Exploration,
  survives: readonly SurvivesItem[],
  context: ChecklistContext,
): Promise<ConditionResult[]> {
  const failed = new Set<Prerequisite>(listViolated(ordinary).length > 0 ? ['faults'] : []);
  const failsAnyway = failed.size > 0 && ordinary.counterexample?.faults === 0;
  const results: ConditionResult[] = [];
  for (const [condition, plan] of planConditions(ordinary.base, listConditions(survives))) {
    const isBlocked = failsAnyway && plan.kind === 'trials';
    const usablePlan: ConditionPlan = isBlocked ? { kind: 'untested', why: fixOthersFirst } : plan;
    const summary = await checkCondition(condition, usablePlan, failed, context);
    if (summary.status === 'failed') failed.add(condition);
    results.push({ condition, isListed: survives.includes(condition), ...summary });
  }
  return results.toSorted((one, other) => CONDITIONS.indexOf(one.condition) - CONDITIONS.indexOf(other.condition));
}

async function checkCondition(
  condition: Condition,
  plan: ConditionPlan,
  failed: ReadonlySet<Prerequisite>,
  context: ChecklistContext,
): Promise<Summary> {
  if (plan.kind !== 'trials') return { status: plan.kind, tested: [], notes: [plan.why] };
  const tested: LocalText[] = [];
  const notes = [...plan.notes];
  const gaps: LocalText[] = [];
  let unfinished: Summary['unfinished'];
  let hasHeld = false;
  for (const [index, trial] of plan.trials.entries()) {
    if (trial.needs.some((prerequisite) => failed.has(prerequisite))) {
      gaps.push(fixOthersFirst);
      continue;
    }
    context.onTrial?.(condition, index + 1, plan.trials.length);
    const mayRun = await context.shouldContinue();
    const outcome: TrialOutcome = mayRun ? await trial.perform(context) : { kind: 'incomplete' };
    if (outcome.kind === 'failed') return { status: 'failed', tested: [], notes: [], failure: outcome.failure };
    if (outcome.kind === 'held') {
      hasHeld = true;
      tested.push(...[trial.tested ?? [], outcome.tested ?? []].flat());
      if (outcome.note) notes.push(outcome.note);
    } else if (outcome.kind === 'incomplete') unfinished ??= outcome;
    else if (trial.isExtra || outcome.kind === 'not-applicable') notes.push(outcome.why);
    else gaps.push(outcome.why);
  }
  const details = { tested: withoutRepeats(tested), notes: withoutRepeats([...gaps, ...notes]) };
  if (unfinished) return { status: 'incomplete', ...details, unfinished };
  if (gaps.length > 0) return { status: 'untested', ...details };
  return { status: hasHeld ? 'held' : 'not-applicable', ...details };
}

function withoutRepeats(texts: readonly LocalText[]): LocalText[] {
  return [...new Map(texts.map((text) => [text.en, text])).values()];
}
