import { copiesSharePort } from '../service/fixed-ports.js';
import type { Ground } from './bed/servers.js';
import { disagreement } from './clean-verdict.js';
import { playControl } from './play/control-run.js';
import { type Suspicion, signatureOf } from './play/last-chance.js';
import { type Play, playSchedule } from './play/play-schedule.js';
import type { Reference } from './reference.js';
import { CannotVerify, type Outcome, type Played, type Schedule } from './result.js';
import type { State } from './state.js';
import { timing } from './timing.js';
import type { Priority, Turns } from './turns.js';

type TimedPlay = Play & { readonly milliseconds: number };

function playedOf(schedule: Schedule, play: TimedPlay, outcome: Outcome): Played {
  const { start, happenings, milliseconds, questions } = play;
  return { schedule, outcome, questions, start, happenings, milliseconds };
}

export function unplayed(schedule: Schedule, outcome: Outcome): Played {
  return { schedule, outcome, questions: [], start: null, happenings: [], milliseconds: 0 };
}

/** Plays schedules side by side, and lets a difference count only when it has passed every doubt. */
export class ScheduleRunner {
  /** When each long wait will end. */
  readonly waits = new Set<() => number>();
  /** By id: how a schedule that has differed once ends if the run ends before it is played again. */
  readonly unconfirmed = new Map<string, Played>();
  readonly #silent = new Set<string>();
  readonly #controls = new Map<string, Promise<State[]>>();
  /** By signature: whether it has shown again with no other schedule at work, once the earlier ones are decided. */
  readonly #confirmed = new Map<string, Promise<boolean>>();

  constructor(
    readonly ground: Ground,
    readonly reference: Reference,
    readonly turns: Turns,
    readonly onPlayed: (played: Played) => void,
    /** Must abort the ground's signal. */
    readonly fail: (error: unknown) => void,
  ) {}

  /** Resolves when nothing runs any more, also after a failure. */
  async run(schedules: readonly Schedule[]): Promise<void> {
    // A held COMMIT holds back `pg_snapshot_xmin` in every database of the server, and so the relay of every schedule.
    const isApart = ({ kind }: Schedule) =>
      this.reference.plays[0].readsSnapshots && (kind === 'hold' || kind === 'two-copies');
    await this.#runTogether(schedules.filter((each) => !isApart(each)));
    for (const schedule of schedules.filter(isApart)) await this.#runTogether([schedule]);
  }

  /** Each difference must show again. Of those that look alike, only the first in the plan must do so alone. */
  async #runTogether(schedules: readonly Schedule[]): Promise<void> {
    const plays = schedules.map((schedule) => ({ schedule, play: this.#playFirst(schedule).catch(this.fail) }));
    const confirmations: Promise<unknown>[] = [];
    for (const { schedule, play } of plays) {
      const first = await play;
      if (!first) continue;
      if (first.end === 'same') {
        confirmations.push(this.#playWithoutRestart(schedule, first).catch(this.fail));
        continue;
      }
      const { end } = first;
      const signature = signatureOf(end.finding);
      const earlier = this.#confirmed.get(signature) ?? Promise.resolve(false);
      const own = earlier.then((isKnown) => this.#confirm(schedule, first, end, isKnown ? 'first' : 'alone'));
      const confirmed = own.catch((error: unknown) => void this.fail(error));
      this.#confirmed.set(
        signature,
        earlier.then(async (isKnown) => isKnown || Boolean(await confirmed)),
      );
      confirmations.push(confirmed);
    }
    await Promise.all(confirmations);
  }

  /** Call it after the signal is aborted. A control run may still be waiting for a schedule that has come right. */
  async end(): Promise<void> {
    await Promise.allSettled(this.#controls.values());
  }

  /** Null if the outcome is final. */
  async #playFirst(schedule: Schedule): Promise<TimedPlay | null> {
    if (schedule.kind === 'two-copies' && copiesSharePort(this.ground.service)) {
      this.onPlayed(unplayed(schedule, { kind: 'impossible', why: 'fixed-port' }));
      return null;
    }
    // A service that fails beside others, perhaps for a port that we do not know of, gets a second try alone.
    const first = await this.#play(schedule, 'usual').catch((error: unknown) => {
      if (error instanceof CannotVerify && this.turns.limits.live > 1) return null;
      throw error;
    });
    const early = first && this.#earlyDisagreement(first);
    const play = first && !early ? first : await this.#play(schedule, 'alone');
    const again = this.#earlyDisagreement(play);
    if (again) throw again;
    if (play.end !== 'same') {
      this.unconfirmed.set(
        schedule.id,
        playedOf(schedule, play, { kind: 'out-of-time', unconfirmed: play.end.finding }),
      );
      return play;
    }
    if (first && first.end !== 'same' && early?.obstacle.kind === 'work-varies')
      this.#report(schedule, first, { kind: 'not-confirmed', finding: first.end.finding });
    else if (play.revived) return play;
    else this.#report(schedule, play, { kind: play.hasFired ? 'same' : 'not-fired' });
    return null;
  }

  /** A difference that has come before the fault is never put down to it. */
  #earlyDisagreement({ end, hasFired }: Play): CannotVerify | null {
    if (end === 'same' || hasFired) return null;
    const { judge, plays } = this.reference;
    const [before, after] = plays[0].checkpoints.slice(end.finding.input);
    return disagreement(
      judge,
      { before: before?.state, expected: after?.state ?? end.state, found: end.state },
      end.finding.log,
    );
  }

  /** Returns whether it has ended in the same way again. */
  async #confirm(schedule: Schedule, first: TimedPlay, { finding }: Suspicion, priority: Priority): Promise<boolean> {
    const again = await this.#play(schedule, priority);
    const found = again.end !== 'same' && again.hasFired ? again.end.finding : null;
    if (found) this.#report(schedule, again, { kind: 'finding', finding: found });
    else this.#report(schedule, first, { kind: 'not-confirmed', finding });
    return found !== null && signatureOf(found) === signatureOf(finding);
  }

  /** The service has come right after our restart. A lease or a back-off would have ended without it too. */
  async #playWithoutRestart(schedule: Schedule, first: TimedPlay): Promise<void> {
    const again = await this.#play(schedule, 'first', true);
    if (again.end !== 'same') this.#report(schedule, again, { kind: 'not-confirmed', finding: again.end.finding });
    else if (again.revived) this.#report(schedule, again, { kind: 'needs-restart', finding: again.revived });
    else this.#report(schedule, again.hasFired ? again : first, { kind: 'same' });
  }

  #report(schedule: Schedule, play: TimedPlay, outcome: Outcome): void {
    this.unconfirmed.delete(schedule.id);
    this.onPlayed(playedOf(schedule, play, outcome));
  }

  async #play(schedule: Schedule, priority: Priority, restartsLate = false): Promise<TimedPlay> {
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
        const played = await playSchedule(schedule, { ground, reference, turn, restartsLate, waitingAt });
        return { ...played, milliseconds: performance.now() - begun };
      } finally {
        for (const end of waits) this.waits.delete(end);
      }
    });
    const { end, hasFired } = play;
    if (end === 'same' || end.finding.diagnosis.name === 'reordered') return play;
    const isHarmless = end.finding.diagnosis.name === 'stuck' ? !hasFired : await this.#needsNoFault(end);
    return isHarmless ? { ...play, end: 'same' } : play;
  }

  /** Whether a run without faults that waits as long comes to this state. A failed request may count as never sent. */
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
