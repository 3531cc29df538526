// Other workers may perform subtests ahead of time. The checklist still goes through all subtests in order, and adopts
// a worker's result only if it would have got the same one itself.

import type { Condition } from '../../common/model/survives.ts';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.ts';
import type { FinishedWork } from '../free-run/work-log.ts';
import type { Gap, SubtestOutcome } from './subtest.ts';

export interface SubtestDepths {
  readonly search: number;
  /** See `SubtestBound.isControl`. */
  readonly control: number;
}

export interface SubtestRequest {
  readonly condition: Condition;
  readonly id: string;
  readonly depths: SubtestDepths;
}

/** A search that a subtest has asked for. */
export interface SearchRequest {
  readonly key: string;
  readonly maxDepth: number;
}

/**
 * Plain data about a subtest without any violation. The checklist performs the others itself, because reports need
 * their runs.
 */
export interface DelegatedResult {
  readonly outcome: Extract<SubtestOutcome, { readonly kind: 'held' }> | Gap | { readonly kind: 'incomplete' };
  /** The depths at which its searches stopped; infinite if they could go no deeper. */
  readonly limits: SubtestDepths;
  readonly searches: readonly SearchRequest[];
  readonly work: FinishedWork;
}

/** A subtest that the checklist has reached. No worker starts it any more, but one may be about to finish it. */
export interface ClaimedSubtest {
  /** Null until a worker has a result, from the same facts about the modules as the checklist had at the claim. */
  findResult(): DelegatedResult | null;
  /** Adds what the modules have shown in that worker's runs to what is known about them. */
  adoptFacts(): void;
}

export interface DelegatedPlan {
  /** Replaces the list of the subtests that the checklist will probably reach, in its order. */
  expect(subtests: readonly SubtestRequest[]): void;
  /** `later` replaces that list too. */
  claim(subtest: SubtestRequest, later: readonly SubtestRequest[]): ClaimedSubtest;
}

export interface SubtestDelegate {
  /** Call it together with `planConditions`, because a plan depends on what the modules have shown by then. */
  openPlan(base: BaseScenario, conditions: readonly Condition[]): DelegatedPlan;
  /** Until the caller opens a plan itself, calls `plan` whenever the last plan may be out of date. */
  preview(plan: () => void): void;
}
