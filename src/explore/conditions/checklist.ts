// Runs the plan after the ordinary search, and sums up each condition.

import { CONDITIONS, type Condition, listConditions, type SurvivesItem } from '../../common/model/survives.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.ts';
import { hasUndecided } from '../coverage.ts';
import type { Exploration } from '../exploration.ts';
import { violatedInvariants } from '../violations.ts';
import type { DelegatedPlan, SubtestDelegate, SubtestDepths, SubtestRequest } from './delegation.ts';
import { inSearchOrder, planConditions, withinDepth } from './plan.ts';
import { listViolated } from './search-subtest.ts';
import type { ConditionPlan, Prerequisite, Subtest, SubtestFailure, SubtestOutcome } from './subtest.ts';
import { type DeepeningContext, SubtestLog } from './subtest-log.ts';

export interface ConditionResult {
  readonly condition: Condition;
  /** Whether `survives` has its name, and not only `all`. */
  readonly isListed: boolean;
  readonly status: 'held' | 'failed' | 'not-applicable' | 'untested' | 'incomplete';
  /** Phrases for the subtests that held. */
  readonly tested: readonly LocalText[];
  /** Sentences: why the condition was not tested, or what its subtests left out. They may contain the user's text. */
  readonly notes: readonly LocalText[];
  readonly failure?: SubtestFailure;
  /** Set if nothing but another failure kept it from being tested. */
  readonly isBlocked?: true;
  /** The depth that all its searches have finished, if they are not complete. It is 0 if they have not finished 1. */
  readonly depth?: number;
  /** Set if the budget ended a search after `depth`, and the caller accepts that. */
  readonly isOutOfBudget?: true;
  /** The first subtest that did not finish. */
  readonly unfinished?: SubtestOutcome & { readonly kind: 'incomplete' };
}

export interface ChecklistContext extends DeepeningContext {
  /** Called before each subtest. */
  onSubtest?(condition: Condition, number: number, count: number): void;
  readonly delegate?: SubtestDelegate | undefined;
  /** Whether a subtest that runs out of budget holds to the depth that it has finished, if that is at least 1. */
  readonly acceptsFinishedDepth?: boolean;
  /** Leaves out the subtests that need a greater depth. It is 0 if the searches have no order of depth, or no faults. */
  readonly depthLimit?: number;
}

/** `hasFailure` says whether the ordinary search or an earlier condition has failed. */
export type DepthChooser = (condition: Condition, hasFailure: boolean) => SubtestDepths;

type Summary = Omit<ConditionResult, 'condition' | 'isListed'>;

const fixOthersFirst: LocalText = {
  en: 'Fix the other failure first.',
  ru: 'Сначала исправьте другое нарушение.',
};

/** Tests the conditions of one scenario. Each call of `check` builds on the earlier ones. */
export class ConditionChecker {
  readonly survives: readonly SurvivesItem[];
  readonly context: ChecklistContext;
  readonly #plans: ReadonlyMap<Condition, ConditionPlan>;
  readonly #log: SubtestLog;
  readonly #delegated: DelegatedPlan | undefined;
  readonly #untestable = new Set<Condition>();

  /** `base` is that of the ordinary search. */
  constructor(base: BaseScenario, survives: readonly SurvivesItem[], context: ChecklistContext) {
    this.survives = survives;
    this.context = context;
    this.#plans = inSearchOrder(withinDepth(planConditions(base, listConditions(survives)), context.depthLimit));
    this.#delegated = context.delegate?.openPlan(base, listConditions(survives));
    this.#log = new SubtestLog(base, context);
    for (const [condition, { kind }] of this.#plans) if (kind === 'untested') this.#untestable.add(condition);
  }

  /** Whether the condition is known so far to be untestable, even once the failures are fixed. */
  isUntestable(condition: Condition): boolean {
    return this.#untestable.has(condition);
  }

  /** Lets workers start on the subtests that `check` will reach if nothing fails. */
  announce(chooseDepths: DepthChooser): void {
    this.#delegated?.expect(this.#listRequests(null, new Set(), chooseDepths));
  }

  /** `ordinary` is the search of the scenario as it is written. */
  async check(
    ordinary: Exploration,
    chooseDepths: DepthChooser,
    onFailure?: (result: ConditionResult) => Promise<void>,
  ): Promise<ConditionResult[]> {
    const failsInSchedules = listViolated(ordinary).length > 0;
    const failed = new Set<Prerequisite>(violatedInvariants(ordinary).length > 0 || failsInSchedules ? ['faults'] : []);
    const failsAnyway = failed.size > 0 && (!failsInSchedules || ordinary.counterexample?.faults === 0);
    const results: ConditionResult[] = [];
    for (const [condition, plan] of this.#plans) {
      const isPointless = failsAnyway && plan.kind === 'subtests';
      const usablePlan: ConditionPlan = isPointless ? { kind: 'untested', why: fixOthersFirst } : plan;
      const summary = await this.#checkCondition(condition, usablePlan, failed, chooseDepths);
      if (summary.status === 'failed') failed.add(condition);
      if (summary.status === 'untested' && !summary.isBlocked) this.#untestable.add(condition);
      const result = { condition, isListed: this.survives.includes(condition), ...summary };
      if (result.status === 'failed') await onFailure?.(result);
      results.push(result);
    }
    return results.toSorted((one, other) => CONDITIONS.indexOf(one.condition) - CONDITIONS.indexOf(other.condition));
  }

  async #checkCondition(
    condition: Condition,
    plan: ConditionPlan,
    failed: ReadonlySet<Prerequisite>,
    chooseDepths: DepthChooser,
  ): Promise<Summary> {
    if (plan.kind !== 'subtests')
      return { status: plan.kind, tested: [], notes: [plan.why], ...markBlocked([plan.why]) };
    const depths = chooseDepths(condition, failed.size > 0);
    const tested: LocalText[] = [];
    const notes = [...plan.notes];
    const gaps: LocalText[] = [];
    const reachedDepths: number[] = [];
    let unfinished: Summary['unfinished'];
    let hasHeld = false;
    let isOutOfBudget = false;
    for (const [index, subtest] of plan.subtests.entries()) {
      if (isBlocked(subtest, failed)) {
        if (!(subtest.isExtra && hasHeld)) gaps.push(fixOthersFirst);
        continue;
      }
      const start = () => {
        this.context.onSubtest?.(condition, index + 1, plan.subtests.length);
        if (!this.#log.mayDelegate(subtest, depths)) return undefined;
        const request = { condition, id: subtest.id, depths };
        return this.#delegated?.claim(request, this.#listRequests(subtest, failed, chooseDepths));
      };
      const { outcome: lastOutcome, finished, depth } = await this.#log.perform(subtest, depths, start);
      const outcome = finished && this.#mayFallBack(lastOutcome) ? finished : lastOutcome;
      isOutOfBudget ||= outcome !== lastOutcome;
      if (outcome.kind === 'failed') return { status: 'failed', tested: [], notes: [], failure: outcome.failure };
      if (depth !== undefined) reachedDepths.push(depth);
      if (outcome.kind === 'held') {
        hasHeld = true;
        tested.push(...[subtest.tested ?? [], outcome.tested ?? []].flat());
        if (outcome.note) notes.push(outcome.note);
      } else if (outcome.kind === 'incomplete') unfinished ??= outcome;
      else if (subtest.isExtra || outcome.kind === 'not-applicable') notes.push(outcome.why);
      else gaps.push(outcome.why);
    }
    const details = {
      tested: withoutRepeats(tested),
      notes: withoutRepeats([...gaps, ...notes]),
      ...(reachedDepths.length > 0 && { depth: Math.min(...reachedDepths) }),
      ...(isOutOfBudget && { isOutOfBudget: true as const }),
    };
    if (unfinished) return { status: 'incomplete', ...details, unfinished };
    if (gaps.length > 0) return { status: 'untested', ...details, ...markBlocked(gaps) };
    return { status: hasHeld ? 'held' : 'not-applicable', ...details };
  }

  #mayFallBack(outcome: SubtestOutcome): boolean {
    const { acceptsFinishedDepth = false, signal } = this.context;
    return acceptsFinishedDepth && !signal.aborted && outcome.kind === 'incomplete' && onlyLacksBudget(outcome);
  }

  /** The subtests after `current` that a worker could perform. */
  #listRequests(
    current: Subtest | null,
    failed: ReadonlySet<Prerequisite>,
    chooseDepths: DepthChooser,
  ): SubtestRequest[] {
    const planned = [...this.#plans].flatMap(([condition, plan]) => {
      if (plan.kind !== 'subtests') return [];
      const depths = chooseDepths(condition, failed.size > 0);
      return plan.subtests.map((subtest) => ({ condition, subtest, depths }));
    });
    return planned
      .slice(planned.findIndex(({ subtest }) => subtest === current) + 1)
      .filter(({ subtest, depths }) => !isBlocked(subtest, failed) && this.#log.mayDelegate(subtest, depths))
      .map(({ condition, subtest, depths }) => ({ condition, id: subtest.id, depths }));
  }
}

function isBlocked({ needs }: Subtest, failed: ReadonlySet<Prerequisite>): boolean {
  return needs.some((prerequisite) => failed.has(prerequisite));
}

/** Anything else that stops a search, such as a schedule that never ends, may be a bug. */
function onlyLacksBudget({
  exploration,
  run,
  hasViolation,
}: SubtestOutcome & { readonly kind: 'incomplete' }): boolean {
  if (run || hasViolation) return false;
  if (!exploration) return true;
  const { exceededLimit, endless, refused, coverage } = exploration;
  return !exceededLimit && endless === 0 && refused.size === 0 && !hasUndecided(coverage);
}

function markBlocked(gaps: readonly LocalText[]): Pick<Summary, 'isBlocked'> {
  return gaps.every((gap) => gap === fixOthersFirst) ? { isBlocked: true } : {};
}

function withoutRepeats(texts: readonly LocalText[]): LocalText[] {
  return [...new Map(texts.map((text) => [text.en, text])).values()];
}
