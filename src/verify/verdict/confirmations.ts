// Guards against false positives. A difference counts only after it occurs twice. To decide the verdict, it must also
// occur while no other schedule is active.

import { type Schedule, scheduleTrigger } from '../model/schedule.ts';
import { findingSignature } from '../run/recovery.ts';
import type { Priority } from '../run/run-queue.ts';
import type { ScheduleRun } from '../run/run-schedule.ts';
import type { Service } from '../service-file/service.ts';
import type { Observation } from './run-outcome.ts';
import { outcomeName, scheduleSeverity } from './severity.ts';

/** Runs the schedule again on a fresh instance. */
type Rerun<Run> = (schedule: Schedule, priority: Priority, signal: AbortSignal) => Promise<Run>;

export interface KeyedObservation extends Observation {
  /** Equal for the observations that belong in one entry of the report, if their differences are alike. */
  readonly entryKey: string;
}

/** The schedule's own confirmation run, or the id of the schedule whose confirmation stands for it. */
export type Confirmation<Run> = { readonly run: Run } | { readonly confirmedBy: string };

/** The two groups that a finding belongs to. */
interface ConfirmationKeys {
  /** One finding with this key must be reproduced while no other schedule is active. */
  readonly alone: string;
  /** One finding with this key must be reproduced in any run. */
  readonly anyRun: string;
}

/**
 * Manages confirmation runs. Only the first schedule with a given difference, trigger and cause is rerun. A later
 * schedule with the same ones is itself a reproduction, but never represents the bug.
 */
export class Confirmations<Run extends ScheduleRun> {
  readonly service: Service;
  readonly rerun: Rerun<Run>;
  readonly observe: (schedule: Schedule, run: Run) => KeyedObservation | null;
  /** For each confirmation key, the id of the schedule that reproduced it. Resolves after earlier confirmations of that key. */
  readonly #confirmedByKey = new Map<string, Promise<string | null>>();
  /** The confirmation keys for which a run was started early. */
  readonly #startedKeys = new Set<string>();
  readonly #earlyRuns = new Map<Schedule, { run: Promise<Run>; isAlone: boolean; controller: AbortController }>();

  constructor(service: Service, rerun: Rerun<Run>, observe: Confirmations<Run>['observe']) {
    this.service = service;
    this.observe = observe;
    this.rerun = rerun;
  }

  /**
   * Starts the confirmation run while the first run is still waiting for recovery, unless an equivalent one has
   * started.
   */
  startEarly(schedule: Schedule, observation: KeyedObservation): void {
    const keys = this.#confirmationKeys(schedule, observation);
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

  /** Confirms a persistent difference, unless an equivalent finding is already confirmed. */
  async confirm(schedule: Schedule, observation: KeyedObservation): Promise<Confirmation<Run>> {
    const keys = this.#confirmationKeys(schedule, observation);
    const confirmation = this.#runUnlessConfirmed(schedule, keys);
    for (const group of ['alone', 'anyRun'] as const) {
      const earlierConfirmation = this.#confirmedByKey.get(keys[group]);
      const findConfirmedId = async () => {
        const earlierId = await earlierConfirmation;
        if (earlierId) return earlierId;
        const result = await confirmation.catch(() => null);
        const repeated = result && 'run' in result ? this.observe(schedule, result.run) : null;
        return repeated && this.#confirmationKeys(schedule, repeated)[group] === keys[group] ? schedule.id : null;
      };
      this.#confirmedByKey.set(keys[group], findConfirmedId());
    }
    return confirmation;
  }

  async #runUnlessConfirmed(schedule: Schedule, keys: ConfirmationKeys): Promise<Confirmation<Run>> {
    const [isConfirmedAlone, confirmedBy] = await Promise.all([
      this.#confirmedByKey.get(keys.alone),
      this.#confirmedByKey.get(keys.anyRun),
    ]);
    if (isConfirmedAlone && confirmedBy) return { confirmedBy };
    const mustBeAlone = !isConfirmedAlone;
    const earlyRun = this.#earlyRuns.get(schedule);
    if (earlyRun && (earlyRun.isAlone || !mustBeAlone)) return { run: await earlyRun.run };
    this.cancel(schedule);
    return { run: await this.rerun(schedule, mustBeAlone ? 'alone' : 'first', new AbortController().signal) };
  }

  #confirmationKeys(schedule: Schedule, { outcome, finding, entryKey }: KeyedObservation): ConfirmationKeys {
    const result = { outcome, questions: [] };
    const signature = `${outcomeName(result)} ${findingSignature(finding)}`;
    // If the service file lists known bugs, any failure may decide the verdict, so each kind is confirmed separately.
    const isAnyFailureEnough = scheduleSeverity(result) === 'failed' && this.service.known.length === 0;
    return {
      alone: isAnyFailureEnough ? 'failure' : signature,
      anyRun: `${signature} ${scheduleTrigger(schedule)} ${entryKey}`,
    };
  }
}
