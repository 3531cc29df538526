// Tests the conditions of `survives` after the ordinary search. Only a search that needs them loads this file.

import { limits } from '../common/base/limits.js';
import { findInstanceSpec } from '../common/model/instance-name.js';
import { listUncaughtErrors, ModuleFailed } from '../common/model/program-module.js';
import { type Condition, listConditions } from '../common/model/survives.js';
import type { Language, LocalText } from '../common/model/text.js';
import type { CheckedCondition, Checklist } from '../output/report/explore/checked.js';
import { exclusionTexts } from '../output/report/explore/checklist.js';
import { wordings } from '../output/wording/wordings.js';
import type { DatabaseServer } from '../servers/postgres/database.js';
import { type ConditionResult, checkConditions, fixOthersFirst } from '../simulator/explore/conditions/checklist.js';
import type { TrialBound } from '../simulator/explore/conditions/trial.js';
import { listUncaughtExamples } from '../simulator/explore/counterexample/failed-module.js';
import type { Exploration, Progress } from '../simulator/explore/explore.js';
import { encodeReplayToken } from '../simulator/explore/replay.js';
import type { StatelessOptions } from '../simulator/explore/stateless/explore-stateless.js';
import type { ExternalHandlers } from '../simulator/explore/stateless/program-setup.js';
import type { BaseScenario } from '../simulator/scenario/generate/scenario-yaml.js';

/** `number` counts from 1 to `count` within the condition. */
export interface TrialProgress {
  readonly condition: Condition;
  readonly number: number;
  readonly count: number;
}

export interface ConditionOptions
  extends Pick<StatelessOptions, 'programs' | 'shouldStop' | 'isOverdue' | 'endsAtLimit'> {
  readonly thorough?: boolean | undefined;
  readonly signal: AbortSignal;
  readonly search: (base: BaseScenario, server: DatabaseServer, options: StatelessOptions) => Promise<Exploration>;
  readonly onTrial: (trial: TrialProgress) => void;
}

const noProgress: Progress = { executedSchedules: 0, states: 0, foundViolation: false };

/** The other conditions need to know what the code writes, or to control its clock. */
const externalConditions: readonly Condition[] = ['duplicates', 'races'];
const needsOwnCode: LocalText = { en: 'Not available with --program.', ru: 'Недоступно с --program.' };

export async function buildConditionResults(
  ordinary: Exploration,
  server: DatabaseServer,
  options: ConditionOptions,
): Promise<Checklist> {
  const { thorough = false, signal, programs, shouldStop, onTrial } = options;
  const { survives = [], processes } = ordinary.base.scenario;
  const requested = listConditions(thorough ? ['all'] : survives);
  const testable = requested.filter((condition) => programs.size === 0 || externalConditions.includes(condition));
  const knownErrors = new Set(listUncaughtErrors(processes).map(({ id }) => id));
  const hadUncaughtError = knownErrors.size > 0;
  let current: Condition | undefined;
  const results = await checkConditions(ordinary, testable, {
    server,
    signal,
    search: (base, bound) => searchTrial(base, bound, ordinary, server, options),
    shouldContinue: async () => !(await shouldStop(noProgress)),
    onTrial: (condition, number, count) => {
      current = condition;
      onTrial({ condition, number, count });
    },
  }).catch((error: unknown) => {
    throw current && error instanceof ModuleFailed ? withCondition(error, current, requested, thorough) : error;
  });
  const addDetails = async ({ failure, ...result }: ConditionResult): Promise<CheckedCondition> => {
    if (!failure) return { ...result, isBlocked: result.notes.includes(fixOthersFirst) };
    const { base, counterexample, exploration } = failure;
    const crashes = exploration
      ? (await listUncaughtExamples(exploration, server)).filter(({ error }) => exploration.crashPaths.has(error.id))
      : (counterexample?.run.uncaughtErrors ?? []).map((error) => ({ error, schedule: null }));
    const newCrashes = crashes.filter(({ error }) => !knownErrors.has(error.id));
    const uncaught = newCrashes.length + failure.violated.length > 0 ? newCrashes : crashes;
    const token = counterexample
      ? encodeReplayToken(base, counterexample, programs.size > 0)
      : (uncaught[0]?.schedule?.token ?? null);
    const cause = counterexample && (await import('./explore-cause.js')).findCause(counterexample.run, ordinary);
    return { ...result, failure: { ...failure, condition: result.condition, token, cause, uncaught } };
  };
  const conditions: CheckedCondition[] = [];
  for (const result of results)
    conditions.push({ ...(await addDetails(result)), isListed: survives.includes(result.condition) });
  for (const condition of requested.filter((name) => !testable.includes(name)))
    conditions.push({
      condition,
      isListed: survives.includes(condition),
      status: 'untested',
      tested: [],
      notes: [needsOwnCode],
    });
  return { conditions, isThorough: thorough, wasStopped: signal.aborted, hadUncaughtError };
}

/** Some failures of a module end the whole command, as they do in the ordinary search. */
function withCondition(
  error: ModuleFailed,
  condition: Condition,
  requested: readonly Condition[],
  isThorough: boolean,
): ModuleFailed {
  const others = requested.filter((name) => name !== condition);
  const describe = (language: Language) => {
    const wording = wordings[language];
    const exclusion = exclusionTexts(condition, others, isThorough, wording);
    return [error.text[language], wording.exploration.conditions.during(condition), ...exclusion].join('\n');
  };
  const named = new ModuleFailed({ en: describe('en'), ru: describe('ru') }, error.kind, { cause: error.cause });
  named.schedule = error.schedule;
  return named;
}

/** Stays within the user's bound, and ends a few schedules after the first violation. */
function searchTrial(
  base: BaseScenario,
  trialBound: TrialBound,
  ordinary: Exploration,
  server: DatabaseServer,
  { search, signal, programs, shouldStop, isOverdue, endsAtLimit = false }: ConditionOptions,
): Promise<Exploration> {
  const { faults, crashes } = ordinary.bound;
  const maxFaults = Math.min(trialBound.maxFaults, ordinary.bound.maxFaults);
  let lastSchedule: number | undefined;
  return search(base, server, {
    bound: { faults, ...trialBound, maxFaults, crashes: Math.min(crashes, maxFaults) },
    programs: assignPrograms(base, ordinary.base, programs),
    signal,
    isOverdue,
    endsAtLimit,
    ignoresErrors: true,
    shouldStop: async (progress) => {
      const { foundViolation, executedSchedules } = progress;
      if (foundViolation) lastSchedule ??= executedSchedules + limits.grading.schedulesAfterViolation;
      return (await shouldStop(progress)) || (lastSchedule !== undefined && executedSchedules >= lastSchedule);
    },
  });
}

/** An added instance runs the same external handler as its original. */
function assignPrograms(derived: BaseScenario, original: BaseScenario, programs: ExternalHandlers): ExternalHandlers {
  return new Map(
    derived.scenario.processes.flatMap(({ name }) => {
      const program = programs.get(findInstanceSpec(name, original.scenario.processes)?.name ?? name);
      return program ? [[name, program] as const] : [];
    }),
  );
}
