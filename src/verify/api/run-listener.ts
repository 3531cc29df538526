import { assertDefined } from '../../common/base/assert.ts';
import {
  type ComparisonSummary,
  emptyComparisonSummary,
  type PipelineOptions,
  type Progress,
  type ScheduleResult,
} from '../model/result.ts';
import type { Schedule } from '../model/schedule.ts';
import type { TextReport } from '../report/text-report.ts';
import type { ReportedVerification } from '../report/verdict.ts';
import { outOfTimeResult } from '../run/schedule-runner.ts';
import { withdrawIfBaselineVaries } from '../verdict/verdict.ts';

/** The options whose names have the form `onEvent`. */
type PipelineCallbacks = Pick<PipelineOptions, keyof PipelineOptions & `on${Capitalize<string>}`>;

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
  private readonly observer: VerificationObserver;
  private readonly interruptSignal: AbortSignal;
  private readonly isListOnly: boolean;
  private readonly replay: PipelineOptions['replay'];
  isOver = false;
  plan: readonly Schedule[] = [];
  #baselineSummary: ReportedVerification['baselineSummary'] = null;
  #schedules: readonly Schedule[] = [];
  #comparisonSummary: ComparisonSummary = emptyComparisonSummary;
  readonly #results = new Map<string, ScheduleResult>();

  constructor(
    observer: VerificationObserver,
    interruptSignal: AbortSignal,
    isListOnly: boolean,
    replay: PipelineOptions['replay'],
  ) {
    this.observer = observer;
    this.interruptSignal = interruptSignal;
    this.isListOnly = isListOnly;
    this.replay = replay;
  }

  readonly callbacks: PipelineCallbacks = {
    onProgress: (progress) => {
      if (this.isOver) return;
      if (this.interruptSignal.aborted) this.observer.onCleanup?.();
      else this.observer.onProgress?.(progress);
    },
    onBaseline: (baselineSummary, schedules, plan) => {
      this.#baselineSummary = baselineSummary;
      this.#schedules = schedules;
      this.plan = plan;
      this.#report((report) =>
        this.isListOnly ? report.list(baselineSummary, schedules) : report.baseline(baselineSummary, schedules),
      );
    },
    onFollowUps: (schedules) => {
      this.#schedules = [...this.#schedules, ...schedules];
      this.#report((report) => report.followUps(schedules));
    },
    onCompared: (summary) => {
      this.#comparisonSummary = summary;
    },
    onSuspected: (result) =>
      this.#report((report) => report.suspected(result, assertDefined(this.#baselineSummary, 'baseline'))),
    onResult: (result) => {
      if (!this.isOver) this.#results.set(result.schedule.id, result);
      this.#report((report) => report.result(result, assertDefined(this.#baselineSummary, 'baseline')));
    },
  };

  partialResult(stoppedBy: ReportedVerification['stoppedBy']): ReportedVerification {
    const resultIfUnfinished = (schedule: Schedule) =>
      stoppedBy === null ? outOfTimeResult(schedule, this.replay) : [];
    const results = this.#schedules.flatMap(
      (schedule) => this.#results.get(schedule.id) ?? resultIfUnfinished(schedule),
    );
    return {
      baselineSummary: this.#baselineSummary,
      schedules: this.#schedules,
      ...this.#comparisonSummary,
      results: results.map((result) => withdrawIfBaselineVaries(result, stoppedBy)),
      stoppedBy,
    };
  }

  #report(render: (report: TextReport) => string): void {
    if (!this.isOver) this.observer.onSection(render);
  }
}
