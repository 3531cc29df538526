// Guards against false positives. A difference counts only after it occurs twice. To decide the verdict, it must also
// occur while no other schedule is active.

import type { Finding } from '../model/result.js';
import { type Schedule, scheduleTrigger } from '../model/schedule.js';
import { findingSignature } from '../run/recovery.js';
import type { Priority } from '../run/run-queue.js';
import type { ScheduleRun } from '../run/run-schedule.js';

/** Runs the schedule again on a fresh instance. */
type Rerun<Run> = (schedule: Schedule, priority: Priority, signal: AbortSignal) => Promise<Run>;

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
    const [isNew, isNewTrigger] = keys.map((key) => !this.#startedKeys.has(key) && !this.#confirmedByKey.has(key));
    if (!isNewTrigger || this.#earlyRuns.has(schedule)) return;
    for (const key of keys) this.#startedKeys.add(key);
    const controller = new AbortController();
    const run = this.rerun(schedule, isNew ? 'alone' : 'first', controller.signal);
    run.catch(() => {});
    this.#earlyRuns.set(schedule, { run, isAlone: Boolean(isNew), controller });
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
    const earlier = Promise.all(keys.map((key) => this.#confirmedByKey.get(key) ?? false));
    const confirmationRun = earlier.then(([isConfirmed, isTriggerConfirmed]) =>
      isConfirmed && isTriggerConfirmed ? null : this.#run(schedule, !isConfirmed),
    );
    const confirms = (at: number) => (secondRun: Run | null) =>
      secondRun === null ||
      (secondRun.end !== 'same' &&
        secondRun.hasFired &&
        this.#confirmationKeys(schedule, secondRun.end.finding)[at] === keys[at]);
    for (const [at, key] of keys.entries())
      this.#confirmedByKey.set(
        key,
        earlier.then((known) => known[at] || confirmationRun.then(confirms(at), () => false)),
      );
    return confirmationRun;
  }

  #run(schedule: Schedule, mustBeAlone: boolean): Promise<Run> {
    const early = this.#earlyRuns.get(schedule);
    if (early && (early.isAlone || !mustBeAlone)) return early.run;
    this.cancel(schedule);
    return this.rerun(schedule, mustBeAlone ? 'alone' : 'first', new AbortController().signal);
  }

  /**
   * Returns two keys that group findings. Among findings with the same first key, one must be reproduced while no other
   * schedule is active. Among those with the same second key, one must be reproduced in any run.
   */
  #confirmationKeys(schedule: Schedule, finding: Finding): [string, string] {
    const signature = findingSignature(finding);
    const isFailure = !['parked', 'reordered', 'interleaved'].includes(finding.diagnosis.name);
    return [isFailure && !this.hasKnownBugs ? 'failure' : signature, `${signature} ${scheduleTrigger(schedule)}`];
  }
}
