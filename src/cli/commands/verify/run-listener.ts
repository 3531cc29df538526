import { present } from '../../../common/base/assert.js';
import type { VerificationResult } from '../../../output/report/verify/verdict.js';
import {
  type ComparisonSummary,
  emptyComparisonSummary,
  type ScheduleResult,
  type VerifyOptions,
} from '../../../verify/model/result.js';
import type { Schedule } from '../../../verify/model/schedule.js';
import { notRunResult } from '../../../verify/run/schedule-runner.js';
import type { VerifyOutputs } from './verify-outputs.js';
import type { VerifyProgress } from './verify-progress.js';

/** Prints verification events as they arrive, and collects the results in case the run ends early. */
export class RunListener {
  isOver = false;
  plan: readonly Schedule[] = [];
  #baselineSummary: VerificationResult['baselineSummary'] = null;
  #schedules: readonly Schedule[] = [];
  #compared: ComparisonSummary = emptyComparisonSummary;
  readonly #results = new Map<string, ScheduleResult>();

  constructor(
    private readonly outputs: VerifyOutputs,
    private readonly progress: VerifyProgress,
    private readonly interrupt: AbortSignal,
    private readonly onlyLists: boolean,
  ) {}

  readonly callbacks: Pick<VerifyOptions, keyof VerifyOptions & `on${Capitalize<string>}`> = {
    onProgress: (each) => {
      if (this.isOver) return;
      if (this.interrupt.aborted) this.progress.showCleanup();
      else this.progress.update(each);
    },
    onBaseline: (baselineSummary, schedules, plan) => {
      [this.#baselineSummary, this.#schedules, this.plan] = [baselineSummary, schedules, plan];
      this.#print((report) =>
        this.onlyLists ? report.list(baselineSummary, schedules) : report.baseline(baselineSummary, schedules),
      );
    },
    onFollowUps: (schedules) => {
      this.#schedules = [...this.#schedules, ...schedules];
      this.#print((report) => report.followUps(schedules));
    },
    onCompared: (each) => {
      this.#compared = each;
    },
    onSuspected: (each) => this.#print((report) => report.suspected(each, present(this.#baselineSummary, 'baseline'))),
    onResult: (each) => {
      if (!this.isOver) this.#results.set(each.schedule.id, each);
      this.#print((report) => report.result(each, present(this.#baselineSummary, 'baseline')));
    },
  };

  partialResult(stoppedBy: VerificationResult['stoppedBy']): VerificationResult {
    const rest = (schedule: Schedule) => (stoppedBy === null ? notRunResult(schedule, { kind: 'out-of-time' }) : []);
    const results = this.#schedules.flatMap((each) => this.#results.get(each.id) ?? rest(each));
    return {
      baselineSummary: this.#baselineSummary,
      schedules: this.#schedules,
      ...this.#compared,
      results,
      stoppedBy,
    };
  }

  #print(piece: Parameters<VerifyOutputs['print']>[0]): void {
    if (this.isOver) return;
    this.progress.clear();
    this.outputs.print(piece);
  }
}
