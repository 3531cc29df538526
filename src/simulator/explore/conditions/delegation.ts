// Other workers may perform trials ahead of time. The checklist still goes through all trials in order, and adopts a
// worker's result only if it would have got the same one itself.

import type { Condition } from '../../../common/model/survives.js';
import type { BaseScenario } from '../../scenario/generate/scenario-yaml.js';
import type { FinishedWork } from '../free-run/work-log.js';
import type { Gap, TrialOutcome } from './trial.js';

export interface TrialDepths {
  readonly search: number;
  /** See `TrialBound.isControl`. */
  readonly control: number;
}

export interface TrialRequest {
  readonly condition: Condition;
  readonly id: string;
  readonly depths: TrialDepths;
}

/** A search that a trial has asked for. */
export interface SearchRequest {
  readonly key: string;
  readonly maxDepth: number;
}

/** Plain data about a trial without any violation. The checklist performs the others itself, because reports need their runs. */
export interface DelegatedResult {
  readonly outcome: Extract<TrialOutcome, { readonly kind: 'held' }> | Gap | { readonly kind: 'incomplete' };
  /** The depths at which its searches stopped; infinite if they could go no deeper. */
  readonly limits: TrialDepths;
  readonly searches: readonly SearchRequest[];
  readonly work: FinishedWork;
}

/** A trial that the checklist has reached. No worker starts it any more, but one may be about to finish it. */
export interface ClaimedTrial {
  /** Null until a worker has a result, from the same facts about the modules as the checklist had at the claim. */
  findResult(): DelegatedResult | null;
  /** Adds what the modules have shown in that worker's runs to what is known about them. */
  adoptFacts(): void;
}

export interface DelegatedPlan {
  /** Replaces the list of the trials that the checklist will probably reach, in its order. */
  expect(trials: readonly TrialRequest[]): void;
  /** `later` replaces that list too. */
  claim(trial: TrialRequest, later: readonly TrialRequest[]): ClaimedTrial;
}

export interface TrialDelegate {
  /** Call it together with `planConditions`, because a plan depends on what the modules have shown by then. */
  openPlan(base: BaseScenario, conditions: readonly Condition[]): DelegatedPlan;
  /** Until the caller opens a plan itself, calls `plan` whenever the last plan may be out of date. */
  preview(plan: () => void): void;
}
