import { platform } from '#platform';
import { startPglite } from './app/engine.js';
import { NothingPlayed, UsageError } from './app/errors.js';
import { checkLimits, limitRanges, toEngineLimits } from './app/limits.js';
import { loadFile } from './app/load.js';
import { renderNotes, runLoadedScenario } from './app/run-branches.js';
import { readScenario } from './app/scenario-files.js';
import { failureMessage, toScenarioResult } from './app/scenario-result.js';
import { checkVariant } from './app/variants.js';
import { escapeControlChars, escapeMultiline } from './common/text/visible.js';
import { findSimilarNames } from './common/yaml/nearest.js';
import type { DocumentVerdict, TraceDocument } from './output/json-trace/document.js';
import { evidenceNotes } from './output/report/findings/evidence-notes.js';
import { SharedServer } from './servers/postgres/pglite/shared-server.js';
import { createCase, findVariantCase } from './simulator/suite/cases.js';

export type { InvariantVerdict, Outcome } from './common/model/names.js';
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
} from './output/json-trace/document.js';
export type { KafkaChangesDocument, KafkaFinalDocument } from './output/json-trace/kafka-document.js';
export type { Picture } from './output/picture/picture.js';
export type { ClientView, ServerView } from './simulator/trace/event.js';

/** Options for a run. The limits are the same as for `inbox-sim run`. A run that exceeds one is `inconclusive`. */
export interface ScenarioOptions {
  /** The program variant to run instead of the one that the scenario names. */
  readonly variant?: string | undefined;
  /** Time limit per statement, in milliseconds. Default: 5000. */
  readonly statementTimeout?: number | undefined;
  /** Limit on PostgreSQL's total work for the scenario, in milliseconds. Default: 30,000. */
  readonly scenarioTimeout?: number | undefined;
  /** Memory limit for the whole process, in MiB. Default: 1536. */
  readonly memoryLimit?: number | undefined;
  /** Limit on the rows that a statement returns. Default: 10,000. */
  readonly maxRows?: number | undefined;
}

/**
 * The result is the same on every machine. `trace` and `notes` are not enumerable, so snapshots, `toEqual` and copies
 * ignore them.
 */
export interface ScenarioResult {
  readonly id: string;
  /** The `variant` option; null if it was not given. */
  readonly variant: string | null;
  /** The combined verdict of all branches. */
  readonly verdict: DocumentVerdict;
  /**
   * Why the run did not end as expected, with scenario line numbers if available. Empty if and only if `verdict` is
   * `as-announced`.
   */
  readonly problems: readonly string[];
  /** The English report of each step and its changes, exactly as `inbox-sim test` stores it in a snapshot. */
  readonly text: string;
  /** The output of `inbox-sim run --format json`. */
  readonly trace: TraceDocument;
  /**
   * The stderr of `inbox-sim run`: warnings about the scenario, and PostgreSQL's messages for unexpected errors. Empty
   * if there are none.
   */
  readonly notes: string;
}

/** The scenario cannot be run. As on the command line, the message says what is wrong and how to fix it. */
export class ScenarioError extends Error {
  override readonly name = 'ScenarioError';
}

const sharedServer = new SharedServer(startPglite);

/**
 * Runs a scenario against PostgreSQL and a simulated Kafka log, as `inbox-sim run` does.
 *
 * All runs in a process share one PostgreSQL. It starts with the first run and does not keep the process alive.
 * Concurrent calls run one after another.
 *
 * @param scenario the path of a YAML file, relative to the current directory; the id of a lesson; or a file URL, such
 * as `new URL('./my.yaml', import.meta.url)`.
 * @param options the variant and the limits, or only the name of a variant. An unknown option causes a warning.
 * @throws {ScenarioError} if the scenario is missing or invalid, lacks the variant, or has SQL that PostgreSQL rejects.
 * @throws {RangeError} if a limit is out of range.
 */
export async function runScenario(
  scenario: string | URL,
  options: ScenarioOptions | string = {},
): Promise<ScenarioResult> {
  return (await validateAndRun(scenario, options)).result;
}

/**
 * Like {@link runScenario}, but also rejects if the run is inconclusive or does not end as the scenario expects. The
 * message gives the reasons, with PostgreSQL's errors first. Its wording may change between releases.
 */
export async function assertScenario(
  scenario: string | URL,
  options: ScenarioOptions | string = {},
): Promise<ScenarioResult> {
  const { result, explainFailure } = await validateAndRun(scenario, options);
  if (result.verdict !== 'as-announced') throw new Error(explainFailure());
  return result;
}

interface CompletedRun {
  readonly result: ScenarioResult;
  explainFailure(): string;
}

async function validateAndRun(scenario: string | URL, given: ScenarioOptions | string): Promise<CompletedRun> {
  const options = typeof given === 'string' ? { variant: given } : given;
  warnOfUnknownOptions(options);
  checkLimits(options);
  const target = typeof scenario === 'string' ? scenario : platform.files.urlToPath(scenario);
  await platform.preloadStringWidth();
  try {
    return await loadAndRun(target, options);
  } catch (error) {
    if (!(error instanceof UsageError || error instanceof NothingPlayed)) throw error;
    throw new ScenarioError(escapeMultiline(error.message));
  }
}

const optionNames = ['variant', ...Object.keys(limitRanges)];

/** Only warns about an unknown option, because earlier releases ignored it and existing tests must keep passing. */
function warnOfUnknownOptions(options: ScenarioOptions): void {
  for (const name of Object.keys(options).filter((each) => !optionNames.includes(each))) {
    const near = findSimilarNames(name, optionNames);
    const advice =
      near.length > 0 ? `did you mean ${near.join(' or ')}?` : `the options are ${optionNames.join(', ')}.`;
    platform.warn(`The unknown option "${escapeControlChars(name)}" is ignored; ${advice}`);
  }
}

/** @throws UsageError or NothingPlayed if the scenario cannot be run. */
async function loadAndRun(target: string, options: ScenarioOptions): Promise<CompletedRun> {
  const { variant } = options;
  const loaded = loadFile(readScenario(target), 'en');
  const { scenario, warnings } = loaded;
  checkVariant(scenario, variant);
  const suiteCase = (variant === undefined ? null : findVariantCase(scenario, variant)) ?? createCase(scenario, null);
  const runs = await sharedServer.use(toEngineLimits(options), (server) =>
    runLoadedScenario(loaded, server, { variant: suiteCase.variant ?? undefined }),
  );
  const notes = warnings + renderNotes(loaded, runs) + evidenceNotes(runs, loaded.file.name);
  return {
    result: toScenarioResult(suiteCase, runs, variant ?? null, escapeMultiline(notes)),
    explainFailure: () => failureMessage(loaded, runs, variant ?? null),
  };
}
