import type { FaultKind } from '../../common/model/fault.ts';
import { type Condition, listConditions, type SurvivesItem } from '../../common/model/survives.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { InputDeclaration } from './challenge-inputs.ts';

/** A schema or piece of code that is shown to the student without the surrounding YAML. */
export interface ChallengePart {
  /** For example, `schema:billing` or `code:billing`. */
  readonly id: string;
  readonly kind: 'schema' | 'code';
  /** The name of the database or process that the part belongs to. */
  readonly of: string;
  /** The starter code. */
  readonly start: string;
  /** The reference solution; null if the part is read-only. */
  readonly solution: string | null;
}

export interface ChallengeMove {
  readonly step: number;
  readonly actor: string;
  readonly operation: string;
  readonly occurrence: number;
  readonly fault: FaultKind;
}

/** An attempt at a challenge: texts for a fix challenge, and moves or a schedule for a break challenge. */
export interface Solution {
  /** By part id. A missing part keeps its starter code. */
  readonly texts: Readonly<Record<string, string>>;
  readonly moves: readonly ChallengeMove[];
  /** The process that runs a line, for each turn. */
  readonly schedule: readonly string[];
}

/** An entry of `must-win` or `must-lose`. */
export interface TestSolution extends Solution {
  readonly name: string;
  readonly mustWin: boolean;
}

export const LOSS_KINDS = ['duplicated', 'missing', 'wrong', 'unexpected', 'stuck'] as const;
/** What went wrong with an event in a lost challenge. */
export type LossKind = (typeof LOSS_KINDS)[number];

/** The author's sentence for one way to violate an invariant. It may contain `${name}` placeholders. */
export interface LossMessage {
  readonly invariant: string;
  readonly kind: LossKind;
  readonly text: LocalText;
}

/** The limits of one branch's search. */
export interface BranchSearch {
  readonly branch: string;
  readonly maxFaults: number;
  /** If not empty, it replaces `instanceCount`, and other processes run in one instance. */
  readonly instances: readonly (readonly [process: string, count: number])[];
  readonly runsLast: readonly string[] | undefined;
  readonly partitions: number | null;
}

/** What rejects writes during an outage. */
export type OutageTarget = { readonly topic: string } | { readonly database: string; readonly table: string };

/** Stands for the number of an input in a field of `backlog`. */
export const numberPlaceholder = `\${n}`;

export type Challenge = {
  readonly goal: LocalText;
  readonly hints: readonly LocalText[];
  readonly faults: readonly FaultKind[];
  readonly parts: readonly ChallengePart[];
  /** Whether the solution was left out. It then has no moves or turns, and each editable part's is its starter code. */
  readonly isWithheld: boolean;
  /** Only for `inbox-sim test`. Never send them to a page. */
  readonly testSolutions: readonly TestSolution[];
} & (
  | { readonly kind: 'break'; readonly invariant: string; readonly solution: readonly ChallengeMove[] }
  | {
      /** A break challenge without faults, in which the student chooses whose line runs next. */
      readonly kind: 'schedule';
      readonly invariant: string;
      /** The processes that the student runs. The first branch ends with a `run` step for each, in this order. */
      readonly interleaved: readonly string[];
      readonly solution: Solution['schedule'];
    }
  | {
      /** The stored name of a fix challenge. */
      readonly kind: 'fix';
      readonly maxFaults: number;
      /** The number of instances of each consumer and poller. */
      readonly instanceCount: number;
      readonly runsLast: readonly string[];
      readonly searches: readonly BranchSearch[];
      /** The branches that run only as written, without a search. */
      readonly scripted: readonly string[];
      /** The pollers that must end each fault-free run asleep, without a timeout. */
      readonly sleeps: readonly string[];
      /** Whether the author has opted in to the tests of `explore` that would change the grades of other challenges. */
      readonly isStrict: boolean;
      readonly outages: readonly OutageTarget[];
      /** The fields in which the inputs of a backlog differ from the first input; null without the key. */
      readonly backlog: Readonly<Record<string, string>> | null;
      /** The fields in which the new input of a replay differs from the first input; null without the key. */
      readonly replay: Readonly<Record<string, string>> | null;
      /** Null if the grader generates no inputs. */
      readonly inputs: InputDeclaration | null;
      /** In a copy without the solution: the subtests that could not test it. */
      readonly skippedSubtests: readonly string[];
      /** In such a copy: the optional subtests that the solution passed. */
      readonly addedSubtests: readonly string[];
      readonly losses: readonly LossMessage[];
    }
);

export type FixChallenge = Challenge & { readonly kind: 'fix' };
export type ScheduleChallenge = Challenge & { readonly kind: 'schedule' };

/** The conditions in `survives`, and those that the challenge's own keys ask for. */
export function listRequiredConditions(
  { survives = [] }: { readonly survives?: readonly SurvivesItem[] },
  { outages, replay, backlog }: FixChallenge,
): Condition[] {
  const items = [...survives];
  if (outages.length > 0) items.push('outages');
  if (replay) items.push('replay');
  if (backlog) items.push('backlog');
  return listConditions(items);
}

/** Matches a placeholder in a sentence of `losses`, and captures its name. */
export const lossPlaceholder = /\$\{\s*(.*?)\s*\}/;
