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
  // A backlog may differ before its fault fires. That fault is then omitted from the report.
  const faults = 'finding' in outcome && play.hasFired ? schedule.faults.slice(0, play.faults) : schedule.faults;
  return { schedule: { ...schedule, faults }, outcome, questions, start, happenings, milliseconds };
}

/**
 * The schedule kinds whose fault must fire: they send the input as the baseline does, and target a side effect seen in
 * both baseline runs.
 */
const mustFire: readonly Schedule['kind'][] = [
  'kill',
  'lost-request',
  'lost-reply',
  'error',
  'hold',
  'outage',
  'two-copies',
];

/** At or below this concurrency, starting long waits early would delay the first finding. */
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

/** Returns a key that is equal for schedules that inject the same kind of fault at the same side effect. */
function targetOf(schedule: Schedule): string {
  const site = siteOf(schedule);
  return site ? `${triggerOf(schedule)} ${keyOf(site.change)}` : schedule.id;
}

/**
 * Whether the schedule may keep a transaction open for many seconds. A relay that locks its rows does so while a send
 * is held or keeps failing.
 */
function mayKeepTransactionOpen({ faults }: Schedule): boolean {
  return faults.some((fault) =>
    fault.kind === 'outage'
      ? fault.site.change.kind === 'produce' || fault.site.change.kind === 'call'
      : ['hold', 'takeover', 'delay', 'join', 'leave'].includes(fault.kind),
  );
}

/** Runs schedules in parallel, and reports a difference as a finding only after it is confirmed. */
export class ScheduleRunner {
  /** Provisional results by schedule id, reported if the verification ends before a difference is confirmed. */
  readonly unconfirmed = new Map<string, Played>();
  readonly #confirmations: Confirmations<TimedPlay>;
  /** The fault targets that already have a confirmed finding. */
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
   * Starts the schedules in order. Calls `getRecoveries` once all schedules that can lead to a recovery schedule have
   * finished. Resolves when every schedule has an outcome, or after a failure.
   */
  async run(schedules: readonly Schedule[], further: () => readonly Schedule[] = () => []): Promise<void> {
    const { reference, turns } = this.plays;
    // An open transaction holds back `pg_snapshot_xmin` in every database on the server, which would stall the relays
    // of all other schedules.
    const isApart = (each: Schedule) => reference.plays[0].readsSnapshots && mayKeepTransactionOpen(each);
    // A blocking poison record takes the full recovery timeout. Start those schedules early if others can run
    // meanwhile, and otherwise last.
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

  /** Performs the first run. Returns it if another run is needed, or null if the outcome was already reported. */
  async #playFirst(schedule: Schedule): Promise<TimedPlay | null> {
    if (schedule.kind === 'two-copies' && copiesSharePort(this.plays.reference.resources.service)) {
      this.listener.onPlayed(unplayed(schedule, { kind: 'impossible', why: 'fixed-port' }));
      return null;
    }
    const how = {
      onUnconfirmed: (each: TimedPlay) => this.#suspect(schedule, each),
      mayWait: () => this.#hit.has(targetOf(schedule)),
    };
    // If the service fails while other schedules run, perhaps because of an undeclared port, retry it alone.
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

  /** Returns the outcome of a run whose final state is correct. */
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

  /**
   * Returns an error if the state differed before the fault fired. Such a difference is never attributed to the fault.
   */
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

  /**
   * The service recovered after our restart, but perhaps only because a lease or a backoff expired. Runs the schedule
   * again with the restart delayed to find out.
   */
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
