import { limits } from '../../common/base/limits.ts';
import type { SubtestBound, SubtestContext, SubtestFailure, SubtestOutcome } from '../../explore/conditions/subtest.ts';
import { type Exploration, isFinished, type Progress } from '../../explore/exploration.ts';
import { explore } from '../../explore/explore.ts';
import type { State } from '../../explore/search/state-graph.ts';
import { resolveBound } from '../../explore/search-scenario.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.ts';
import type { GradingRecord } from './grading-record.ts';
import type { PlannedSubtest } from './subtest-plan.ts';

interface SubtestResult {
  readonly outcome: SubtestOutcome;
  /** A subtest may tolerate one failure, and still hold with other inputs. */
  readonly toleratedPart: SubtestFailure | undefined;
}

/** Runs the searches and subtests of a grading search on one server, within the limits of grading. */
export class Searcher {
  readonly record: GradingRecord;
  readonly server: DatabaseServer;
  readonly signal: AbortSignal;
  /** Of the latest search. */
  states: readonly State[] = [];

  constructor(record: GradingRecord, server: DatabaseServer, signal: AbortSignal) {
    this.record = record;
    this.server = server;
    this.signal = signal;
  }

  search(
    base: BaseScenario,
    { maxFaults, runsLast, maxDepth, faults = this.record.challenge.faults }: SubtestBound,
    onFirstCounterexample?: (soFar: Exploration) => void,
  ): Promise<Exploration> {
    return explore(base, this.server, {
      bound: { ...resolveBound({ faults, maxFaults }), runsLast },
      maxDepth,
      shouldStop: this.#createStopCheck(),
      signal: this.signal,
      onFirstCounterexample,
      onGraph: (states) => {
        this.states = states;
      },
      findsStall: true,
      ignoresErrors: true,
    });
  }

  async performSubtest(
    subtest: PlannedSubtest,
    { onRun, assumesClock = false }: Pick<SubtestContext, 'onRun' | 'assumesClock'>,
  ): Promise<SubtestResult> {
    const { record, server, signal } = this;
    const tolerated: SubtestFailure[] = [];
    const outcome = await record.plan.perform(subtest, {
      server,
      signal,
      assumesClock,
      search: (base, bound) => this.#searchOnce(base, bound),
      shouldContinue: () => this.shouldContinue(),
      onRun: (run) => {
        record.runCount++;
        onRun?.(run);
      },
      onTolerated: (failure) => tolerated.push(failure),
    });
    return { outcome, toleratedPart: tolerated[0] };
  }

  /** Reports progress. Returns false if this part of the grading search was stopped. */
  async shouldContinue(): Promise<boolean> {
    if (!this.signal.aborted) await this.record.reportProgress();
    return !this.signal.aborted;
  }

  /** Branches with a common input derive equal searches. */
  async #searchOnce(base: BaseScenario, bound: SubtestBound): Promise<Exploration> {
    const key = JSON.stringify([base.source, bound.maxFaults, bound.runsLast, bound.faults, bound.maxDepth]);
    const { derivedSearches } = this.record;
    const search = derivedSearches.get(key) ?? (await this.search(base, bound));
    if (isFinished(search) && !this.signal.aborted && !derivedSearches.has(key)) {
      derivedSearches.set(key, search);
      this.record.addSearch(search);
    }
    return search;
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
