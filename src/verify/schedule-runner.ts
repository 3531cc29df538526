import { keyOf } from './change.js';
import { disagreement } from './clean-verdict.js';
import { Confirmations } from './confirmations.js';
import { mayRecover } from './plan/recoveries.js';
import type { Play } from './play/play-schedule.js';
import type { Plays, TimedPlay } from './play/plays.js';
import { CannotVerify, type Finding, type Outcome, type Played } from './result.js';
import { type Schedule, siteOf, triggerOf } from './schedule.js';
import { copiesSharePort } from './service-file/fixed-ports.js';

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

export function unplayed(schedule: Schedule, outcome: Outcome): Played {
  return { schedule, outcome, questions: [], start: null, happenings: [], milliseconds: 0 };
}

export interface RunnerListener {
  onPlayed(played: Played): void;
  onSuspected(played: Played): void;
  /** Must abort `resources.signal`. */
  fail(error: unknown): void;
}

/** Equal for schedules in which the same kind of fault meets the same change. */
function targetOf(schedule: Schedule): string {
  const site = siteOf(schedule);
  return site ? `${triggerOf(schedule)} ${keyOf(site.change)}` : schedule.id;
}

/** For many seconds. A relay that locks its rows keeps its transaction open while a send is held, or fails again and again. */
function mayKeepTransactionOpen({ faults }: Schedule): boolean {
  return faults.some((fault) =>
    fault.kind === 'outage'
      ? fault.site.change.kind === 'produce' || fault.site.change.kind === 'call'
      : ['hold', 'takeover', 'delay', 'join', 'leave'].includes(fault.kind),
  );
}

/** Plays schedules side by side, and lets a difference count only when it has passed every doubt. */
export class ScheduleRunner {
  /** By id: how a schedule that has differed once ends if the run ends before it is played again. */
  readonly unconfirmed = new Map<string, Played>();
  readonly #confirmations: Confirmations<TimedPlay>;
  /** The targets at which a finding is confirmed. */
  readonly #hit = new Set<string>();

  constructor(
    readonly plays: Plays,
    readonly listener: RunnerListener,
  ) {
    this.#confirmations = new Confirmations(
      plays.reference.resources.service.known.length > 0,
      (schedule, priority, signal) => plays.play(schedule, { priority, signal }),
    );
  }

  /**
   * Begins them in this order. `further` gives the recoveries, once all that may show one have ended. Resolves when
   * each has its outcome, or after a failure.
   */
  async run(schedules: readonly Schedule[], further: () => readonly Schedule[] = () => []): Promise<void> {
    const { reference, turns } = this.plays;
    // An open transaction holds back `pg_snapshot_xmin` in every database of the server, and so the relay of every schedule.
    const isApart = (each: Schedule) => reference.plays[0].readsSnapshots && mayKeepTransactionOpen(each);
    // A record that blocks sits out the patience, so it begins early if others can run meanwhile, and else last.
    const kinds = new Set(schedules.map(({ kind }) => kind)).size;
    const placeOf = (each: Schedule) =>
      each.kind !== 'poison'
        ? schedules.indexOf(each)
        : turns.limits.live > roomyTurns
          ? kinds - 1.5
          : schedules.length;
    const together = schedules.filter((each) => !isApart(each)).sort((one, other) => placeOf(one) - placeOf(other));
    const ends = new Map(together.map((schedule) => [schedule, this.#settle(schedule)]));
    const apart = schedules.filter(isApart);
    const before = together.filter((each) => apart.length > 0 || mayRecover(each));
    const recoveries = Promise.all(before.map((each) => ends.get(each)))
      .then(async () => {
        for (const each of apart) await this.#settle(each);
        const found = further();
        await Promise.all(found.filter((each) => !isApart(each)).map((each) => this.#settle(each)));
        for (const each of found.filter(isApart)) await this.#settle(each);
      })
      .catch(this.listener.fail);
    await Promise.all([...ends.values(), recoveries]);
  }

  async #settle(schedule: Schedule): Promise<void> {
    try {
      const first = await this.#playFirst(schedule);
      if (first && first.end !== 'same') await this.#confirm(schedule, first, first.end.finding);
      this.#confirmations.cancel(schedule);
      if (first?.end === 'same') await this.#playWithoutRestart(schedule, first);
    } catch (error) {
      this.listener.fail(error);
    }
  }

  #suspect(schedule: Schedule, play: TimedPlay): void {
    if (play.end === 'same' || !play.hasFired) return;
    const played = playedOf(schedule, play, { kind: 'out-of-time', unconfirmed: play.end.finding });
    const isNews = !this.unconfirmed.has(schedule.id);
    this.unconfirmed.set(schedule.id, played);
    if (isNews) this.listener.onSuspected(played);
    if (this.plays.turns.limits.live > 1) this.#confirmations.begin(schedule, play.end.finding);
  }

  /** Null if the outcome is final. */
  async #playFirst(schedule: Schedule): Promise<TimedPlay | null> {
    if (schedule.kind === 'two-copies' && copiesSharePort(this.plays.reference.resources.service)) {
      this.listener.onPlayed(unplayed(schedule, { kind: 'impossible', why: 'fixed-port' }));
      return null;
    }
    const how = {
      onUnconfirmed: (each: TimedPlay) => this.#suspect(schedule, each),
      mayWait: () => this.#hit.has(targetOf(schedule)),
    };
    // A service that fails beside others, perhaps for a port that we do not know of, gets a second try alone.
    const first = await this.plays.play(schedule, { ...how, priority: 'usual' }).catch((error: unknown) => {
      if (error instanceof CannotVerify && this.plays.turns.limits.live > 1) return null;
      throw error;
    });
    const early = first && this.#earlyDisagreement(first);
    const play = first && !early ? first : await this.plays.play(schedule, { ...how, priority: 'alone' });
    const again = this.#earlyDisagreement(play);
    if (again) throw again;
    if (play.end !== 'same') return play;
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
    return {
      kind: 'poison',
      fate,
      isMeant: fate.name === 'parks' || fate.name === this.plays.reference.resources.service.poison,
    };
  }

  /** A difference that has come before the fault is never put down to it. */
  #earlyDisagreement({ end, hasFired }: Play): CannotVerify | null {
    if (end === 'same' || hasFired) return null;
    const { judge, plays } = this.plays.reference;
    const [before, after] = plays[0].checkpoints.slice(end.finding.input);
    return disagreement(
      judge,
      { before: before?.state, expected: after?.state ?? end.state, found: end.state },
      end.finding.log,
    );
  }

  async #confirm(schedule: Schedule, first: TimedPlay, finding: Finding): Promise<void> {
    const again = (await this.#confirmations.secondPlay(schedule, finding)) ?? first;
    const found = again.end !== 'same' && again.hasFired ? again.end.finding : null;
    if (found) this.#hit.add(targetOf(schedule));
    if (found) this.#report(schedule, again, { kind: 'finding', finding: found });
    else this.#report(schedule, first, { kind: 'not-confirmed', finding });
  }

  /** The service has come right after our restart. A lease or a back-off would have ended without it too. */
  async #playWithoutRestart(schedule: Schedule, first: TimedPlay): Promise<void> {
    const again = await this.plays.play(schedule, { priority: 'first', restartsLate: true });
    if (again.end !== 'same') this.#report(schedule, again, { kind: 'not-confirmed', finding: again.end.finding });
    else if (again.revived) this.#report(schedule, again, { kind: 'needs-restart', finding: again.revived });
    else this.#report(schedule, again.faults < first.faults || !again.hasFired ? first : again, { kind: 'same' });
  }

  #report(schedule: Schedule, play: TimedPlay, outcome: Outcome): void {
    this.unconfirmed.delete(schedule.id);
    this.listener.onPlayed(playedOf(schedule, play, outcome));
  }
}
