import { present } from '../../../common/base/assert.js';
import type { Ending } from '../../../output/report/verify/verdict.js';
import { type Compared, nothingCompared, type Played, type VerifyOptions } from '../../../verify/result.js';
import type { Schedule } from '../../../verify/schedule.js';
import { unplayed } from '../../../verify/schedule-runner.js';
import type { VerifyOutputs } from './verify-outputs.js';
import type { VerifyProgress } from './verify-progress.js';

/** Prints verification events as they arrive, and collects the results in case the run ends early. */
export class RunListener {
  isOver = false;
  plan: readonly Schedule[] = [];
  #clean: Ending['clean'] = null;
  #schedules: readonly Schedule[] = [];
  #compared: Compared = nothingCompared;
  readonly #played = new Map<string, Played>();

  constructor(
    private readonly outputs: VerifyOutputs,
    private readonly progress: VerifyProgress,
    private readonly interrupt: AbortSignal,
    private readonly onlyLists: boolean,
  ) {}

  readonly callbacks: Pick<VerifyOptions, keyof VerifyOptions & `on${Capitalize<string>}`> = {
    onProgress: (each) => {
      if (this.isOver) return;
      if (this.interrupt.aborted) this.progress.cleansUp();
      else this.progress.update(each);
    },
    onCleanRun: (clean, schedules, plan) => {
      [this.#clean, this.#schedules, this.plan] = [clean, schedules, plan];
      this.#print((report) => (this.onlyLists ? report.list(clean, schedules) : report.cleanRun(clean, schedules)));
    },
    onFollowUps: (schedules) => {
      this.#schedules = [...this.#schedules, ...schedules];
      this.#print((report) => report.followUps(schedules));
    },
    onCompared: (each) => {
      this.#compared = each;
    },
    onSuspected: (each) => this.#print((report) => report.suspected(each, present(this.#clean, 'clean run'))),
    onPlayed: (each) => {
      if (!this.isOver) this.#played.set(each.schedule.id, each);
      this.#print((report) => report.played(each, present(this.#clean, 'clean run')));
    },
  };

  soFar(stoppedBy: Ending['stoppedBy']): Ending {
    const rest = (schedule: Schedule) => (stoppedBy === null ? unplayed(schedule, { kind: 'out-of-time' }) : []);
    const played = this.#schedules.flatMap((each) => this.#played.get(each.id) ?? rest(each));
    return { clean: this.#clean, schedules: this.#schedules, ...this.#compared, played, stoppedBy };
  }

  #print(piece: Parameters<VerifyOutputs['print']>[0]): void {
    if (this.isOver) return;
    this.progress.clear();
    this.outputs.print(piece);
  }
}
