import { hasBadInput, isRefusedSend, type Schedule } from '../model/schedule.ts';
import type { ScheduleRun } from '../run/run-schedule.ts';

export const isBlocked = ({ end, poisonHandling }: ScheduleRun): boolean =>
  end === 'same' && poisonHandling?.name === 'blocks';

const isSimilar = (one: Schedule, other: Schedule): boolean =>
  isRefusedSend(one.faults[0]) === isRefusedSend(other.faults[0]);

/** On a busy machine, a slow consumer looks blocked. So Blocked counts only if it also occurs in a run that is alone. */
export class BlockedConfirmations<Run extends ScheduleRun> {
  private readonly runAlone: (schedule: Schedule, signal: AbortSignal) => Promise<Run>;
  readonly #runs = new Map<Schedule, { run: Promise<Run>; controller: AbortController }>();
  /** For each confirmation run so far, whether it was blocked. */
  readonly #results: { schedule: Schedule; isConfirmed: Promise<boolean> }[] = [];

  constructor(runAlone: (schedule: Schedule, signal: AbortSignal) => Promise<Run>) {
    this.runAlone = runAlone;
  }

  /** Starts the confirmation while the first run is still waiting, unless another run may confirm it. */
  startEarly(schedule: Schedule): void {
    const mayBeShown = hasBadInput(schedule) && [...this.#runs.keys()].some((other) => isSimilar(other, schedule));
    if (!mayBeShown) void this.confirm(schedule);
  }

  /** Returns the schedule's confirmation run, which the first call starts. */
  confirm(schedule: Schedule): Promise<Run> {
    const started = this.#runs.get(schedule);
    if (started) return started.run;
    const controller = new AbortController();
    const run = this.runAlone(schedule, controller.signal);
    this.#results.push({ schedule, isConfirmed: run.then(isBlocked, () => false) });
    this.#runs.set(schedule, { run, controller });
    return run;
  }

  /** A bad input needs no run of its own if another schedule of its report entry is confirmed. Returns its id. */
  async findConfirmedSimilar(schedule: Schedule): Promise<string | null> {
    if (!hasBadInput(schedule)) return null;
    // The list may grow during a wait, and the loop then covers the new runs too.
    for (const other of this.#results)
      if (isSimilar(other.schedule, schedule) && (await other.isConfirmed)) return other.schedule.id;
    return null;
  }

  cancel(schedule: Schedule): void {
    this.#runs.get(schedule)?.controller.abort();
    this.#runs.delete(schedule);
  }
}
