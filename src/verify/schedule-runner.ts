import type { Ground } from './bed/servers.js';
import { playControl } from './play/control-run.js';
import { type Suspicion, signatureOf } from './play/last-chance.js';
import { type Play, playSchedule } from './play/play-schedule.js';
import type { Reference } from './reference.js';
import { CannotVerify, type Outcome, type Played, type Schedule } from './result.js';
import type { State } from './state.js';
import { timing } from './timing.js';
import type { Priority, Turns } from './turns.js';

type TimedPlay = Play & { readonly milliseconds: number };

function playedOf(schedule: Schedule, { start, happenings, milliseconds }: TimedPlay, outcome: Outcome): Played {
  return { schedule, outcome, start, happenings, milliseconds };
}

/** Plays schedules side by side, and lets a difference count only when it has passed every doubt. */
export class ScheduleRunner {
  /** When each long wait will end. */
  readonly waits = new Set<() => number>();
  /** By id: how a schedule that has differed once ends if the run ends before it is played again. */
  readonly unconfirmed = new Map<string, Played>();
  readonly #silent = new Set<string>();
  readonly #controls = new Map<string, Promise<State[]>>();
  /** By signature: the id of the first schedule in which it is confirmed, once the earlier ones are decided. */
  readonly #confirmed = new Map<string, Promise<string | null>>();

  constructor(
    readonly ground: Ground,
    readonly reference: Reference,
    readonly turns: Turns,
    readonly onPlayed: (played: Played) => void,
    /** Must abort the ground's signal. */
    readonly fail: (error: unknown) => void,
  ) {}

  /** Resolves when nothing runs any more, also after a failure. Of equal findings, the first in the plan is confirmed. */
  async run(schedules: readonly Schedule[]): Promise<void> {
    const plays = schedules.map((schedule) => ({ schedule, play: this.#playFirst(schedule).catch(this.fail) }));
    const confirmations: Promise<unknown>[] = [];
    for (const { schedule, play } of plays) {
      const first = await play;
      if (!first || typeof first.end !== 'object') continue;
      const { end } = first;
      const signature = signatureOf(end.finding);
      const earlier = this.#confirmed.get(signature) ?? Promise.resolve(null);
      const confirmed = earlier
        .then((like) => this.#confirm(schedule, first, end, like))
        .catch((error: unknown) => {
          this.fail(error);
          return null;
        });
      this.#confirmed.set(signature, confirmed);
      confirmations.push(confirmed);
    }
    await Promise.all(confirmations);
  }

  /** Call it after the signal is aborted. A control run may still be waiting for a schedule that has come right. */
  async end(): Promise<void> {
    await Promise.allSettled(this.#controls.values());
  }

  async #playFirst(schedule: Schedule): Promise<TimedPlay | null> {
    if (schedule.kind === 'two-copies' && this.ground.service.processes.some(({ port }) => port !== null)) {
      this.onPlayed({
        schedule,
        outcome: { kind: 'impossible', why: 'fixed-port' },
        start: null,
        happenings: [],
        milliseconds: 0,
      });
      return null;
    }
    // A service that fails beside others, perhaps for a port that we do not know of, gets a second try alone.
    const play = await this.#play(schedule, 'usual').catch((error: unknown) => {
      if (error instanceof CannotVerify && this.turns.limits.live > 1) return this.#play(schedule, 'alone');
      throw error;
    });
    if (play.end === 'same') this.#report(schedule, play, { kind: play.hasFired ? 'same' : 'not-fired' });
    else
      this.unconfirmed.set(
        schedule.id,
        playedOf(schedule, play, { kind: 'out-of-time', unconfirmed: play.end.finding }),
      );
    return play;
  }

  /** Returns the id of the schedule in which the finding is confirmed. */
  async #confirm(
    schedule: Schedule,
    first: TimedPlay,
    { finding }: Suspicion,
    like: string | null,
  ): Promise<string | null> {
    if (like !== null) {
      this.#report(schedule, first, { kind: 'like', like, finding });
      return like;
    }
    const again = await this.#play(schedule, 'alone');
    if (typeof again.end === 'object') this.#report(schedule, again, { kind: 'finding', finding: again.end.finding });
    else this.#report(schedule, first, { kind: 'not-confirmed', finding });
    // Another finding confirms nothing for the schedules that ended as this one first did.
    return typeof again.end === 'object' && signatureOf(again.end.finding) === signatureOf(finding)
      ? schedule.id
      : null;
  }

  #report(schedule: Schedule, play: TimedPlay, outcome: Outcome): void {
    this.unconfirmed.delete(schedule.id);
    this.onPlayed(playedOf(schedule, play, outcome));
  }

  async #play(schedule: Schedule, priority: Priority): Promise<TimedPlay> {
    const { ground, reference } = this;
    const play = await this.turns.take(priority, async (turn) => {
      const begun = performance.now();
      const waits: (() => number)[] = [];
      const waitingAt = (input: number) => ({
        silent: this.#silent,
        rests: (end: () => number) => {
          waits.push(end);
          this.waits.add(end);
          turn.rest();
          if (this.turns.limits.live > 1) this.#control(input, true).catch(() => {});
        },
      });
      try {
        const played = await playSchedule(schedule, { ground, reference, turn, waitingAt });
        return { ...played, milliseconds: performance.now() - begun };
      } finally {
        for (const end of waits) this.waits.delete(end);
      }
    });
    const { end, hasFired } = play;
    if (end === 'same') return play;
    const { diagnosis, differences, log } = end.finding;
    const isStuck = diagnosis.name === 'stuck';
    if (isStuck ? !hasFired : await this.#needsNoFault(end)) return { ...play, end: 'same' };
    if (!hasFired) throw new CannotVerify({ kind: 'clean-runs-differ', differences }, log);
    return play;
  }

  /** A request that has done nothing leaves the service where the input before it leads, in time. */
  async #needsNoFault({ finding: { input }, state, hasWaited, mayBeUndone }: Suspicion): Promise<boolean> {
    const controls = [this.#control(input, hasWaited), ...(mayBeUndone ? [this.#control(input - 1, false)] : [])];
    return (await Promise.all(controls)).flat().some((each) => this.reference.judge.compare(each, state).length === 0);
  }

  #control(input: number, isLong: boolean): Promise<State[]> {
    const { ground, reference } = this;
    const { patience } = ground.service;
    const milliseconds = isLong ? patience + Math.min(patience, timing.tail) : Math.min(patience, timing.tail);
    const key = `${input} ${isLong}`;
    const control =
      this.#controls.get(key) ??
      this.turns.take('first', (turn) => playControl(ground, reference, turn, input, milliseconds));
    this.#controls.set(key, control);
    return control;
  }
}
