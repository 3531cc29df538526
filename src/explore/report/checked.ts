// An exploration together with the results of its conditions.

import { CONDITIONS, type Condition } from '../../common/model/survives.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { ConditionResult } from '../conditions/checklist.ts';
import type { PartitionPin } from '../conditions/partition-split.ts';
import type { SubtestFailure } from '../conditions/subtest.ts';
import type { UncaughtExample } from '../counterexample/failed-module.ts';
import type { Exploration } from '../exploration.ts';

export interface ConditionFailure extends SubtestFailure {
  readonly condition: Condition;
  /** Replays the counterexample with the user's file. */
  readonly token: string | null;
  readonly cause: LocalText | null;
  /** Not empty if the failure needed a partition that the scenario does not have. */
  readonly partitionPins: readonly PartitionPin[];
  /** The errors that crash a module under this condition. */
  readonly uncaught: readonly UncaughtExample[];
}

export interface CheckedCondition extends ConditionResult {
  readonly failure?: ConditionFailure;
}

/** What chose the conditions: `--thorough` or `--quick`, `survives`, or neither. */
export type ChoiceSource = 'option' | 'scenario' | 'default';

interface Checklist {
  readonly conditions: readonly CheckedCondition[];
  readonly source: ChoiceSource;
  readonly wasStopped: boolean;
  /** The ids of the errors that crashed a module in the ordinary search. The module also remembers those of conditions. */
  readonly ordinaryErrors: readonly string[];
  /** The depth that the user asked for. */
  readonly maxDepth: number | undefined;
}

/** Everything but `checklist` describes the ordinary search. */
export interface CheckedExploration extends Exploration {
  readonly checklist?: Checklist;
  /** Explains `counterexample`, if a known pattern fits. */
  readonly cause?: LocalText | null;
  /** Whether the user has interrupted the search. */
  readonly wasStopped?: boolean;
  /** Set if the scenario has no invariant, so nothing was searched: a line of YAML that adds one. */
  readonly suggestedInvariant?: string;
}

export function listFailures({ checklist }: CheckedExploration): ConditionFailure[] {
  return checklist?.conditions.flatMap(({ failure }) => failure ?? []) ?? [];
}

/** The conditions that prevent a pass although they did not fail. */
export function listOpenConditions({ checklist }: CheckedExploration): CheckedCondition[] {
  return (checklist?.conditions ?? []).filter(
    ({ status, isListed }) => status === 'incomplete' || (status === 'untested' && isListed),
  );
}

/** The conditions that the search left out. Scripted actors alone have no code to test. */
export function listUnrequested({ checklist, scenario }: CheckedExploration): Condition[] {
  if (scenario.processes.length === 0) return [];
  return CONDITIONS.filter((name) => !checklist?.conditions.some(({ condition }) => condition === name));
}

export function hasHeld({ checklist }: CheckedExploration, name: Condition): boolean {
  return checklist?.conditions.some(({ condition, status }) => condition === name && status === 'held') === true;
}

/** The counterexample that a report shows first. */
export function findFirstExample(exploration: CheckedExploration): Exploration['counterexample'] {
  return [exploration, ...listFailures(exploration)].find((result) => result.counterexample)?.counterexample ?? null;
}

/** A fault table without a violation would contradict a failed condition. */
export function needsMatrix(exploration: CheckedExploration): boolean {
  if (exploration.suggestedInvariant) return false;
  return listFailures(exploration).length === 0 || exploration.ends.some(({ violated }) => violated.length > 0);
}
