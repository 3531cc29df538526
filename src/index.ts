// The public API. What only some callers need is loaded on demand, to keep the import fast.

import type { ExplorationResult, ExploreOptions } from './library/explore/exploration-types.ts';
import { checkAndRun } from './library/scenario/run-scenario.ts';
import type { ScenarioOptions, ScenarioResult, ScenarioSource } from './library/scenario/scenario-types.ts';
import type { ValidateOptions, ValidationResult } from './library/scenario/validation-types.ts';
import type { VerificationResult, VerifyOptions } from './verify/api/verification-types.ts';

export { ScenarioError, ServiceError } from './common/api/errors.ts';
export type { InvariantVerdict, Outcome } from './common/model/names.ts';
export type {
  Endpoint,
  EndpointResponse,
  Handler,
  IncomingRecord,
  OutgoingRecord,
  Poller,
  ProgramContext,
  Programs,
} from './javascript/program-types.ts';
export type {
  BranchDocument,
  ChangesDocument,
  DocumentVerdict,
  EffectDocument,
  FinalDocument,
  InvariantDocument,
  LogRecordDocument,
  MembershipDocument,
  OperationDocument,
  PartitionDocument,
  ProblemDocument,
  RecordRefDocument,
  ReplicaDocument,
  ResultDocument,
  RowDocument,
  StepDocument,
  TraceDocument,
} from './simulator/json-trace/document.ts';
export type { KafkaChangesDocument, KafkaFinalDocument } from './simulator/json-trace/kafka-document.ts';
export type { Picture } from './simulator/picture/picture.ts';
export type { ClientView, ServerView } from './simulator/trace/event.ts';
export type {
  ExplorationResult,
  ExploreOptions,
  ScenarioOptions,
  ScenarioResult,
  ScenarioSource,
  ValidateOptions,
  ValidationResult,
  VerificationResult,
  VerifyOptions,
};

/**
 * Runs a scenario against PostgreSQL and a simulated Kafka log, as `inbox-sim run` does.
 *
 * All runs in a process share one embedded PostgreSQL. It starts with the first run and does not keep the process
 * alive. Concurrent calls run one after another.
 *
 * @param options the options, or only the name of a variant.
 * @throws {ScenarioError} if the scenario is missing or invalid, lacks the variant, or has SQL that PostgreSQL rejects.
 * @throws {TypeError | RangeError} if an argument is invalid.
 */
export async function runScenario(
  scenario: ScenarioSource,
  options: ScenarioOptions | string = {},
): Promise<ScenarioResult> {
  return (await checkAndRun(scenario, options)).result;
}

/**
 * Like {@link runScenario}, but also rejects if the run is inconclusive or does not end as the scenario expects. The
 * message gives the reasons, with PostgreSQL's errors first. Its wording may change between releases.
 */
export async function assertScenario(
  scenario: ScenarioSource,
  options: ScenarioOptions | string = {},
): Promise<ScenarioResult> {
  const { result, explainFailure } = await checkAndRun(scenario, options);
  if (result.verdict !== 'as-announced') throw new Error(explainFailure());
  return result;
}

/**
 * Searches the schedules of a scenario for an invariant violation, as `inbox-sim explore` does. It shares PostgreSQL
 * with {@link runScenario}. A violation does not reject the promise, so check `verdict`.
 *
 * @throws {ScenarioError} if the scenario is missing, invalid or cannot be explored.
 * @throws {TypeError | RangeError} if an argument is invalid.
 */
export async function exploreScenario(
  scenario: ScenarioSource,
  options: ExploreOptions = {},
): Promise<ExplorationResult> {
  const { checkAndExplore } = await import('./library/explore/explore-scenario.ts');
  return checkAndExplore(scenario, options);
}

/**
 * Checks a scenario without running it, as `inbox-sim validate` does. An invalid or missing file does not reject the
 * promise, so check `valid`.
 *
 * @throws {TypeError} if an argument is invalid.
 */
export async function validateScenario(
  scenario: ScenarioSource,
  options: ValidateOptions = {},
): Promise<ValidationResult> {
  const { checkAndValidate } = await import('./library/scenario/validate-scenario.ts');
  return checkAndValidate(scenario, options);
}

/**
 * Starts a service and injects faults into its traffic, as `inbox-sim verify` does. Its processes and databases are gone
 * when the promise settles. A bug in the service does not reject the promise, so check `verdict`.
 *
 * @param serviceFile the path of a service file, relative to the current directory, or its file URL.
 * @throws {ServiceError} where the command exits with code 2: for example, the file is invalid, the service does not
 * start, or it could reach real data and `allowDataRisks` is not set.
 * @throws {TypeError | RangeError} if an argument is invalid.
 */
export async function verifyService(
  serviceFile: string | URL,
  options: VerifyOptions = {},
): Promise<VerificationResult> {
  const { checkAndVerify } = await import('./verify/api/verify-service.ts');
  return checkAndVerify(serviceFile, options);
}
