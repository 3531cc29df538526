import type { SearchFault } from '../../common/model/fault.ts';
import type { Operation } from '../../common/model/names.ts';
import type { LoggedError } from '../../common/model/program-module.ts';
import type { Condition } from '../../common/model/survives.ts';
import { toEscapedJson } from '../../common/text/escaped-json.ts';
import type { BugPattern, BugPatternKind } from '../../simulator/bug-patterns/bug-patterns.ts';
import { listCrashWarnings } from '../../simulator/report/findings/crash-warnings.ts';
import { stepText } from '../../simulator/report/listing/step-text.ts';
import type { ProgramFailed } from '../../simulator/trace/program-event.ts';
import { eventsOf } from '../../simulator/trace/steps.ts';
import type { SearchCoverage } from '../coverage.ts';
import type { Exploration, StatelessFacts } from '../exploration.ts';
import type { UninjectedError } from '../free-run/error-tracker.ts';
import { exploreWordings } from '../messages/explore-wordings.ts';
import type { CallSite, UnavoidableViolations } from '../search/state-graph.ts';
import type { WrittenResult } from '../written-steps.ts';
import { findHandlerBugs } from './bug-patterns.ts';
import type { CheckedCondition } from './checked.ts';
import { listNotes } from './checklist.ts';
import { findDepthLimit } from './depth.ts';
import { selectLoggedErrors } from './logged-errors.ts';
import { listModuleAssumptions } from './module-assumptions.ts';
import { listModuleWarnings } from './modules.ts';
import type { NamedExploration } from './sections.ts';
import type { ReportedUncaught } from './uncaught.ts';

interface CellDocument {
  readonly operation: Operation;
  readonly fault: SearchFault;
  readonly verdict: 'held' | 'violated' | 'masked' | 'unknown';
  readonly violated: readonly string[];
  readonly heldSoFar?: true;
}

/** The sentences are in English, and their wording may change between releases. */
interface ConditionDocument {
  readonly condition: Condition;
  readonly status: CheckedCondition['status'];
  /** The greatest depth that its searches have finished; absent if they are complete, or have finished none. */
  readonly depth?: number;
  /** What held. */
  readonly tested: readonly string[];
  /** What happened in a failure, or else what was not tested and why. */
  readonly notes: readonly string[];
  readonly violated: readonly string[];
  /** The explanation of a failure, if its cause is known. */
  readonly cause: string | null;
  readonly counterexample: VariantDocument['counterexample'];
  readonly uncaughtErrors?: NonNullable<VariantDocument['uncaughtErrors']>;
}

/** The exploration result of one variant. Counts are integers and may exceed the exact range of a double. */
interface VariantDocument {
  /** The requested variant, or null if each process ran the one from the scenario. */
  readonly variant: string | null;
  /** Whether the search covered every schedule within the bound. */
  readonly complete: boolean;
  /** The greatest depth that an incomplete search has finished; absent if there is none. */
  readonly depth?: number;
  /** The number of schedules covered. `states` counts the distinct states that they reach. */
  readonly schedules: bigint;
  readonly states: number;
  /** The number of schedules that were actually run. */
  readonly played: number;
  /** The number of reply cache misses, each of which queried PostgreSQL. */
  readonly misses: number;
  readonly ends: readonly { readonly violated: readonly string[]; readonly count: bigint }[];
  /** Violations that no setting of the consumer prevents. They are excluded from `ends` and the matrix. */
  readonly unavoidable: UnavoidableViolations;
  /** The scenario steps that no schedule runs, in scenario syntax. */
  readonly skippedSteps: readonly string[];
  /** One cell per operation name and fault. */
  readonly matrix: readonly CellDocument[];
  /** Like `matrix`, but split by program and by the operation's 1-based occurrence in a unit of work. */
  readonly callSites: readonly (CellDocument & CallSite)[];
  readonly counterexample: {
    readonly violated: readonly string[];
    readonly faults: number;
    /** The steps, in scenario syntax. */
    readonly steps: readonly string[];
    /** The token for `inbox-sim run <scenario> --replay`. */
    readonly token: string;
    /** A YAML scenario that reproduces the violation. */
    readonly scenario: string;
    /** Present if the violation needs two statements with the same `now()`. */
    readonly needsClockTie?: true;
    /** The errors that modules and entries logged; absent if there are none. */
    readonly loggedErrors?: readonly Omit<LoggedError, 'isFromClient'>[];
    /** The bugs detected in the handler. This field and the next are present only with `--program`. */
    readonly mistakes?: readonly BugPattern[];
    readonly programFailure?: ProgramFailed | null;
  } | null;
  /** Explains the counterexample of the ordinary search; absent if its cause is unknown. The wording may change. */
  readonly cause?: string;
  /** Absent if no condition was tested. Except for `counterexample`, the other keys describe the ordinary search. */
  readonly conditions?: readonly ConditionDocument[];
  /** Present if the scenario has no invariant, so nothing was searched: a line of YAML that adds one. */
  readonly suggestedInvariant?: string;
  readonly coverage: SearchCoverage;
  /** What a pass relies on; present only with a module. */
  readonly assumptions?: readonly string[];
  /** What a module uses that the simulation ignores or was not tested with; absent if there is nothing. */
  readonly warnings?: readonly string[];
  /** The errors that crashed an entry, which do not change the verdict; absent if there are none. */
  readonly crashWarnings?: readonly {
    readonly process: string;
    readonly location: string | null;
    readonly message: string;
    readonly fix: string;
  }[];
  /** The errors that crashed a module; absent if there are none. */
  readonly uncaughtErrors?: readonly {
    readonly process: string;
    readonly location: string | null;
    readonly message: string;
    readonly fix: string;
    readonly faults: readonly string[];
    readonly token: string | null;
  }[];
  /** The result of the scenario's own steps. `ends` and the matrix do not include it. */
  readonly writtenSteps: WrittenResult | null;
  /** The shortest schedules with an error that no fault caused. */
  readonly errors: readonly (UninjectedError & {
    readonly faults: number;
    readonly steps: readonly string[];
    readonly token: string;
    readonly scenario: string;
  })[];
  /** Present with `--program` or `--postgres`. */
  readonly stateless?: StatelessFacts & { readonly warnings: readonly BugPatternKind[] };
}

/** The JSON output of `explore`. As in a trace, `version` increases if an existing key changes or is removed. */
export interface ExplorationDocument extends VariantDocument {
  readonly format: 'inbox-sim/exploration';
  readonly version: 1;
  readonly scenario: { readonly id: string; readonly hash: string; readonly branch: string | null };
  readonly bound: {
    readonly faults: readonly SearchFault[];
    readonly maxFaults: number;
    readonly crashes: number;
    readonly processes: number;
  };
  /** The result of the second variant, if two were compared. */
  readonly against: VariantDocument | null;
}

export interface ExplorationWithToken extends NamedExploration {
  readonly token: string | null;
  /** The replay tokens of `exploration.errors`. */
  readonly errorTokens?: readonly string[];
}

export function renderExplorationJson([first, second]: readonly [ExplorationWithToken, ExplorationWithToken?]): string {
  return `${stringifyWithBigints(explorationDocument(first, second))}\n`;
}

export function explorationDocument(first: ExplorationWithToken, second?: ExplorationWithToken): ExplorationDocument {
  const { base, bound } = first.exploration;
  const { id, hash } = base.scenario;
  return {
    format: 'inbox-sim/exploration',
    version: 1,
    scenario: { id, hash, branch: base.branch },
    ...variantDocument(first),
    bound: { ...bound, processes: base.processes },
    against: second ? variantDocument(second) : null,
  };
}

function variantDocument({
  exploration,
  token,
  errorTokens = [],
  warnings = [],
  uncaught = [],
}: ExplorationWithToken): VariantDocument {
  const { base, complete, schedules, states, executedSchedules, queries, ends, cells, counterexample } = exploration;
  const crashWarnings = listCrashWarnings(exploration.scenario.processes).map(
    ({ process, location, message, fix }) => ({ process, location, message, fix: fix.en }),
  );
  const conditions = exploration.checklist?.conditions.map(conditionDocument);
  const conditionExample = conditions?.find((condition) => condition.counterexample)?.counterexample ?? null;
  const depthLimit = findDepthLimit(exploration);
  const depth = exploration.depth ?? depthLimit;
  const assumptions = listModuleAssumptions(exploration, 'en');
  const moduleWarnings = listModuleWarnings(exploration.scenario, 'en');
  return {
    variant: base.variant,
    complete: complete && depthLimit === undefined,
    ...(depth ? { depth } : {}),
    schedules,
    states,
    played: executedSchedules,
    misses: queries,
    ends,
    unavoidable: exploration.unavoidable,
    skippedSteps: exploration.omittedSteps.map((step) => stepText(step, exploration.scenario.events)),
    matrix: cells,
    callSites: exploration.callSites,
    counterexample: counterexampleDocument(counterexample, token) ?? conditionExample,
    ...(exploration.cause && { cause: exploration.cause.en }),
    ...(conditions && { conditions }),
    ...(exploration.suggestedInvariant && { suggestedInvariant: exploration.suggestedInvariant }),
    coverage: exploration.coverage,
    ...(assumptions.length > 0 && { assumptions }),
    ...(moduleWarnings.length > 0 && { warnings: moduleWarnings }),
    ...(uncaught.length > 0 && { uncaughtErrors: uncaughtDocuments(uncaught) }),
    ...(crashWarnings.length > 0 && { crashWarnings }),
    writtenSteps: exploration.written ?? null,
    errors: exploration.errors.map(({ error, example }, index) => ({
      ...error,
      faults: example.faults,
      steps: stepTexts(example),
      token: errorTokens[index] ?? '',
      scenario: example.text,
    })),
    ...(exploration.stateless && { stateless: { ...exploration.stateless, warnings } }),
  };
}

function conditionDocument(result: CheckedCondition): ConditionDocument {
  const { condition, status, depth, tested, failure } = result;
  return {
    condition,
    status,
    ...(depth ? { depth } : {}),
    tested: tested.map(({ en }) => en),
    notes: failure?.situation.map(({ en }) => en) ?? listNotes(result, exploreWordings.en),
    violated: failure?.violated ?? [],
    cause: failure?.cause?.en ?? null,
    counterexample: failure ? counterexampleDocument(failure.counterexample, failure.token) : null,
    ...(failure?.uncaught.length ? { uncaughtErrors: uncaughtDocuments(failure.uncaught) } : {}),
  };
}

function counterexampleDocument(counterexample: Exploration['counterexample'], token: string | null) {
  return (
    counterexample && {
      violated: counterexample.violated,
      faults: counterexample.faults,
      steps: stepTexts(counterexample),
      token: token ?? '',
      scenario: counterexample.text,
      ...(counterexample.needsTie && { needsClockTie: true as const }),
      ...loggedErrorFields(counterexample),
      ...externalHandlerFields(counterexample),
    }
  );
}

function uncaughtDocuments(uncaught: readonly ReportedUncaught[]) {
  return uncaught.map(({ error: { process, location, message, fix }, schedule }) => ({
    process,
    location,
    message,
    fix: fix.en,
    faults: schedule?.faults ?? [],
    token: schedule?.token ?? null,
  }));
}

function loggedErrorFields({ run }: NonNullable<Exploration['counterexample']>) {
  const loggedErrors = selectLoggedErrors(run).map(({ isFromClient: _, ...error }) => error);
  return loggedErrors.length > 0 && { loggedErrors };
}

function externalHandlerFields({ scenario, run }: NonNullable<Exploration['counterexample']>) {
  if (!scenario.processes.some(({ externalHandler }) => externalHandler)) return {};
  return {
    mistakes: findHandlerBugs(run),
    programFailure: eventsOf(run.trace, 'program-failed')[0] ?? null,
  };
}

function stepTexts({ scenario }: NonNullable<Exploration['counterexample']>): string[] {
  return scenario.branches.flatMap(({ steps }) => steps.map((step) => stepText(step, scenario.events)));
}

const bigintMarker = /"whole number (\d+)"/g;

/** Writes each `bigint` as a JSON number. `JSON.stringify` rejects them, so they pass through as marked strings. */
function stringifyWithBigints(document: ExplorationDocument): string {
  const withMarkers: unknown = JSON.parse(
    JSON.stringify(document, (_, value) => (typeof value === 'bigint' ? `whole number ${value}` : value)),
  );
  return toEscapedJson(withMarkers, 2).replaceAll(bigintMarker, '$1');
}
