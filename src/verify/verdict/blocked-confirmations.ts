import type { Schedule } from '../model/schedule.js';
import type { ScheduleRun } from '../run/run-schedule.js';

export const isBlocked = ({ end, poisonHandling }: ScheduleRun): boolean =>
  end === 'same' && poisonHandling?.name === 'blocks';

/** On a busy machine, a slow consumer looks blocked. So Blocked counts only if it also occurs in a run that is alone. */
export class BlockedConfirmations<Run extends ScheduleRun> {
  readonly #runs = new Map<Schedule, { run: Promise<Run>; controller: AbortController }>();

  constructor(private readonly runAlone: (schedule: Schedule, signal: AbortSignal) => Promise<Run>) {}

  /** Returns the schedule's confirmation run. The first call starts it, perhaps while the first run is still waiting. */
  confirm(schedule: Schedule): Promise<Run> {
    const started = this.#runs.get(schedule);
    if (started) return started.run;
    const controller = new AbortController();
    const run = this.runAlone(schedule, controller.signal);
    run.catch(() => {});
    this.#runs.set(schedule, { run, controller });
    return run;
  }

  cancel(schedule: Schedule): void {
    this.#runs.get(schedule)?.controller.abort();
    this.#runs.delete(schedule);
  }
}
