import { assertDefined } from '../../common/base/assert.ts';
import type { Condition } from '../../common/model/survives.ts';
import type { LocalText } from '../../common/model/text.ts';
import { withKeys } from '../../common/yaml/rewrite.ts';
import { explainLoss, worksForever } from '../../explore/cause/loss.ts';
import { explainRepeatedSend } from '../../explore/cause/module.ts';
import { hasFailed } from '../../explore/conditions/single-run.ts';
import type { SubtestFailure, SubtestOutcome } from '../../explore/conditions/subtest.ts';
import type { Counterexample } from '../../explore/counterexample/counterexample.ts';
import type { Exploration } from '../../explore/exploration.ts';
import { selectedBranch } from '../../explore/free-run/setup.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { InvalidSqlFound } from '../../simulator/engine/expectations/invalid-sql.ts';
import { type Run, runBranch } from '../../simulator/engine/run.ts';
import { ScenarioFailed, SetupStopped } from '../../simulator/engine/scenario-failed.ts';
import { withoutChallenge } from '../../simulator/scenario/generate/consumer-settings.ts';
import { loadScenario } from '../../simulator/scenario/load.ts';
import type { BranchSpec, Scenario } from '../../simulator/scenario/scenario.ts';
import { eventsOf } from '../../simulator/trace/steps.ts';
import { conditionTexts } from '../messages/challenge-conditions.ts';
import {
  explainStuckRun,
  findCodeError,
  findHiddenError,
  type HiddenError,
  listInvalidStatements,
  toCodeError,
} from './code-errors.ts';
import type { Loss } from './culprit/screening.ts';
import type { GradingRecord } from './grading-record.ts';
import type { GradingResult } from './grading-result.ts';
import { explainHiddenError, isAuthorsError } from './hidden-code.ts';
import { Searcher } from './searcher.ts';
import { type SearchLimits, withNeededTime } from './searches.ts';
import { findSkippedShare, isSubtestAdded } from './skipped-subtests.ts';
import type { PlannedSubtest } from './subtest-plan.ts';
import { challengeTexts, joinSentences } from './texts.ts';
import {
  explainSearch,
  explainStop,
  findBusiestLine,
  findErrorStop,
  findRunStop,
  listMoves,
  locateInSchema,
  type Place,
  type Stop,
  type Undecided,
  undecided,
} from './undecided.ts';

/** Why code that can run has not won. */
export type Setback = GradingResult & { readonly kind: 'lost' | 'undecided' };

/** One run, search or subtest. Returns null if the code survives. */
export type GradingPart = (grader: Grader) => Promise<Setback | null>;

export interface PartOutcome {
  readonly setback: Setback | null;
  /** Whether the later parts do not matter. */
  readonly isFinal: boolean;
}

export interface CheckedRun {
  readonly run: Run;
  readonly whyStuck: LocalText | null;
  readonly hiddenError: HiddenError | null;
}

interface LostSubtest {
  readonly condition: Condition;
  readonly situation: readonly LocalText[];
  readonly faults: number | undefined;
}

/** Performs one part of a grading search on one server. */
export class Grader {
  readonly record: GradingRecord;
  readonly server: DatabaseServer;
  readonly signal: AbortSignal;
  readonly #scenario: Scenario;
  readonly #searcher: Searcher;
  /** Of the latest run or search. It stands in for the line at which the grading search stopped, if that is unknown. */
  #busiestLine: Place | undefined;

  constructor(record: GradingRecord, server: DatabaseServer, signal: AbortSignal) {
    this.record = record;
    this.server = server;
    this.signal = signal;
    this.#scenario = record.edited.scenario;
    this.#searcher = new Searcher(record, server, signal);
  }

  /** @throws StudentCodeError */
  async perform(part: GradingPart): Promise<PartOutcome> {
    try {
      const setback = await part(this).catch((error: unknown) => this.#explainInvalidSql(error));
      return { setback, isFinal: setback?.kind === 'lost' || setback?.isInterrupted === true };
    } catch (error) {
      if (error instanceof ScenarioFailed) throw toCodeError(error, this.#scenario);
      const stop = findErrorStop(error, this.#scenario);
      if (!stop) throw error;
      const isInSchema = error instanceof SetupStopped && !this.signal.aborted;
      const place = isInSchema ? await locateInSchema(error, this.#scenario, this.server) : stop.place;
      return { setback: this.#toUndecided({ ...stop, place }), isFinal: true };
    }
  }

  /** Invalid SQL stops a search, and only the run that leads to it shows who is to blame. Rethrows any other error. */
  async #explainInvalidSql(error: unknown): Promise<Setback> {
    const source = error instanceof InvalidSqlFound ? error.source : null;
    const loaded = source === null ? null : loadScenario(source);
    if (source === null || loaded?.kind !== 'scenario') throw error;
    const checked = await this.run(loaded.scenario, assertDefined(loaded.scenario.branches[0], 'branch'));
    if (!checked.hiddenError) throw error;
    return this.toLoss(assertDefined(this.#scenario.branches[0], 'branch'), { source, branch: null }, checked);
  }

  /** Passes the run to `onPassed` if the branch can be searched. */
  async runWithoutFaults(branch: BranchSpec, onPassed: (run: Run) => void): Promise<Setback | null> {
    const { edited, challenge } = this.record;
    const { source, scenario } = edited;
    // `violates` describes the author's starting code, not the student's.
    const checked = await this.run(scenario, { ...branch, end: { ...branch.end, violates: null } });
    const { run } = checked;
    const stop = this.explainStoppedRun(run);
    if (stop) return stop;
    if (checked.hiddenError || hasFailed(run) || worksForever(run, scenario, challenge))
      return this.toLoss(branch, { source, branch: branch.name }, checked);
    const repeatedSend = explainRepeatedSend(run, scenario);
    if (repeatedSend) return undecided(repeatedSend);
    this.record.addFaultFreeRun(branch, run);
    onPassed(run);
    return null;
  }

  /** Returns null if the search is complete, and every schedule passes. */
  async search(
    branch: BranchSpec,
    faultFreeRun: Run,
    { maxFaults, runsLast, ...instanceLimits }: SearchLimits,
  ): Promise<Setback | null> {
    const { record } = this;
    const { source, scenario } = withNeededTime(record.edited, faultFreeRun);
    const base = { source, scenario, branch: branch.name, variant: null, ...instanceLimits };
    this.#noteBusiestLine(faultFreeRun);
    const onCounterexample = record.options.onLoss && ((soFar: Exploration) => this.#reportLoss(soFar));
    const search = await this.#searcher.search(base, { maxFaults, runsLast }, onCounterexample);
    record.addSearch(search);
    const failure = search.counterexample ?? search.stall;
    if (failure) return this.toLoss(branch, { source: failure.text, branch: null }, this.#check(failure));
    return this.#explainSearch(search);
  }

  /** Returns null if the code passes the subtest, or if the subtest cannot test the author's solution. */
  async performSubtest(subtest: PlannedSubtest): Promise<Setback | null> {
    const { record, signal } = this;
    const { name, condition } = subtest;
    const interruption = await this.checkInterruption();
    if (interruption) return interruption;
    if (subtest.isOptional) return this.#performOptionalSubtest(subtest);
    const { outcome, toleratedPart } = await this.#searcher.performSubtest(subtest, {
      onRun: (run) => this.#noteBusiestLine(run),
    });
    const hasPassed = outcome.kind === 'held' || outcome.kind === 'not-applicable';
    const skipped = hasPassed && !toleratedPart ? 'none' : await findSkippedShare(name, this.#searcher);
    const stop = this.#explainUnfinished(outcome);
    if (signal.aborted) return stop ?? this.#toUndecided(null);
    if (skipped === 'all') {
      if ('why' in outcome && !subtest.isExtra) record.gaps.set(subtest, outcome.why);
      return null;
    }
    if ('failure' in outcome) return this.#explainFailure(subtest, outcome.failure);
    if (toleratedPart && skipped === 'none') return this.#explainFailure(subtest, toleratedPart);
    if (outcome.kind === 'held') record.heldConditions.add(condition);
    return hasPassed ? null : (stop ?? undecided(conditionTexts.incomplete(condition)));
  }

  /** Reports progress. Returns null unless the grading search was stopped. */
  async checkInterruption(): Promise<Undecided | null> {
    return (await this.#searcher.shouldContinue()) ? null : this.#toUndecided(null);
  }

  /** Runs the author's solution only if the result depends on it. */
  async #performOptionalSubtest(subtest: PlannedSubtest): Promise<Setback | null> {
    const { signal } = this;
    const isIgnored = async () => !(await isSubtestAdded(subtest.name, this.#searcher)) && !signal.aborted;
    // A module's uncaught error ends the grading search, whichever subtest has caused it.
    if (this.#scenario.processes.some(({ module }) => module) && (await isIgnored())) return null;
    const result = await this.#searcher
      .performSubtest(subtest, { onRun: (run) => this.#noteBusiestLine(run) })
      .catch(async (error: unknown) => {
        if (signal.aborted || !(await isIgnored())) throw error;
      });
    if (!result) return null;
    const { outcome, toleratedPart } = result;
    const hasPassed = (outcome.kind === 'held' || outcome.kind === 'not-applicable') && !toleratedPart;
    if (!hasPassed && (await isIgnored())) return null;
    const stop = this.#explainUnfinished(outcome);
    if (signal.aborted) return stop ?? this.#toUndecided(null);
    const failure = 'failure' in outcome ? outcome.failure : toleratedPart;
    if (failure) return this.#explainFailure(subtest, failure);
    return hasPassed ? null : (stop ?? undecided(conditionTexts.incomplete(subtest.condition)));
  }

  #explainUnfinished(outcome: SubtestOutcome): Undecided | null {
    const { run, exploration } = outcome.kind === 'incomplete' ? outcome : {};
    return (run && this.explainStoppedRun(run)) ?? (exploration && this.#explainSearch(exploration)) ?? null;
  }

  async #explainFailure(
    { base, condition }: PlannedSubtest,
    { counterexample, exploration, situation }: SubtestFailure,
  ): Promise<Setback> {
    if (!counterexample)
      return (exploration && this.#explainSearch(exploration)) ?? undecided(conditionTexts.incomplete(condition));
    const replay = { source: counterexample.text, branch: null };
    // The restarts of a single run are part of its condition.
    const faults = exploration ? undefined : counterexample.faults;
    return this.toLoss(selectedBranch(base), replay, this.#check(counterexample), { condition, situation, faults });
  }

  #explainSearch(search: Exploration): Undecided | null {
    const { states } = this.#searcher;
    if (!this.signal.aborted) return explainSearch(search, states, this.#scenario);
    this.#busiestLine = findBusiestLine(listMoves(states), this.#scenario) ?? this.#busiestLine;
    return this.#toUndecided(null);
  }

  #reportLoss({ counterexample }: Exploration): void {
    const { run } = assertDefined(counterexample, 'counterexample');
    const scenario = this.#scenario;
    if (listInvalidStatements(run, scenario).length > 0 || findRunStop(run, scenario)) return;
    this.record.reportLoss();
  }

  #noteBusiestLine({ trace }: Run): void {
    this.#busiestLine = findBusiestLine(eventsOf(trace, 'operation'), this.#scenario) ?? this.#busiestLine;
  }

  /** Returns null if the run reached its end. */
  explainStoppedRun(run: Run): Undecided | null {
    this.#noteBusiestLine(run);
    const stop = findRunStop(run, this.#scenario);
    return stop && this.#toUndecided(stop);
  }

  /** The caller that stops a grading search may also stop PostgreSQL, so its reason comes first. */
  #toUndecided(stop: Stop | null): Undecided {
    const { whyStopped = challengeTexts.stopped } = this.record.options;
    if (stop && !this.signal.aborted) return explainStop(stop, this.#busiestLine);
    return { ...undecided(whyStopped, stop?.place ?? this.#busiestLine), isInterrupted: true };
  }

  /** @throws StudentCodeError */
  async toLoss(
    lostBranch: BranchSpec,
    replay: { readonly source: string; readonly branch: string | null },
    { run, whyStuck, hiddenError }: CheckedRun,
    subtest?: LostSubtest,
  ): Promise<Setback> {
    const scenario = this.#scenario;
    const stop = this.explainStoppedRun(run);
    if (stop) return stop;
    const { edited, challenge } = this.record;
    const explained = explainLoss(run, whyStuck, scenario, challenge);
    const feedback = hiddenError ? explainHiddenError(hiddenError, run, scenario, explained) : explained;
    // A title in both languages would make the author's other texts look untranslated.
    const title = scenario.title.en === scenario.title.ru ? scenario.title.en : scenario.title;
    const loss: Loss = {
      kind: 'lost',
      // An ordinary scenario with the challenge's title. `teaches` describes the starting code.
      source: withKeys(withoutChallenge(replay.source, scenario), { teaches: null, title }),
      branch: replay.branch,
      isOtherInput: lostBranch !== scenario.branches[0],
      ...feedback,
      ...(subtest && {
        condition: subtest.condition,
        faults: subtest.faults ?? feedback.faults,
        why: joinSentences(conditionTexts.failed(subtest.condition), ...subtest.situation, feedback.why),
      }),
    };
    if (hiddenError && (await isAuthorsError(loss, edited, this.server))) throw hiddenError.codeError;
    this.record.reportLoss();
    return loss;
  }

  /** @throws StudentCodeError */
  async run(scenario: Scenario, branch: BranchSpec): Promise<CheckedRun> {
    let serverMessages: ReadonlyMap<number, string> = new Map();
    const run = await runBranch(scenario, branch, this.server, {
      onStart: (world) => {
        serverMessages = world.recorder.serverMessages;
      },
    });
    return this.#check({ run, serverMessages });
  }

  /** @throws StudentCodeError */
  #check({ run, serverMessages }: Pick<Counterexample, 'run' | 'serverMessages'>): CheckedRun {
    const codeError = findCodeError(run, serverMessages, this.#scenario);
    if (codeError) throw codeError;
    return {
      run,
      whyStuck: explainStuckRun(run, serverMessages, this.#scenario),
      hiddenError: findHiddenError(run, serverMessages, this.#scenario),
    };
  }
}
