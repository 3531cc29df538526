// Tests the conditions together with the ordinary search. Only a search that needs them loads this file.

import { findInstanceSpec } from '../common/model/instance-name.ts';
import { listUncaughtErrors, ModuleFailed, setSetupChecks } from '../common/model/program-module.ts';
import type { Condition } from '../common/model/survives.ts';
import type { Language, LocalText } from '../common/model/text.ts';
import type { DatabaseServer } from '../servers/postgres/database.ts';
import { hasOnlyClientTimers } from '../simulator/scenario/clock-use.ts';
import type { BaseScenario } from '../simulator/scenario/generate/scenario-yaml.ts';
import { type ChoiceOptions, type ConditionChoice, chooseConditions } from './condition-choice.ts';
import { ConditionChecker, type ConditionResult, type DepthChooser } from './conditions/checklist.ts';
import type { SubtestDelegate, SubtestDepths } from './conditions/delegation.ts';
import { readWorkload } from './conditions/inputs.ts';
import { listPartitionPins } from './conditions/partition-split.ts';
import { inSearchOrder, planConditions, withinDepth } from './conditions/plan.ts';
import { listViolated } from './conditions/search-subtest.ts';
import { checkTies } from './counterexample/clock-ties.ts';
import { listUncaughtExamples } from './counterexample/failed-module.ts';
import { reviewSettings } from './counterexample/settings.ts';
import type { Exploration, ExploreOptions, Progress } from './exploration.ts';
import { type FinishedWork, WorkLog } from './free-run/work-log.ts';
import { exploreWordings } from './messages/explore-wordings.ts';
import { encodeReplayToken } from './replay.ts';
import type { CheckedCondition, CheckedExploration } from './report/checked.ts';
import { type Exclusion, exclusionTexts } from './report/checklist.ts';
import { createSubtestSearch, type SubtestSearchOptions } from './subtest-search.ts';
import { reviewUntestedLines } from './untested-lines.ts';

/** `number` counts from 1 to `count` within the condition. */
export interface SubtestProgress {
  readonly condition: Condition;
  readonly number: number;
  readonly count: number;
}

export interface ConditionOptions extends SubtestSearchOptions, ChoiceOptions, Pick<ExploreOptions, 'maxDepth'> {
  readonly delegate?: SubtestDelegate | undefined;
  /** Whether all searches go in order of depth. */
  readonly isOrdered: boolean;
  /** Whether `search` can stop at a depth. It still does if only the ordinary search is sampled. */
  readonly hasOrderedSubtests: boolean;
  /** Called without a subtest when the ordinary search goes on. */
  readonly onSubtest: (subtest: SubtestProgress | undefined) => void;
  /** Called with the results of depth 1, if the search may go deeper. */
  readonly onFirstDepth?: ((soFar: CheckedExploration) => void) | undefined;
  /** Called when the first condition fails, unless the ordinary search has. A deeper search may still excuse the failure. */
  readonly onFirstFailure?: ((soFar: CheckedExploration) => void) | undefined;
}

const noProgress: Progress = { executedSchedules: 0, states: 0, foundViolation: false };

/** The other conditions need to know what the code writes, or to control its clock. */
const externalConditions: readonly Condition[] = ['duplicates', 'races'];
const needsOwnCode: LocalText = { en: 'Not available with --program.', ru: 'Недоступно с --program.' };

const unlimited = Number.POSITIVE_INFINITY;
const firstDepths: SubtestDepths = { search: 1, control: 2 };
const unorderedDepths: SubtestDepths = { search: unlimited, control: unlimited };
const needsNoDepth: LocalText = {
  en: 'Your code has no timers and reads no clock, so this search went no deeper; --depth overrides that.',
  ru: 'Ваш код не ставит таймеров и не читает часы, поэтому перебор не пошёл глубже; глубину задаёт --depth.',
};

/**
 * Everything finishes depth 1 before anything goes deeper, and after a failure only the ordinary search does.
 * `searchOrdinary` runs or continues that search, up to a depth.
 */
export async function exploreWithConditions(
  searchOrdinary: (maxDepth: number, onStart?: ExploreOptions['onStart']) => Promise<Exploration>,
  server: DatabaseServer,
  options: ConditionOptions,
): Promise<CheckedExploration> {
  const { maxDepth = unlimited, isOrdered, delegate } = options;
  const chooseFirstDepths = () => (isOrdered ? firstDepths : unorderedDepths);
  let ordinary = await searchOrdinary(chooseFirstDepths().search, (base) =>
    delegate?.preview(() =>
      previewSubtests(
        base,
        chooseConditions(base.scenario, options).conditions,
        chooseFirstDepths(),
        delegate,
        findDepthLimit(options),
      ),
    ),
  );
  const checklist = new ChecklistRun(ordinary, server, options);
  let results = await checklist.check(ordinary, chooseFirstDepths);
  if (!isOrdered) return checklist.describe(ordinary, results);
  const mayGoDeeper = ordinary.deepen || results.some(({ depth }) => depth === 1);
  if (maxDepth > 1 && mayGoDeeper && options.onFirstDepth)
    options.onFirstDepth(await checklist.describe(ordinary, results));
  // A deeper control may show that a failure must be tolerated.
  const shallow = { search: 1, control: maxDepth + 1 };
  let skipsPauses = false;
  const chooseLastDepths: DepthChooser = (condition, hasFailure) => {
    if (condition !== 'pauses') return hasFailure ? shallow : { ...shallow, search: maxDepth };
    const { scenario, branch } = readWorkload(ordinary.base);
    skipsPauses = !hasFailure && maxDepth === unlimited && hasOnlyClientTimers(scenario, branch);
    return hasFailure || skipsPauses ? shallow : { ...shallow, search: maxDepth };
  };
  const hasFailure = () => results.some(({ failure }) => failure) || checklist.listOrdinaryErrors(ordinary).length > 0;
  if (maxDepth > 1 && ordinary.deepen) {
    if (!hasFailure() && listViolated(ordinary).length === 0) checklist.announce(chooseLastDepths);
    options.onSubtest(undefined);
    ordinary = await searchOrdinary(maxDepth);
  }
  results = await checklist.check(ordinary, () => shallow);
  if (hasFailure()) return checklist.describe(ordinary, results);
  skipsPauses = false;
  results = await checklist.check(ordinary, chooseLastDepths);
  const explain = (result: ConditionResult) =>
    skipsPauses && result.condition === 'pauses' && result.depth === 1
      ? { ...result, notes: [...result.notes, needsNoDepth] }
      : result;
  return checklist.describe(ordinary, results.map(explain));
}

function findDepthLimit({ hasOrderedSubtests, maxDepth = unlimited }: ConditionOptions): number {
  return hasOrderedSubtests ? maxDepth : 0;
}

/** Lets workers start on the conditions during the ordinary search. */
function previewSubtests(
  base: BaseScenario,
  conditions: readonly Condition[],
  depths: SubtestDepths,
  delegate: SubtestDelegate,
  depthLimit: number,
): void {
  const requests = [...inSearchOrder(withinDepth(planConditions(base, conditions), depthLimit))].flatMap(
    ([condition, plan]) => (plan.kind === 'subtests' ? plan.subtests.map(({ id }) => ({ condition, id, depths })) : []),
  );
  delegate.openPlan(base, conditions).expect(requests);
}

class ChecklistRun {
  readonly server: DatabaseServer;
  readonly options: ConditionOptions;
  readonly #choice: ConditionChoice;
  readonly #testable: readonly Condition[];
  readonly #checker: ConditionChecker;
  /** The errors that crashed a module before any condition was tested. */
  readonly #firstErrors: readonly string[];
  /** What the conditions have reached. */
  readonly #work: WorkLog;
  #current: Condition | undefined;
  #hasReportedFailure = false;

  constructor(ordinary: Exploration, server: DatabaseServer, options: ConditionOptions) {
    this.server = server;
    this.options = options;
    const { signal, programs, shouldStop, onSubtest, delegate } = options;
    const { processes } = ordinary.base.scenario;
    this.#choice = chooseConditions(ordinary.base.scenario, options);
    this.#testable = this.#choice.conditions.filter(
      (condition) => programs.size === 0 || externalConditions.includes(condition),
    );
    setSetupChecks(processes, 'off');
    this.#firstErrors = listUncaughtErrors(processes).map(({ id }) => id);
    this.#work = new WorkLog(ordinary.scenario);
    const onWork = (work: FinishedWork) =>
      this.#work.merge(work, (name) => findInstanceSpec(name, processes)?.name ?? name);
    const search = createSubtestSearch(ordinary, server, options);
    this.#checker = new ConditionChecker(ordinary.base, this.#testable, {
      server,
      signal,
      delegate,
      search: async (base, bound, continuation) => {
        const exploration = await search(base, bound, continuation);
        onWork(exploration.work);
        return exploration;
      },
      onWork,
      depthLimit: ordinary.bound.maxFaults > 0 ? findDepthLimit(options) : 0,
      acceptsFinishedDepth: this.#choice.source === 'default',
      shouldContinue: async () => !(await shouldStop(noProgress)),
      onSubtest: (condition, number, count) => {
        this.#current = condition;
        onSubtest({ condition, number, count });
      },
    });
  }

  listOrdinaryErrors({ crashPaths }: Exploration): string[] {
    return [...new Set([...this.#firstErrors, ...crashPaths.keys()])];
  }

  announce(chooseDepths: DepthChooser): void {
    this.#checker.announce(chooseDepths);
  }

  async check(ordinary: Exploration, chooseDepths: DepthChooser): Promise<ConditionResult[]> {
    try {
      return await this.#checker.check(ordinary, chooseDepths, (result) => this.#reportFailure(ordinary, result));
    } catch (error) {
      if (!this.#current || !(error instanceof ModuleFailed)) throw error;
      const others = this.#choice.conditions.filter((name) => name !== this.#current);
      const kept = others.filter((name) => this.#testable.includes(name) && !this.#checker.isUntestable(name));
      const dropped = others.filter((name) => !kept.includes(name));
      throw withCondition(error, {
        condition: this.#current,
        kept,
        dropped,
        source: this.#choice.source,
      });
    }
  }

  async #reportFailure(ordinary: Exploration, result: ConditionResult): Promise<void> {
    const { onFirstFailure } = this.options;
    if (!onFirstFailure || this.#hasReportedFailure || listViolated(ordinary).length > 0) return;
    this.#hasReportedFailure = true;
    onFirstFailure(await this.describe(ordinary, [result]));
  }

  async describe(ordinary: Exploration, results: readonly ConditionResult[]): Promise<CheckedExploration> {
    const { signal, maxDepth } = this.options;
    const { source } = this.#choice;
    const { survives = [] } = ordinary.base.scenario;
    const conditions: CheckedCondition[] = [];
    for (const result of results)
      conditions.push({ ...(await this.#addDetails(result, ordinary)), isListed: survives.includes(result.condition) });
    for (const condition of this.#choice.conditions.filter((name) => !this.#testable.includes(name)))
      conditions.push({
        condition,
        isListed: survives.includes(condition),
        status: 'untested',
        tested: [],
        notes: [needsOwnCode],
      });
    const ordinaryErrors = this.listOrdinaryErrors(ordinary);
    const { coverage, scenario, codeSites, work } = ordinary;
    this.#work.merge(work);
    const untestedLines = reviewUntestedLines(coverage.untestedLines, scenario, codeSites, this.#work);
    return {
      ...ordinary,
      coverage: { ...coverage, untestedLines },
      checklist: { conditions, source, wasStopped: signal.aborted, ordinaryErrors, maxDepth },
    };
  }

  async #addDetails({ depth, ...found }: ConditionResult, ordinary: Exploration): Promise<CheckedCondition> {
    const { server } = this;
    const { programs, isOrdered } = this.options;
    const { failure, ...result } = { ...found, ...(isOrdered && depth !== undefined && { depth }) };
    const knownErrors = new Set(this.listOrdinaryErrors(ordinary));
    if (!failure) return result;
    const { base, exploration } = failure;
    const counterexample =
      failure.counterexample &&
      (await reviewSettings(await checkTies(failure.counterexample, server), ordinary.base, server));
    const crashes = exploration
      ? (await listUncaughtExamples(exploration, server)).filter(({ error }) => exploration.crashPaths.has(error.id))
      : (counterexample?.run.uncaughtErrors ?? []).map((error) => ({ error, schedule: null }));
    const newCrashes = crashes.filter(({ error }) => !knownErrors.has(error.id));
    const uncaught = newCrashes.length + failure.violated.length > 0 ? newCrashes : crashes;
    const token = counterexample
      ? encodeReplayToken(base, counterexample, programs.size > 0)
      : (uncaught[0]?.schedule?.token ?? null);
    const cause = counterexample && (await import('./cause/find-cause.ts')).findCause(counterexample.run, ordinary);
    const { split } = base.origin?.derivation ?? {};
    const partitionPins = split ? listPartitionPins(readWorkload(ordinary.base), split) : [];
    const { condition } = result;
    return { ...result, failure: { ...failure, condition, counterexample, token, cause, partitionPins, uncaught } };
  }
}

/** Some failures of a module end the whole command, as they do in the ordinary search. */
function withCondition(error: ModuleFailed, exclusion: Exclusion): ModuleFailed {
  const describe = (language: Language) => {
    const wording = exploreWordings[language];
    const advice = exclusionTexts(exclusion, wording);
    return [error.text[language], wording.exploration.conditions.during(exclusion.condition), ...advice].join('\n');
  };
  const named = new ModuleFailed({ en: describe('en'), ru: describe('ru') }, error.kind, { cause: error.cause });
  named.schedule = error.schedule;
  return named;
}
