// A condition is tested by a few small subtests. A subtest is a search or some single runs, of a scenario that is
// derived from the user's.

import type { SearchFault } from '../../common/model/fault.ts';
import type { Condition } from '../../common/model/survives.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import type { Run } from '../../simulator/engine/run.ts';
import type { OutageTarget } from '../../simulator/scenario/challenge.ts';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.ts';
import type { Counterexample } from '../counterexample/counterexample.ts';
import type { Exploration } from '../exploration.ts';
import type { FinishedWork } from '../free-run/work-log.ts';
import type { Workload } from './inputs.ts';

/** What a challenge's own keys set. Each one replaces what the planner would derive. */
export interface PlanOverrides {
  /** A challenge does not restart PostgreSQL, so that a module is graded like inline code. */
  readonly isChallenge?: true;
  /** Without `strict`, a challenge has no fault in a race, and no invented input after a fault. */
  readonly isLenient?: boolean;
  readonly outages?: readonly OutageTarget[] | undefined;
  readonly backlog?: Readonly<Record<string, string>> | undefined;
  readonly replay?: Readonly<Record<string, string>> | undefined;
  /** The pollers whose batch a backlog must exceed. The default is all. */
  readonly pollers?: readonly string[] | undefined;
}

export interface PlanContext {
  /** The user's scenario, after `planRecovery`. */
  readonly base: BaseScenario;
  readonly workload: Workload;
  readonly conditions: readonly Condition[];
  readonly overrides: PlanOverrides;
}

export interface SubtestBound {
  readonly maxFaults: number;
  readonly runsLast: readonly string[];
  /** The faults that are the condition itself. They replace the caller's. */
  readonly faults?: readonly SearchFault[];
  /** The search goes no deeper, whatever the caller allows. */
  readonly maxDepth?: number;
  /** The search goes to `maxDepth` at once, even while the others are at depth 1. */
  readonly isDepthFixed?: true;
  /** Marks a search without the condition. It looks deeper, because the condition may only have made a bug shallower. */
  readonly isControl?: boolean;
}

export interface SubtestContext {
  readonly server: DatabaseServer;
  readonly signal: AbortSignal;
  /** Searches with the caller's fault kinds and budget. It should end soon after the first violation. */
  search(base: BaseScenario, bound: SubtestBound): Promise<Exploration>;
  /** Called between the steps of long work. False stops the subtest. */
  shouldContinue(): Promise<boolean>;
  /** Searches with pauses even if nothing reads the clock, to learn for which inputs their failures are tolerated. */
  readonly assumesClock?: boolean;
  /** Called after each single run. */
  onRun?(run: Run): void;
  /** Gets the code that each single run has reached. */
  onWork?(work: FinishedWork): void;
  /** Called for each tolerated failure, even if the subtest goes on with other inputs and holds. */
  onTolerated?(failure: SubtestFailure): void;
}

export interface SubtestFailure {
  /** The derived scenario. With the counterexample, it gives a replay token for the user's file. */
  readonly base: BaseScenario;
  /** Null after a module's uncaught error, or if a limit prevented a rerun. */
  readonly counterexample: Counterexample | null;
  readonly violated: readonly string[];
  /** The sentences that say what the subtest did. */
  readonly situation: readonly LocalText[];
  /** Absent for a single run. */
  readonly exploration?: Exploration;
}

export type SubtestOutcome =
  /** `tested` adds what was known only at run time to the subtest's own phrase. `note` says what was left out. */
  | { readonly kind: 'held'; readonly tested?: LocalText; readonly note?: LocalText }
  | { readonly kind: 'failed'; readonly failure: SubtestFailure }
  /** The code also fails without the condition, because of something that we invented. `why` says what to add. */
  | { readonly kind: 'tolerated'; readonly why: LocalText; readonly failure: SubtestFailure }
  /** `hasViolation` means that it is the control of a violation that did not finish. */
  | {
      readonly kind: 'incomplete';
      readonly exploration?: Exploration;
      readonly run?: Run;
      readonly hasViolation?: true;
    }
  | Gap;

/** Why nothing was tested, as a sentence. */
export interface Gap {
  readonly kind: 'not-applicable' | 'untested';
  readonly why: LocalText;
}

/** `faults` stands for the ordinary search. */
export type Prerequisite = Condition | 'faults';

export interface Subtest {
  /** Unique within a condition. It depends on the inputs and the setup, but not on the code or the schemas. */
  readonly id: string;
  /** A short phrase for the checklist, such as "two instances of billing". Several subtests may share one. */
  readonly tested: LocalText | null;
  /** If one of these has failed, the subtest would only find the same bug again. */
  readonly needs: readonly Prerequisite[];
  /** Whether the condition counts as tested even if this subtest's failure is tolerated. */
  readonly isExtra?: boolean;
  /**
   * Whether a challenge uses this subtest only if its author's solution passes it. Set it on every subtest that you
   * add, because published challenges were not checked against it.
   */
  readonly isOptional?: boolean;
  /** Set if it needs a search in order of depth, and this depth. */
  readonly depth?: number;
  /** The consumer or poller whose two instances get the scenario's inputs unchanged. */
  readonly plainRaceOf?: string;
  perform(context: SubtestContext): Promise<SubtestOutcome>;
}

/** The subtests of one condition, cheap ones first. `notes` are sentences about what they leave out. */
export type ConditionPlan =
  { readonly kind: 'subtests'; readonly subtests: readonly Subtest[]; readonly notes: readonly LocalText[] } | Gap;
