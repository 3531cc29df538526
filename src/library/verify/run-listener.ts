import { present } from '../../common/base/assert.js';
import type { TextReport } from '../../output/report/verify/text-report.js';
import type { ReportedVerification } from '../../output/report/verify/verdict.js';
import {
  type ComparisonSummary,
  emptyComparisonSummary,
  type PipelineOptions,
  type Progress,
  type ScheduleResult,
} from '../../verify/model/result.js';
import type { Schedule } from '../../verify/model/schedule.js';
import { outOfTimeResult } from '../../verify/run/schedule-runner.js';

/** Receives the events of a running verification. */
export interface VerificationObserver {
  /** Called for each section of the text report. The report must mask secrets; see `withSecretsMasked`. */
  onSection(render: (report: TextReport) => string): void;
  onProgress?(progress: Progress): void;
  /** May be called more than once. */
  onCleanup?(): void;
  /** Wraps the start of PostgreSQL, which can take seconds. */
  whileStarting?<T>(starting: Promise<T>): Promise<T>;
}

/** Forwards verification events as they arrive, and collects the results in case the run ends early. */
export class RunListener {
  isOver = false;
  plan: readonly Schedule[] = [];
  #baselineSummary: ReportedVerification['baselineSummary'] = null;
  #schedules: readonly Schedule[] = [];
  #compared: ComparisonSummary = emptyComparisonSummary;
  readonly #results = new Map<string, ScheduleResult>();

  constructor(
    private readonly observer: VerificationObserver,
    private readonly interrupt: AbortSignal,
    private readonly onlyLists: boolean,
  ) {}

  readonly callbacks: Pick<PipelineOptions, keyof PipelineOptions & `on${Capitalize<string>}`> = {
    onProgress: (progress) => {
      if (this.isOver) return;
      if (this.interrupt.aborted) this.observer.onCleanup?.();
      else this.observer.onProgress?.(progress);
    },
    onBaseline: (baselineSummary, schedules, plan) => {
      this.#baselineSummary = baselineSummary;
      this.#schedules = schedules;
      this.plan = plan;
      this.#report((report) =>
        this.onlyLists ? report.list(baselineSummary, schedules) : report.baseline(baselineSummary, schedules),
      );
    },
    onFollowUps: (schedules) => {
      this.#schedules = [...this.#schedules, ...schedules];
      this.#report((report) => report.followUps(schedules));
    },
    onCompared: (summary) => {
      this.#compared = summary;
    },
    onSuspected: (result) =>
      this.#report((report) => report.suspected(result, present(this.#baselineSummary, 'baseline'))),
    onResult: (result) => {
      if (!this.isOver) this.#results.set(result.schedule.id, result);
      this.#report((report) => report.result(result, present(this.#baselineSummary, 'baseline')));
    },
  };

  partialResult(stoppedBy: ReportedVerification['stoppedBy']): ReportedVerification {
    const rest = (schedule: Schedule) => (stoppedBy === null ? outOfTimeResult(schedule) : []);
    const results = this.#schedules.flatMap((schedule) => this.#results.get(schedule.id) ?? rest(schedule));
    return {
      baselineSummary: this.#baselineSummary,
      schedules: this.#schedules,
      ...this.#compared,
      results,
      stoppedBy,
    };
  }

  #report(render: (report: TextReport) => string): void {
    if (!this.isOver) this.observer.onSection(render);
  }
}
