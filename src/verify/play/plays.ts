// Runs a schedule once, and checks any difference against the control runs.

import type { Reference } from '../reference.js';
import { overlaps, type Schedule } from '../schedule.js';
import type { Priority, Turn, Turns, Wish } from '../turns.js';
import { Controls } from './controls.js';
import type { UnconfirmedFinding } from './last-chance.js';
import { orderWithout } from './overlap-player.js';
import { type Play, playSchedule } from './play-schedule.js';
import type { RunningCopies } from './running-copies.js';

export type TimedPlay = Play & { readonly milliseconds: number };

/** The options for one run. Only a run with `usual` priority may reuse a running instance. */
export interface How extends Wish {
  readonly priority: Priority;
  readonly restartsLate?: boolean;
  /** Called as soon as the run shows a difference, before the recovery timeout and the control runs. */
  onUnconfirmed?(play: TimedPlay): void;
}

/**
 * How many times a run may end early to request control runs. The orders that it needs depend on which of its requests
 * fail.
 */
const mostAsks = 4;

export class Plays {
  /** The deadlines of the recovery waits in progress. */
  readonly waits = new Set<() => number>();
  readonly #silent = new Set<string>();
  readonly #asked = new Set<string>();
  readonly #controls: Controls;
  readonly #begun: Promise<unknown>[] = [];

  constructor(
    readonly reference: Reference,
    readonly turns: Turns,
    readonly copies: RunningCopies,
  ) {
    this.#controls = new Controls(reference, turns, copies);
  }

  /**
   * Waits for all runs and closes the pool. Abort the signal first, because a control run may still be in progress for
   * a schedule that has since passed.
   */
  async end(): Promise<void> {
    await Promise.all([this.#controls.end(), ...this.#begun]);
    await this.copies.close();
  }

  async play(schedule: Schedule, how: How): Promise<TimedPlay> {
    const { feed, faults } = schedule;
    const { judge } = this.reference;
    const control = overlaps(feed) && faults[0]?.kind === 'refusal' ? orderWithout(feed, faults[0].input) : null;
    // A run that already waited for a control run skips the queue.
    const next: How = { ...how, priority: how.priority === 'usual' ? 'first' : how.priority };
    if (control) await this.#controls.play(control, how.priority);
    let play = await this.#playOnce(schedule, control ? next : how);
    for (let asks = 1; play.end !== 'same' && play.end.asksFor; asks++) {
      const { asksFor, state, finding } = play.end;
      const ends = await Promise.all(asksFor.map((order) => this.#controls.play(order)));
      const isSettled = finding.diagnosis.name !== 'stuck';
      if (isSettled && ends.some((end) => judge.compare(end, state).length === 0)) return { ...play, end: 'same' };
      if (asks === mostAsks) return { ...play, end: 'same', hasFired: false };
      play = await this.#playOnce(schedule, next);
    }
    const { end, hasFired } = play;
    for (const { entry } of play.questions) this.#asked.add(entry);
    if (end === 'same') return play;
    how.onUnconfirmed?.(play);
    if (end.finding.diagnosis.name === 'reordered') return play;
    const isHarmless = end.finding.diagnosis.name === 'stuck' ? !hasFired : await this.#needsNoFault(end);
    return isHarmless ? { ...play, end: 'same' } : play;
  }

  #playOnce(schedule: Schedule, how: How): Promise<TimedPlay> {
    const { reference, copies, turns } = this;
    const { resources } = reference;
    const { priority, signal, restartsLate = false } = how;
    const own = signal ? { ...resources, signal: AbortSignal.any([resources.signal, signal]) } : resources;
    const use = async (turn: Turn) => {
      const begun = resources.clock.now();
      const timed = (play: Play) => ({ ...play, milliseconds: resources.clock.now() - begun });
      const waits: (() => number)[] = [];
      const waitingAt = (input: number) => ({
        silent: this.#silent,
        rests: (end: () => number) => {
          waits.push(end);
          this.waits.add(end);
          if (turns.limits.live > 1 && schedule.kind !== 'poison') this.#controls.after(input, true).catch(() => {});
          turn.rest();
        },
      });
      const context = {
        ...{ reference, copies, turn, restartsLate, waitingAt, asked: this.#asked },
        fresh: priority === 'usual' ? null : own,
        endOf: this.#controls.endOf.bind(this.#controls),
        onUnconfirmed: (play: Play) => how.onUnconfirmed?.(timed(play)),
      };
      try {
        return timed(await playSchedule(schedule, context));
      } finally {
        for (const end of waits) this.waits.delete(end);
      }
    };
    const play = turns.take(priority, use, how);
    this.#begun.push(play.then(() => {}).catch(() => {}));
    return play;
  }

  /**
   * Whether a fault-free run reaches this state after waiting equally long. A failed request may count as never sent.
   */
  async #needsNoFault({ finding: { input }, state, hasWaited, mayBeUndone }: UnconfirmedFinding): Promise<boolean> {
    const controls = [
      this.#controls.after(input, hasWaited),
      ...(mayBeUndone ? [this.#controls.after(input - 1, false)] : []),
    ];
    return (await Promise.all(controls)).flat().some((each) => this.reference.judge.compare(each, state).length === 0);
  }
}
