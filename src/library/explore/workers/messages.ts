// What the main process of a search and its workers send each other.

import type { Condition } from '../../../common/model/survives.ts';
import type { DelegatedResult, SubtestRequest } from '../../../explore/conditions/delegation.ts';
import type { FaultBound } from '../../../explore/search/bound.ts';
import { digest, type Reactions } from '../../../javascript/instance/input-history.ts';
import type { ModuleFacts } from '../../../javascript/scope/module-facts.ts';
import type { NamedEntry } from '../../../javascript/scope/named-entries.ts';
import type { LimitOptions } from '../../../servers/postgres/limit-options.ts';
import type { ScenarioFile } from '../../../simulator/load/scenario-files.ts';
import type { BaseScenario } from '../../../simulator/scenario/generate/scenario-yaml.ts';
import type { Scenario } from '../../../simulator/scenario/scenario.ts';

/** The files of a search. A worker loads them itself. */
export interface SearchFiles {
  readonly file: ScenarioFile;
  readonly modules: readonly string[];
  readonly entries: readonly NamedEntry[];
}

export interface WorkerSetup extends SearchFiles {
  readonly limits: LimitOptions;
  readonly bound: FaultBound;
  /** The budget of each search, if it is a number of schedules. The main process watches a time budget. */
  readonly maxSchedules: number;
}

/** Everything from which the subtests were derived. A list of facts has one item for each module. */
export interface PlanDescription extends Pick<BaseScenario, 'branch' | 'variant' | 'processes' | 'recovery'> {
  /** Shows a worker that a file has changed since the search began. */
  readonly scenarioDigest: string;
  readonly conditions: readonly Condition[];
  readonly facts: readonly ModuleFacts[];
}

export interface SubtestJob {
  readonly plan: PlanDescription;
  readonly subtest: SubtestRequest;
  readonly facts: readonly ModuleFacts[];
}

export interface JobResult {
  readonly subtest: DelegatedResult;
  readonly modules: readonly { readonly facts: ModuleFacts; readonly reactions: Reactions }[];
}

export type ToWorker =
  | { readonly kind: 'setup'; readonly setup: WorkerSetup }
  | { readonly kind: 'job'; readonly job: SubtestJob }
  /** The job ends soon, without a result. */
  | { readonly kind: 'cancel' };

export type FromWorker =
  | { readonly kind: 'ready' }
  | { readonly kind: 'memory'; readonly bytes: number }
  /** Null leaves the subtest to the main process. */
  | { readonly kind: 'done'; readonly result: JobResult | null };

export function digestScenario(scenario: Scenario): string {
  return digest(JSON.stringify(scenario, (_, value) => (typeof value === 'bigint' ? String(value) : value)));
}
