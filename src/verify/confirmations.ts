// A difference counts when it has shown twice. A verdict also needs it to show with no other schedule at work.

import { signatureOf } from './play/last-chance.js';
import type { Play } from './play/play-schedule.js';
import type { Finding } from './result.js';
import { type Schedule, triggerOf } from './schedule.js';
import type { Priority } from './turns.js';

/** Plays the schedule again, from a fresh start. */
type PlayAgain<Again> = (schedule: Schedule, priority: Priority, signal: AbortSignal) => Promise<Again>;

/** Only the first schedule with a difference and a trigger is played again. Later ones show it again themselves. */
export class Confirmations<Again extends Play> {
  /** By each of the two keys: whether it has shown again, once the earlier ones are decided. */
  readonly #decided = new Map<string, Promise<boolean>>();
  /** The same keys, for which a second play has begun early. */
  readonly #begun = new Set<string>();
  readonly #early = new Map<Schedule, { play: Promise<Again>; isAlone: boolean; end: AbortController }>();

  /** With known bugs, any failure may be the one that decides the verdict. */
  constructor(
    readonly hasKnownBugs: boolean,
    readonly playAgain: PlayAgain<Again>,
  ) {}

  /** Begins the second play beside the patience of the first, unless one like it has begun. */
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

  /** Ends a second play that is not needed. */
  cancel(schedule: Schedule): void {
    this.#early.get(schedule)?.end.abort();
    this.#early.delete(schedule);
  }

  /** The second play of a difference that has lasted; null if one like it is confirmed. */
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

  /** Of the findings with one first key, one must show alone. Of those with one second key, one must show again. */
  #keysOf(schedule: Schedule, finding: Finding): [string, string] {
    const signature = signatureOf(finding);
    const isFailure = !['parked', 'reordered', 'interleaved'].includes(finding.diagnosis.name);
    return [isFailure && !this.hasKnownBugs ? 'failure' : signature, `${signature} ${triggerOf(schedule)}`];
  }
}
