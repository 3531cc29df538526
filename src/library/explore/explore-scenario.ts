import { platform } from '#platform';
import {
  arrayCheck,
  checkBoolean,
  checkOptions,
  choiceCheck,
  integerCheck,
  type OptionChecks,
  shapeCheck,
  stringCheck,
} from '../../common/api/arguments.ts';
import { enableYielding } from '../../common/base/event-loop.ts';
import { ModuleStopped } from '../../common/model/errors.ts';
import { SEARCH_FAULTS } from '../../common/model/fault.ts';
import { escapeMultiline } from '../../common/text/visible.ts';
import { explainStoppedSearch } from '../../explore/error-texts.ts';
import { exploreBounds } from '../../explore/explore-defaults.ts';
import { listFailures } from '../../explore/report/checked.ts';
import { type ExplorationWithToken, explorationDocument } from '../../explore/report/json.ts';
import { renderExploration } from '../../explore/report/text.ts';
import { withReplays } from '../../explore/report/uncaught.ts';
import { judgeExploration } from '../../explore/report/verdict.ts';
import { baseToExplore } from '../../explore/search-scenario.ts';
import { violatedInvariants } from '../../explore/violations.ts';
import { limitRanges, withoutScenarioTimeout } from '../../servers/postgres/limit-options.ts';
import { pathArgument, suggestCommand } from '../../simulator/api/suggest-command.ts';
import { toModuleFailure } from '../../simulator/engine/participants/uncaught-failure.ts';
import type { LoadedScenario } from '../../simulator/load/load.ts';
import { explainError } from '../../simulator/run/error-texts.ts';
import { scenarioChecks } from '../scenario/run-scenario.ts';
import { withServer } from '../scenario/scenario-server.ts';
import { inlineName } from '../scenario/scenario-source.ts';
import type { ScenarioSource } from '../scenario/scenario-types.ts';
import { listEntries, withPrograms } from '../with-programs.ts';
import type { ExplorationResult, ExploreOptions } from './exploration-types.ts';
import { searchSchedules } from './search-schedules.ts';
import { findWorkerObstacle } from './workers/worker-count.ts';

const checks: OptionChecks<ExploreOptions> = {
  variant: scenarioChecks.variant,
  quick: checkBoolean,
  thorough: checkBoolean,
  depth: integerCheck(...exploreBounds.depth),
  branch: stringCheck('the name of a branch'),
  faults: arrayCheck(`an array with any of ${SEARCH_FAULTS.join(', ')}`, choiceCheck(SEARCH_FAULTS)),
  maxFaults: integerCheck(0, exploreBounds.faults),
  crashes: integerCheck(0, exploreBounds.faults),
  processes: integerCheck(...exploreBounds.processes),
  budget: shapeCheck(
    { schedules: integerCheck(1, 999_999_999) },
    { milliseconds: integerCheck(...limitRanges.scenarioTimeout) },
  ),
  workers: integerCheck(...exploreBounds.workers),
  statementTimeout: scenarioChecks.statementTimeout,
  memoryLimit: scenarioChecks.memoryLimit,
  postgres: scenarioChecks.postgres,
  signal: scenarioChecks.signal,
  programs: scenarioChecks.programs,
  entries: scenarioChecks.entries,
};

const verdictNames = { 'as-expected': 'held', 'not-as-expected': 'violated', inconclusive: 'inconclusive' } as const;

export async function checkAndExplore(source: ScenarioSource, options: ExploreOptions): Promise<ExplorationResult> {
  checkOptions(options, checks);
  const { crashes = 0, maxFaults = crashes } = options;
  if (crashes > maxFaults)
    throw new RangeError(`crashes must be at most maxFaults (${maxFaults}), because a crash counts as a fault`);
  if (options.quick && options.thorough) throw new TypeError('quick cannot be used with thorough');
  if (options.depth !== undefined && options.postgres !== undefined)
    throw new TypeError('depth cannot be used with postgres, because that search has no order of depth');
  if ((options.workers ?? 1) > 1 && options.programs)
    throw new TypeError('workers cannot be used with programs, because a function cannot be sent to another process');
  // A search answers most queries from its cache, so it would block the caller's timers.
  enableYielding(platform.host);
  return withPrograms(source, options, true, async (loaded) => {
    const found = await search(loaded, options);
    const uncaught = withReplays(found.uncaught ?? [], (token) => toReplayCall(token, options));
    const result = toResult({ ...found, uncaught }, loaded.storedWarnings ?? '');
    const crashes = [...uncaught, ...listFailures(found.exploration).flatMap((failed) => failed.uncaught)];
    if (crashes.length === 0) return result;
    const failure = toModuleFailure(crashes.map(({ error }) => error));
    // A test runner's summary may show only the first line.
    const [headline, details] = failure.message.split('\n');
    throw new ModuleStopped(`${headline}\n${details}\n\n${result.text}`, failure);
  });
}

async function search(loaded: LoadedScenario, options: ExploreOptions): Promise<ExplorationWithToken> {
  const { name, target } = loaded.file;
  const base = baseToExplore(loaded, { ...options, processes: options.processes ?? 1 });
  const faults = options.faults && SEARCH_FAULTS.filter((kind) => options.faults?.includes(kind));
  const entries = listEntries(options);
  const obstacle = findWorkerObstacle({ hasOwnCode: entries.length > 0, postgres: options.postgres });
  const count = obstacle ? 1 : (options.workers ?? 1);
  const workerSettings = { count, file: loaded.file, modules: [], entries, limits: options };
  const result = await withServer(withoutScenarioTimeout(options), (server, signal) =>
    searchSchedules(base, server, { ...options, programs: new Map(), faults, signal, workerSettings }).catch(
      (error: unknown) => {
        throw explainError(
          explainStoppedSearch(error, name, 'en', (token) => toReplayCall(token, options)),
          name,
          'en',
        );
      },
    ),
  );
  const toReplay = ({ token }: { readonly token: string | null }) => {
    if (token === null) return null;
    if (options.programs || options.entries) return toReplayCall(token, options);
    return target === inlineName ? null : suggestCommand(`run ${pathArgument(target)} --replay ${token}`, options);
  };
  return {
    ...result,
    replay: toReplay(result),
    failureReplays: listFailures(result.exploration).map(toReplay),
    thoroughCommand: `exploreScenario(scenario, { ...options, ${options.quick ? 'quick: false, ' : ''}thorough: true })`,
  };
}

/** The command line cannot name the functions that a caller has passed. */
function toReplayCall(token: string, options: ExploreOptions): string {
  const given = (['programs', 'entries'] as const).filter((name) => options[name]);
  return `runScenario(scenario, { ${given.join(', ')}, replay: '${token}' })`;
}

/** Converts the counts to numbers, because neither `JSON.stringify` nor a Jest worker can serialize a `bigint`. */
function toResult(result: ExplorationWithToken, warnings: string): ExplorationResult {
  const {
    scenario,
    variant,
    bound,
    complete,
    depth,
    schedules,
    ends,
    unavoidable,
    skippedSteps,
    counterexample,
    conditions,
  } = explorationDocument(result);
  const { exploration } = result;
  // The exit code excuses a violation that no program could prevent. But `run` fails, so the invariant did not hold.
  const failedInRun = (exploration.written?.violations ?? []).flatMap(({ invariant, isDeclared, excuse }) =>
    isDeclared || excuse === 'excluded-fault' ? [] : invariant,
  );
  const violatedInConditions = listFailures(exploration).flatMap((failure) => failure.violated);
  const violated = [...new Set([...violatedInvariants(exploration), ...failedInRun, ...violatedInConditions])];
  return {
    verdict: verdictNames[judgeExploration(exploration, failedInRun)],
    violated,
    scenario,
    variant,
    bound,
    complete,
    ...(depth !== undefined && { depth }),
    schedules: Number(schedules),
    ends: ends.map((end) => ({ violated: end.violated, count: Number(end.count) })),
    unavoidable: { schedules: Number(unavoidable.schedules), violated: unavoidable.violated },
    skippedSteps,
    counterexample,
    ...(conditions && { conditions }),
    text: renderExploration([result], { columns: 80, color: 0, lang: 'en' }),
    notes: escapeMultiline(warnings),
  };
}
