// Guards against false positives. A difference counts only after it occurs twice. To decide the verdict, it must also
// occur while no other schedule is active.

import { signatureOf } from './play/last-chance.js';
import type { Play } from './play/play-schedule.js';
import type { Finding } from './result.js';
import { type Schedule, triggerOf } from './schedule.js';
import type { Priority } from './turns.js';

/** Runs the schedule again on a fresh instance. */
type PlayAgain<Again> = (schedule: Schedule, priority: Priority, signal: AbortSignal) => Promise<Again>;

/**
 * Manages confirmation runs. Only the first schedule with a given difference and trigger is rerun. A later schedule
 * with the same pair is itself a reproduction.
 */
export class Confirmations<Again extends Play> {
  /**
   * For each confirmation key, whether the finding was reproduced. Resolves after earlier confirmations of that key.
   */
  readonly #decided = new Map<string, Promise<boolean>>();
  /** The confirmation keys for which a run was started early. */
  readonly #begun = new Set<string>();
  readonly #early = new Map<Schedule, { play: Promise<Again>; isAlone: boolean; end: AbortController }>();

  /** If the service file lists known bugs, any failure may decide the verdict, so each kind is confirmed separately. */
  constructor(
    readonly hasKnownBugs: boolean,
    readonly playAgain: PlayAgain<Again>,
  ) {}

  /**
   * Starts the confirmation run while the first run is still waiting for recovery, unless an equivalent one has
   * started.
   */
  begin(schedule: Schedule, finding: Finding): void {
    const keys = this.#keysOf(schedule, finding);
    const [isNew, isNewTrigger] = keys.map((key) => !this.#begun.has(key) && !this.#decided.has(key));
    if (!isNewTrigger || this.#early.has(schedule)) return;
    for (const key of keys) this.#begun.add(key);
    const end = new AbortController();
    const play = this.playAgain(schedule, isNew ? 'alone' : 'first', end.signal);
    play.catch(() => {});
    this.#early.set(schedule, { play, isAlone: Boolean(isNew), end });
  }

  /** Cancels a confirmation run that is no longer needed. */
  cancel(schedule: Schedule): void {
    this.#early.get(schedule)?.end.abort();
    this.#early.delete(schedule);
  }

  /**
   * Returns the confirmation run for a persistent difference, or null if an equivalent finding is already confirmed.
   */
  async secondPlay(schedule: Schedule, finding: Finding): Promise<Again | null> {
    const keys = this.#keysOf(schedule, finding);
    const earlier = Promise.all(keys.map((key) => this.#decided.get(key) ?? false));
    const own = earlier.then(([isKnown, isKnownTrigger]) =>
      isKnown && isKnownTrigger ? null : this.#play(schedule, !isKnown),
    );
    const confirms = (at: number) => (again: Again | null) =>
      again === null ||
      (again.end !== 'same' && again.hasFired && this.#keysOf(schedule, again.end.finding)[at] === keys[at]);
    for (const [at, key] of keys.entries())
      this.#decided.set(
        key,
        earlier.then((known) => known[at] || own.then(confirms(at), () => false)),
      );
    return own;
  }

  #play(schedule: Schedule, mustBeAlone: boolean): Promise<Again> {
    const early = this.#early.get(schedule);
    if (early && (early.isAlone || !mustBeAlone)) return early.play;
    this.cancel(schedule);
    return this.playAgain(schedule, mustBeAlone ? 'alone' : 'first', new AbortController().signal);
  }

  /**
   * Returns two keys that group findings. Among findings with the same first key, one must be reproduced while no other
   * schedule is active. Among those with the same second key, one must be reproduced in any run.
   */
  #keysOf(schedule: Schedule, finding: Finding): [string, string] {
    const signature = signatureOf(finding);
    const isFailure = !['parked', 'reordered', 'interleaved'].includes(finding.diagnosis.name);
    return [isFailure && !this.hasKnownBugs ? 'failure' : signature, `${signature} ${triggerOf(schedule)}`];
  }
}
