import { durationText } from '../../common/text/duration.ts';
import { StatusLine } from '../../terminal/interactive/status-line.ts';
import { writeStderr } from '../../terminal/stderr.ts';
import type { Progress } from '../model/result.ts';
import { scheduleText } from '../report/phrases.ts';
import type { ReportView } from '../report/view.ts';

/** Waits longer than this are explained to the user. */
const longWaitMilliseconds = 15_000;
/** The recovery timeout that the explanation suggests. */
const suggestedTimeout = 10_000;
/** The last schedules are named once only this many are left. */
const maxNamedSchedules = 2;

/** Shows the progress of a verification in the status line. */
export class VerifyProgress {
  readonly view: ReportView;
  readonly #status = new StatusLine({ silenceMilliseconds: 0, logMilliseconds: 30_000 }).autoRefresh(() =>
    this.#line(),
  );
  readonly #startedAt = performance.now();
  #text: string | null = null;
  #isBaseline = false;
  #hasExplainedWait = false;

  /** `view` has the width of stderr. */
  constructor(view: ReportView) {
    this.view = view;
  }

  update(progress: Progress): void {
    const { view } = this;
    this.#text = progressText(progress, view);
    this.#isBaseline = progress.phase === 'clean-run';
    if (progress.phase !== 'schedules' || progress.longestWait < longWaitMilliseconds || this.#hasExplainedWait) return;
    const schedule = progress.longestWaiting;
    if (!schedule) return;
    this.#hasExplainedWait = true;
    this.clear();
    const { longWait, shortenWait } = view.words.progress;
    const { recoveryTimeout } = view.service;
    const advice = recoveryTimeout > suggestedTimeout ? ` ${shortenWait}` : '';
    const note = longWait(schedule.id, scheduleText(schedule, view), durationText(recoveryTimeout, view.lang)) + advice;
    writeStderr(`\n${view.prose(note, 0).join('\n')}\n`);
  }

  showCleanup(): void {
    this.#text = this.view.words.progress.cleaningUp;
    this.#isBaseline = false;
  }

  /** Call it before printing anything else. */
  clear(): void {
    // The report goes on only after the baseline, so its status must not come back.
    if (this.#isBaseline) this.#text = null;
    this.#status.clear();
  }

  end(): void {
    this.#status.end();
  }

  #line(): string | null {
    const seconds = Math.floor((performance.now() - this.#startedAt) / 1000);
    return this.#text === null ? null : `[${this.view.words.progress.elapsed(seconds)}] ${this.#text}`;
  }
}

function progressText(progress: Progress, view: ReportView): string {
  const words = view.words.progress;
  // The `clean-run` phase is the baseline.
  if (progress.phase === 'clean-run')
    return progress.input < progress.inputs
      ? words.baseline(progress.input + 1, progress.inputs)
      : words.lateSideEffects;
  if (progress.phase !== 'schedules') return words[progress.phase];
  const { done, total, differing, waiting, unfinished } = progress;
  const summary = [words.schedules(done, total)];
  if (unfinished.length > 0 && unfinished.length <= maxNamedSchedules) {
    const ids = unfinished.join(', ');
    return [...summary, waiting > 0 ? words.recovering(ids) : words.running(ids)].join('; ');
  }
  if (differing > 0) summary.push(words.toConfirm(differing));
  if (waiting > 0) summary.push(words.waiting(waiting));
  return summary.join('; ');
}
