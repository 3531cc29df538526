import type { Node } from 'yaml';
import type { Fault } from '../../common/model/fault.ts';
import type { FileLine } from '../../common/model/file-line.ts';
import type { InvariantName, Outcome } from '../../common/model/names.ts';
import type { OperationSite } from '../../common/model/operation-site.ts';
import type { SurvivesItem } from '../../common/model/survives.ts';
import type { LocalText, Quiz } from '../../common/model/text.ts';
import type { Template, ValueTemplate } from '../../common/yaml/template.ts';
import type { DataInvariantSpec } from '../invariants/data/spec.ts';
import type { Challenge } from './challenge.ts';
import type { SharedSetup } from './expand/shared-setup.ts';
import type { StateExpectation, StepExpectation } from './expectation.ts';
import type {
  ActorSpec,
  ConfigValues,
  CustomInvariantSpec,
  DatabaseSpec,
  EventSpec,
  GroupSpec,
  ProcessSpec,
  TopicSpec,
} from './setup.ts';
import type { StepAction } from './steps/registry.ts';

/** A loaded, valid scenario: every name in it is resolved. Line numbers start at 1. */
export interface Scenario {
  readonly id: string;
  /** SHA-256 of the text with line ends as LF, and of the files that it names. */
  readonly hash: string;
  readonly title: LocalText;
  /** False if the file has no title, in which case the id is used. */
  readonly hasTitle: boolean;
  /** The situation, shown before the first step. */
  readonly intro?: LocalText;
  readonly teaches: LocalText | null;
  readonly challenge?: Challenge;
  readonly survives?: readonly SurvivesItem[];
  readonly databases: readonly DatabaseSpec[];
  readonly topics: readonly TopicSpec[];
  readonly events: readonly EventSpec[];
  readonly processes: readonly ProcessSpec[];
  readonly actors: readonly ActorSpec[];
  /** Broker settings. Missing ones have Kafka's defaults. */
  readonly broker: ConfigValues;
  /** A scenario without `branches` has one unnamed branch. Each branch is run in a fresh world. */
  readonly branches: readonly BranchSpec[];
  /** The included files, relative to the scenario. */
  readonly includes?: readonly string[];
  readonly sharedSetup?: SharedSetup;
  /** The scenario-defined variants, each with the names of the definitions that it replaces. */
  readonly variants?: readonly { readonly name: string; readonly replaces: readonly string[] }[];
}

export interface BranchSpec {
  readonly name: string | null;
  readonly title: LocalText | null;
  /** Shows the branch by default, like the first one. */
  readonly isAlwaysShown?: true;
  /** All databases. Present only if the branch overrides a schema. */
  readonly databases?: readonly DatabaseSpec[];
  /** All topics. Present only if the branch overrides the settings of one. */
  readonly topics?: readonly TopicSpec[];
  /** All broker settings, if the branch changes some. */
  readonly broker?: ConfigValues;
  /** All processes. Present only if the branch overrides one. */
  readonly processes?: readonly ProcessSpec[];
  /** All actors. Present only if the branch overrides one. */
  readonly actors?: readonly ActorSpec[];
  readonly groups: readonly GroupSpec[];
  /** The groups as the scenario declares them. Present only if the branch overrides one. */
  readonly declaredGroups?: readonly GroupSpec[];
  /** The scenario's invariants plus those of this branch. */
  readonly invariants: readonly InvariantName[];
  readonly dataInvariants: readonly DataInvariantSpec[];
  readonly customInvariants: readonly CustomInvariantSpec[];
  /** The virtual time that missing work gets after the drain. Absent if the run has no recovery. */
  readonly recoveryMilliseconds?: number;
  readonly steps: readonly Step[];
  readonly end: StateExpectation;
  /**
   * The expanded YAML of `steps`. Present if the scenario has definitions or repeats, because the steps in its source then differ.
   */
  readonly stepNodes?: readonly Node[];
  /** This branch in each of the scenario-defined variants. */
  readonly byVariant?: ReadonlyMap<string, BranchSpec>;
}

export interface PlannedFault extends OperationSite {
  readonly line: number;
  readonly fault: Fault;
  /** The fault hits the nth operation at this site in the step, counting from 1. */
  readonly occurrence: number;
}

/** The outcome that an actor declares for the records in `record`, or for the last fetched record if that is null. */
export interface DeclaredOutcome {
  readonly outcome: Outcome;
  readonly record: Template | null;
}

/** The item that a step writes. The write counts once it has succeeded and is committed. */
export interface WritesItem {
  readonly item: Template;
  /** The new value. Null if the item is deleted; undefined if the scenario gives no value. */
  readonly value: ValueTemplate | undefined;
}

/** The item that a query reads. */
export interface ReadsItem {
  readonly item: Template;
  /** The column that identifies the item; null if every row belongs to it. */
  readonly key: string | null;
  /** The column with the item's value; null if the query only tests that the item exists. */
  readonly value: string | null;
}

export type Step = StepAction & {
  readonly line: number;
  /** Where the step's SQL is written, if that is an included file. The path is relative to the scenario. */
  readonly included?: FileLine;
  readonly label: string | null;
  /** A question for the user, shown before the step. */
  readonly ask: LocalText | null;
  readonly quiz: Quiz | null;
  readonly say: LocalText | null;
  /** The variable in which the actor stores the reply. */
  readonly as: string | null;
  /** A variable that holds rows or records. The operation runs once for each item. */
  readonly each: string | null;
  /** A variable that holds rows or records. The operation is skipped if it has any. */
  readonly unless?: string | undefined;
  readonly concludes: DeclaredOutcome | null;
  readonly writes: WritesItem | null;
  readonly reads: ReadsItem | null;
  readonly faults: readonly PlannedFault[];
  /** The partition that the step's fetches try first; null for round robin. */
  readonly firstPartition: number | null;
  readonly expect: StepExpectation | null;
};

/** The scenario with the code and the Kafka settings of one of its branches. External handlers stay in place. */
export function withBranchCode(scenario: Scenario, branch: BranchSpec | undefined): Scenario {
  if (!branch?.topics && !branch?.broker && !branch?.processes && !branch?.actors) return scenario;
  const processes = scenario.processes.map((spec) => {
    const { programOptions, sendsTo, codeLines, consumer, producer } =
      branch.processes?.find(({ name }) => name === spec.name) ?? spec;
    return { ...spec, consumer, producer, ...(!spec.externalHandler && { programOptions, sendsTo, codeLines }) };
  });
  const actors = scenario.actors.map((spec) => branch.actors?.find(({ name }) => name === spec.name) ?? spec);
  const topics = scenario.topics.map((spec) => {
    const { config } = branch.topics?.find(({ name }) => name === spec.name) ?? spec;
    return { ...spec, config };
  });
  return { ...scenario, topics, broker: branch.broker ?? scenario.broker, processes, actors };
}

export function listInvariants({ invariants, dataInvariants, customInvariants }: BranchSpec): string[] {
  return [...invariants, ...[...dataInvariants, ...customInvariants].map(({ name }) => name)];
}

/** Whether every process restarts and runs until idle after the last step. */
export function endsWithDrain({ invariants, recoveryMilliseconds }: BranchSpec): boolean {
  return invariants.includes('drained') || recoveryMilliseconds !== undefined;
}
