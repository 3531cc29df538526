import { copiesSharePort } from '../service/fixed-ports.js';
import type { Ground } from './bed/servers.js';
import { disagreement } from './clean-verdict.js';
import { Controls } from './play/controls.js';
import { type Suspicion, signatureOf } from './play/last-chance.js';
import { orderWithout } from './play/overlap-player.js';
import { type Play, playSchedule } from './play/play-schedule.js';
import type { Reference } from './reference.js';
import { CannotVerify, type Outcome, type Played } from './result.js';
import { overlaps, type Schedule } from './schedule.js';
import type { Priority, Turns } from './turns.js';

type TimedPlay = Play & { readonly milliseconds: number };

function playedOf(schedule: Schedule, play: TimedPlay, outcome: Outcome): Played {
  const { start, happenings, milliseconds, questions } = play;
  // A backlog may differ before its fault, which is then no part of the story.
  const faults = 'finding' in outcome && play.hasFired ? schedule.faults.slice(0, play.faults) : schedule.faults;
  return { schedule: { ...schedule, faults }, outcome, questions, start, happenings, milliseconds };
}

/** Their change has come in both clean runs, just as they feed it. */
const mustFire: readonly Schedule['kind'][] = [
  'kill',
  'lost-request',
  'lost-reply',
  'error',
  'hold',
  'outage',
  'two-copies',
];

/** With no more turns than these, long waits would hold up the first finding. */
const roomyTurns = 4;

/** So often a play may end early to ask for other orders. Which ones it needs depends on the requests that fail in it. */
const mostAsks = 4;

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
  readonly #controls: Controls;
  /** By signature: whether it has shown again with no other schedule at work, once the earlier ones are decided. */
  readonly #confirmed = new Map<string, Promise<boolean>>();

  constructor(
    readonly ground: Ground,
    readonly reference: Reference,
    readonly turns: Turns,
    readonly onPlayed: (played: Played) => void,
    /** Must abort the ground's signal. */
    readonly fail: (error: unknown) => void,
  ) {
    this.#controls = new Controls(ground, reference, turns);
  }

  /** Resolves when nothing runs any more, also after a failure. */
  async run(schedules: readonly Schedule[]): Promise<void> {
    // A held COMMIT holds back `pg_snapshot_xmin` in every database of the server, and so the relay of every schedule.
    const isApart = ({ faults }: Schedule) =>
      this.reference.plays[0].readsSnapshots &&
      faults.some(
        (fault) =>
          'site' in fault &&
          fault.site.change.kind === 'commit' &&
          ['hold', 'takeover', 'delay', 'join'].includes(fault.kind),
      );
    await this.#runTogether(schedules.filter((each) => !isApart(each)));
    for (const schedule of schedules.filter(isApart)) await this.#runTogether([schedule]);
  }

  /** Each difference must show again. Of those that look alike, only the first in the plan must do so alone. */
  async #runTogether(schedules: readonly Schedule[]): Promise<void> {
    // A record that blocks sits out the patience, so it begins first if others can run meanwhile.
    const isEarly = ({ kind }: Schedule) => kind === 'poison' && this.turns.limits.live > roomyTurns;
    const begin = (schedule: Schedule) => this.#playFirst(schedule).catch(this.fail);
    const early = new Map(schedules.filter(isEarly).map((schedule) => [schedule, begin(schedule)]));
    const plays = schedules.map((schedule) => ({ schedule, play: early.get(schedule) ?? begin(schedule) }));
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
    await this.#controls.end();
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
    else this.#report(schedule, play, this.#outcomeOf(schedule, play));
    return null;
  }

  /** Of a play that has ended right. */
  #outcomeOf({ kind, faults }: Schedule, { hasFired, faults: fired, fate }: Play): Outcome {
    if (!hasFired || fired < faults.length)
      return { kind: mustFire.includes(kind) || kind === 'twice' ? 'not-fired' : 'no-occasion' };
    if (!fate) return { kind: 'same' };
    return { kind: 'poison', fate, isMeant: fate.name === 'parks' || fate.name === this.ground.service.poison };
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
    else this.#report(schedule, again.faults < first.faults || !again.hasFired ? first : again, { kind: 'same' });
  }

  #report(schedule: Schedule, play: TimedPlay, outcome: Outcome): void {
    this.unconfirmed.delete(schedule.id);
    this.onPlayed(playedOf(schedule, play, outcome));
  }

  async #play(schedule: Schedule, priority: Priority, restartsLate = false): Promise<TimedPlay> {
    const { feed, faults } = schedule;
    const { judge } = this.reference;
    const control = overlaps(feed) && faults[0]?.kind === 'refusal' ? orderWithout(feed, faults[0].input) : null;
    // A play that has waited for a control run does not queue again.
    const next = priority === 'usual' ? 'first' : priority;
    if (control) await this.#controls.play(control, priority);
    let play = await this.#playOnce(schedule, control ? next : priority, restartsLate);
    for (let asks = 1; play.end !== 'same' && play.end.asksFor; asks++) {
      const { asksFor, state, finding } = play.end;
      const ends = await Promise.all(asksFor.map((order) => this.#controls.play(order)));
      const isSettled = finding.diagnosis.name !== 'stuck';
      if (isSettled && ends.some((end) => judge.compare(end, state).length === 0)) return { ...play, end: 'same' };
      if (asks === mostAsks) return { ...play, end: 'same', hasFired: false };
      play = await this.#playOnce(schedule, next, restartsLate);
    }
    const { end, hasFired } = play;
    if (end === 'same' || end.finding.diagnosis.name === 'reordered') return play;
    const isHarmless = end.finding.diagnosis.name === 'stuck' ? !hasFired : await this.#needsNoFault(end);
    return isHarmless ? { ...play, end: 'same' } : play;
  }

  #playOnce(schedule: Schedule, priority: Priority, restartsLate: boolean): Promise<TimedPlay> {
    const { ground, reference } = this;
    return this.turns.take(priority, async (turn) => {
      const begun = ground.clock.now();
      const waits: (() => number)[] = [];
      const waitingAt = (input: number) => ({
        silent: this.#silent,
        rests: (end: () => number) => {
          waits.push(end);
          this.waits.add(end);
          turn.rest();
          if (this.turns.limits.live > 1 && schedule.kind !== 'poison')
            this.#controls.after(input, true).catch(() => {});
        },
      });
      const endOf = this.#controls.endOf.bind(this.#controls);
      try {
        const played = await playSchedule(schedule, { ground, reference, turn, restartsLate, waitingAt, endOf });
        return { ...played, milliseconds: ground.clock.now() - begun };
      } finally {
        for (const end of waits) this.waits.delete(end);
      }
    });
  }

  /** Whether a run without faults that waits as long comes to this state. A failed request may count as never sent. */
  async #needsNoFault({ finding: { input }, state, hasWaited, mayBeUndone }: Suspicion): Promise<boolean> {
    const controls = [
      this.#controls.after(input, hasWaited),
      ...(mayBeUndone ? [this.#controls.after(input - 1, false)] : []),
    ];
    return (await Promise.all(controls)).flat().some((each) => this.reference.judge.compare(each, state).length === 0);
  }
}
