// Guards against false positives. A difference counts only after it occurs twice. To decide the verdict, it must also
// occur while no other schedule is active.

import type { Finding } from '../model/result.js';
import { type Schedule, scheduleTrigger } from '../model/schedule.js';
import { findingSignature } from '../run/recovery.js';
import type { Priority } from '../run/run-queue.js';
import type { ScheduleRun } from '../run/run-schedule.js';
import { findingSeverity } from './severity.js';

/** Runs the schedule again on a fresh instance. */
type Rerun<Run> = (schedule: Schedule, priority: Priority, signal: AbortSignal) => Promise<Run>;

/** The two groups that a finding belongs to. */
interface ConfirmationKeys {
  /** One finding with this key must be reproduced while no other schedule is active. */
  readonly alone: string;
  /** One finding with this key must be reproduced in any run. */
  readonly anyRun: string;
}

/**
 * Manages confirmation runs. Only the first schedule with a given difference and trigger is rerun. A later schedule
 * with the same pair is itself a reproduction.
 */
export class Confirmations<Run extends ScheduleRun> {
  /**
   * For each confirmation key, whether the finding was reproduced. Resolves after earlier confirmations of that key.
   */
  readonly #confirmedByKey = new Map<string, Promise<boolean>>();
  /** The confirmation keys for which a run was started early. */
  readonly #startedKeys = new Set<string>();
  readonly #earlyRuns = new Map<Schedule, { run: Promise<Run>; isAlone: boolean; controller: AbortController }>();

  /** If the service file lists known bugs, any failure may decide the verdict, so each kind is confirmed separately. */
  constructor(
    readonly hasKnownBugs: boolean,
    readonly rerun: Rerun<Run>,
  ) {}

  /**
   * Starts the confirmation run while the first run is still waiting for recovery, unless an equivalent one has
   * started.
   */
  startEarly(schedule: Schedule, finding: Finding): void {
    const keys = this.#confirmationKeys(schedule, finding);
    if (!this.#isNew(keys.anyRun) || this.#earlyRuns.has(schedule)) return;
    const isAlone = this.#isNew(keys.alone);
    this.#startedKeys.add(keys.alone).add(keys.anyRun);
    const controller = new AbortController();
    const run = this.rerun(schedule, isAlone ? 'alone' : 'first', controller.signal);
    run.catch(() => {});
    this.#earlyRuns.set(schedule, { run, isAlone, controller });
  }

  #isNew(key: string): boolean {
    return !this.#startedKeys.has(key) && !this.#confirmedByKey.has(key);
  }

  /** Cancels a confirmation run that is no longer needed. */
  cancel(schedule: Schedule): void {
    this.#earlyRuns.get(schedule)?.controller.abort();
    this.#earlyRuns.delete(schedule);
  }

  /**
   * Returns the confirmation run for a persistent difference, or null if an equivalent finding is already confirmed.
   */
  async confirm(schedule: Schedule, finding: Finding): Promise<Run | null> {
    const keys = this.#confirmationKeys(schedule, finding);
    const run = this.#runUnlessConfirmed(schedule, keys);
    for (const group of ['alone', 'anyRun'] as const) {
      const earlierConfirmation = this.#confirmedByKey.get(keys[group]);
      const isConfirmed = async () => {
        if (await earlierConfirmation) return true;
        const result = await run.catch(() => null);
        if (!result?.hasFired || result.end === 'same') return false;
        return this.#confirmationKeys(schedule, result.end.finding)[group] === keys[group];
      };
      this.#confirmedByKey.set(keys[group], isConfirmed());
    }
    return run;
  }

  async #runUnlessConfirmed(schedule: Schedule, keys: ConfirmationKeys): Promise<Run | null> {
    const [isConfirmedAlone, isConfirmed] = await Promise.all([
      this.#confirmedByKey.get(keys.alone),
      this.#confirmedByKey.get(keys.anyRun),
    ]);
    if (isConfirmedAlone && isConfirmed) return null;
    const mustBeAlone = !isConfirmedAlone;
    const earlyRun = this.#earlyRuns.get(schedule);
    if (earlyRun && (earlyRun.isAlone || !mustBeAlone)) return earlyRun.run;
    this.cancel(schedule);
    return this.rerun(schedule, mustBeAlone ? 'alone' : 'first', new AbortController().signal);
  }

  #confirmationKeys(schedule: Schedule, finding: Finding): ConfirmationKeys {
    const signature = findingSignature(finding);
    const isAnyFailureEnough = findingSeverity(finding) === 'failed' && !this.hasKnownBugs;
    return { alone: isAnyFailureEnough ? 'failure' : signature, anyRun: `${signature} ${scheduleTrigger(schedule)}` };
  }
}
