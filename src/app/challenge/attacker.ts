import { present } from '../../common/base/assert.js';
import { limits } from '../../common/base/limits.js';
import type { LocalText } from '../../common/model/text.js';
import { withKeys } from '../../common/yaml/rewrite.js';
import type { DatabaseServer } from '../../servers/postgres/database.js';
import { type Run, runBranch } from '../../simulator/engine/run.js';
import { ScenarioFailed, SetupStopped } from '../../simulator/engine/scenario-failed.js';
import { hasFailed, loadScript, type SingleRun } from '../../simulator/explore/conditions/single-run.js';
import type { Counterexample } from '../../simulator/explore/counterexample/counterexample.js';
import { type Exploration, explore, type Progress } from '../../simulator/explore/explore.js';
import { planRecovery } from '../../simulator/explore/plan-recovery.js';
import type { State } from '../../simulator/explore/search/state-graph.js';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.js';
import type { BranchSpec, Scenario } from '../../simulator/scenario/scenario.js';
import { eventsOf } from '../../simulator/trace/steps.js';
import { resolveBound } from '../explore.js';
import type { AttackRecord } from './attack-record.js';
import type { AttackResult } from './attack-result.js';
import { explainStuckRun, findCodeError, toCodeError } from './code-errors.js';
import { explainLoss, worksForever } from './feedback/loss.js';
import { explainRepeatedSend } from './feedback/module.js';
import { type SearchLimits, withNeededTime } from './searches.js';
import { challengeTexts, joinSentences } from './texts.js';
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
} from './undecided.js';

/** Why code that can run has not won. */
export type Setback = AttackResult & { readonly kind: 'lost' | 'undecided' };

/** One search, or a few single runs. Returns null if the code survives. */
export type AttackPart = (attacker: Attacker) => Promise<Setback | null>;

export interface PartOutcome {
  readonly setback: Setback | null;
  /** Whether the later parts do not matter. */
  readonly isFinal: boolean;
}

interface CheckedRun {
  readonly run: Run;
  readonly whyStuck: LocalText | null;
}

/** Performs one part of an attack on one server. */
export class Attacker {
  readonly #scenario: Scenario;
  /** Of the latest run or search. It stands in for the line at which the attack stopped, if that is unknown. */
  #busiestLine: Place | undefined;

  constructor(
    readonly record: AttackRecord,
    readonly server: DatabaseServer,
    readonly signal: AbortSignal,
  ) {
    this.#scenario = record.edited.scenario;
  }

  /** @throws StudentCodeError */
  async perform(part: AttackPart): Promise<PartOutcome> {
    try {
      const setback = await part(this);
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

  /** Passes the run to `onPassed` if the branch can be searched. */
  async runWithoutFaults(branch: BranchSpec, onPassed: (run: Run) => void): Promise<Setback | null> {
    const { edited, challenge } = this.record;
    const { source, scenario } = edited;
    // `violates` describes the author's starting code, not the student's.
    const checked = await this.#run(scenario, { ...branch, end: { ...branch.end, violates: null } });
    const { run } = checked;
    const stop = this.#explainStoppedRun(run);
    if (stop) return stop;
    if (hasFailed(run) || worksForever(run, scenario, challenge))
      return this.#toLoss(branch, { source, branch: branch.name }, checked);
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
    const { record, signal } = this;
    const { source, scenario } = withNeededTime(record.edited, faultFreeRun);
    const base = { source, scenario, branch: branch.name, variant: null, ...instanceLimits };
    this.#noteBusiestLine(faultFreeRun);
    let states: readonly State[] = [];
    const search = await explore(base, this.server, {
      bound: { ...resolveBound({ faults: record.challenge.faults, maxFaults }), runsLast },
      shouldStop: this.#createStopCheck(),
      signal,
      onFirstCounterexample: record.options.onFirstLoss && ((soFar) => this.#reportFirstLoss(soFar)),
      onGraph: (graph) => {
        states = graph;
      },
      findsStall: true,
      ignoresErrors: true,
    });
    record.addSearch(search);
    const failure = search.counterexample ?? search.stall;
    if (failure) return this.#toLoss(branch, { source: failure.text, branch: null }, this.#check(failure));
    if (!signal.aborted) return explainSearch(search, states, this.#scenario);
    this.#busiestLine = findBusiestLine(listMoves(states), this.#scenario) ?? this.#busiestLine;
    return this.#toUndecided(null);
  }

  /** Tries runs that are generated from the first branch, such as an outage, until one fails. */
  async tryRuns(generateRuns: (base: BaseScenario) => AsyncIterable<SingleRun>): Promise<Setback | null> {
    const { record } = this;
    const firstBranch = present(this.#scenario.branches[0], 'branch');
    const base = await planRecovery(
      { ...record.edited, branch: firstBranch.name, variant: null, processes: 1 },
      this.server,
    );
    for await (const { run, toSource, situation, faults } of generateRuns(base)) {
      record.runCount++;
      const stop = this.#explainStoppedRun(run);
      if (stop) return stop;
      if (!(await this.shouldContinue())) break;
      if (!hasFailed(run)) continue;
      const source = toSource();
      const { scenario, branch } = loadScript(source);
      return this.#toLoss(firstBranch, { source, branch: null }, await this.#run(scenario, branch), {
        situation,
        faults,
      });
    }
    return this.signal.aborted ? this.#toUndecided(null) : null;
  }

  /** Reports progress. Returns false if this part was stopped. */
  async shouldContinue(): Promise<boolean> {
    if (!this.signal.aborted) await this.record.reportProgress();
    return !this.signal.aborted;
  }

  #reportFirstLoss({ counterexample }: Exploration): void {
    const { run, serverMessages } = present(counterexample, 'counterexample');
    const scenario = this.#scenario;
    if (findCodeError(run, serverMessages, scenario) || findRunStop(run, scenario)) return;
    const whyStuck = explainStuckRun(run, serverMessages, scenario);
    this.record.reportLoss(explainLoss(run, whyStuck, scenario, this.record.challenge));
  }

  #noteBusiestLine({ trace }: Run): void {
    this.#busiestLine = findBusiestLine(eventsOf(trace, 'operation'), this.#scenario) ?? this.#busiestLine;
  }

  /** Returns null if the run reached its end. */
  #explainStoppedRun(run: Run): Undecided | null {
    this.#noteBusiestLine(run);
    const stop = findRunStop(run, this.#scenario);
    return stop && this.#toUndecided(stop);
  }

  /** The caller that stops an attack may also stop PostgreSQL, so its reason comes first. */
  #toUndecided(stop: Stop | null): Undecided {
    const { whyStopped = challengeTexts.stopped } = this.record.options;
    if (stop && !this.signal.aborted) return explainStop(stop, this.#busiestLine);
    return { ...undecided(whyStopped, stop?.place ?? this.#busiestLine), isInterrupted: true };
  }

  #toLoss(
    attacked: BranchSpec,
    replay: { readonly source: string; readonly branch: string | null },
    { run, whyStuck }: CheckedRun,
    condition?: Pick<SingleRun, 'situation' | 'faults'>,
  ): Setback {
    const scenario = this.#scenario;
    const stop = this.#explainStoppedRun(run);
    if (stop) return stop;
    const feedback = explainLoss(run, whyStuck, scenario, this.record.challenge);
    const loss = {
      kind: 'lost' as const,
      // An ordinary scenario with the challenge's title. `teaches` describes the starting code.
      source: withKeys(replay.source, { challenge: null, teaches: null, title: scenario.title }),
      branch: replay.branch,
      isOtherInput: attacked !== scenario.branches[0],
      ...feedback,
      ...(condition && { faults: condition.faults, why: joinSentences(...condition.situation, feedback.why) }),
    };
    this.record.reportLoss(loss);
    return loss;
  }

  /** @throws StudentCodeError */
  async #run(scenario: Scenario, branch: BranchSpec): Promise<CheckedRun> {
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
    return { run, whyStuck: explainStuckRun(run, serverMessages, this.#scenario) };
  }

  #createStopCheck(): (progress: Progress) => Promise<boolean> {
    const { schedules, schedulesAfterViolation } = limits.grading;
    let schedulesAtFirstViolation = Number.POSITIVE_INFINITY;
    let countedSchedules = 0;
    return async ({ executedSchedules: scheduleCount, foundViolation }) => {
      this.record.runCount += Math.max(0, scheduleCount - countedSchedules);
      countedSchedules = scheduleCount;
      if (foundViolation) schedulesAtFirstViolation = Math.min(schedulesAtFirstViolation, scheduleCount);
      const maxSchedules = Math.min(schedules, schedulesAtFirstViolation + schedulesAfterViolation);
      return !(await this.shouldContinue()) || scheduleCount >= maxSchedules;
    };
  }
}
