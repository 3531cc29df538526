import type { Fault } from '../model/fault.js';
import type { InvariantName, Operation, Outcome } from '../model/names.js';
import type { LocalText, Quiz } from '../model/text.js';
import type { StateExpectation, StepExpectation } from './expectation.js';
import type {
  ActorSpec,
  ConfigValues,
  DatabaseSpec,
  EventSpec,
  GroupSpec,
  OwnInvariant,
  ProcessSpec,
  TopicSpec,
} from './setup.js';
import type { StepAction } from './steps/registry.js';
import type { Template, ValueTemplate } from './template.js';

/** A scenario that has been read and holds together: every name in it is known. Lines count from 1. */
export interface Scenario {
  readonly id: string;
  /** SHA-256 of the text with line ends as LF, and of the SQL files that it names. */
  readonly hash: string;
  readonly title: LocalText;
  readonly teaches: LocalText | null;
  readonly databases: readonly DatabaseSpec[];
  readonly topics: readonly TopicSpec[];
  readonly events: readonly EventSpec[];
  readonly processes: readonly ProcessSpec[];
  readonly actors: readonly ActorSpec[];
  /** Settings of the broker by Kafka's names; what is not there has Kafka's default. */
  readonly broker: ConfigValues;
  /** At least one; a scenario without `branches` has a single nameless one. Each is played in a world of its own. */
  readonly branches: readonly BranchSpec[];
}

export interface BranchSpec {
  readonly name: string | null;
  readonly title: LocalText | null;
  readonly groups: readonly GroupSpec[];
  /** Those of the scenario, and those that only this branch puts to the test. */
  readonly invariants: readonly InvariantName[];
  readonly ownInvariants: readonly OwnInvariant[];
  readonly steps: readonly Step[];
  readonly end: StateExpectation;
}

export interface PlannedFault {
  readonly line: number;
  readonly operation: Operation;
  readonly fault: Fault;
  /** Which operation of that name within the step, from 1. */
  readonly occurrence: number;
}

/**
 * What an operations-level actor takes from a record, or from all that `record` stands for: the one that it fetched last
 * where that is null.
 */
export interface Conclusion {
  readonly outcome: Outcome;
  readonly record: Template | null;
}

/** What a statement does to an item, once it has ended well and is committed. */
export interface WritesItem {
  readonly item: Template;
  /** Undefined where the scenario does not say what it is then; null where it is no more. */
  readonly value: ValueTemplate | undefined;
}

/** What a query asks about an item. */
export interface ReadsItem {
  readonly item: Template;
  /** The column that names the item; null where every row is about it. */
  readonly key: string | null;
  /** The column that its value stands in; null where it is asked only whether it is there. */
  readonly value: string | null;
}

export type Step = StepAction & {
  readonly line: number;
  readonly label: string | null;
  /** What readers are to answer for themselves before the step is taken. */
  readonly ask: LocalText | null;
  readonly quiz: Quiz | null;
  readonly say: LocalText | null;
  /** The name under which the actor remembers what came of it. */
  readonly as: string | null;
  /** The rows or records, by the name the actor remembers them under, for each of which the operation is done once. */
  readonly each: string | null;
  readonly concludes: Conclusion | null;
  readonly writes: WritesItem | null;
  readonly reads: ReadsItem | null;
  readonly faults: readonly PlannedFault[];
  /** The partition that answers its fetches first; null lets the partitions take turns. */
  readonly firstPartition: number | null;
  readonly expect: StepExpectation | null;
};
