// A correct final state is a pass only if the run also shows that the fault had its intended effect.

import type { AgingProblem } from './aging.ts';
import type { PolicyWarning } from './policy.ts';
import type { StressProblem } from './stress.ts';

/** Why a schedule has no verdict. The report has a text for each reason, which says what to change. */
export type NotTestedReason =
  | AgingProblem
  | { readonly name: 'not-fired' }
  | { readonly name: 'not-delivered' }
  | { readonly name: 'no-overlap' }
  | { readonly name: 'no-backlog' }
  | { readonly name: 'copy-rejected'; readonly input: number; readonly copy: number; readonly status: number | null }
  | { readonly name: 'copies-ignored' | 'copies-unfinished'; readonly input: number }
  | { readonly name: 'no-second-instance' }
  | { readonly name: 'restart-unnoticed' }
  | { readonly name: 'outage-too-short' }
  | { readonly name: 'no-control-run' }
  | { readonly name: 'not-refuted' }
  | { readonly name: 'baseline-varies' };

/** Whether to rerun the schedule alone, with longer limits, before reporting it as not tested. */
export const rerunMayHelp: Readonly<Record<NotTestedReason['name'], boolean>> = {
  'slow-sweeper': false,
  'cannot-age': false,
  'aging-interferes': false,
  'not-fired': true,
  'not-delivered': true,
  'no-overlap': true,
  'no-backlog': true,
  'copy-rejected': false,
  'copies-ignored': false,
  'copies-unfinished': false,
  'no-second-instance': true,
  'restart-unnoticed': true,
  'outage-too-short': true,
  'no-control-run': true,
  'not-refuted': false,
  'baseline-varies': false,
};

/** The observed behavior that rules out the schedule's fault, or a verdict on a stress schedule. */
export type CannotApplyReason =
  | 'batched'
  | 'not-needed'
  | 'serialized'
  | 'synchronous'
  | 'standby'
  | 'dependent'
  | 'compacted'
  | 'not-held'
  | 'not-aged'
  | 'other-difference'
  | 'refusal-evaded'
  | 'not-spread'
  | 'not-stale'
  | 'fixed-partitions'
  | 'single-instance'
  | 'fixed-port'
  | StressProblem;

/** The limit at which we ended a fault that a correct service may wait out forever. */
export type Bound =
  | { readonly name: 'hold'; readonly milliseconds: number }
  | { readonly name: 'no-timeout'; readonly milliseconds: number }
  | { readonly name: 'outage'; readonly milliseconds: number; readonly attempts: number };

/** The outcomes of a run that found no difference, but is not a pass. */
export type UntestedOutcome =
  | { readonly kind: 'not-tested'; readonly reason: NotTestedReason }
  /** The fault was not triggered, because the schedule cannot apply to this service. */
  | { readonly kind: 'no-occasion'; readonly reason: CannotApplyReason }
  /** Two instances cannot share a hard-coded port. */
  | { readonly kind: 'impossible'; readonly why: 'fixed-port' };

export type Evidence =
  { readonly kind: 'tested'; readonly bound?: Bound; readonly warning?: PolicyWarning } | UntestedOutcome;

export const tested: Evidence = { kind: 'tested' };
export const notTested = (reason: NotTestedReason): UntestedOutcome => ({ kind: 'not-tested', reason });

/** Any code that a schedule's driver calls may throw this to end the run as not tested. */
export class NotTested extends Error {
  readonly reason: NotTestedReason;

  constructor(reason: NotTestedReason) {
    super(reason.name);
    this.reason = reason;
  }
}
