// Follows the clients that a program takes from its pools. A service may keep a client on purpose, so one that it still
// holds is leaked only if the service has gone on without it.

import type pg from 'pg';
import type { HostSession } from '../../common/model/external-handler.ts';
import type { LocalText } from '../../common/model/text.ts';
import { isUserLocation, locateCaller } from '../call-stack.ts';
import type { OperationSource } from '../instance/operation-source.ts';
import type { TimerQueue } from '../sandbox/timers.ts';

/** The session of a client; see `ProgramSession`. */
interface PooledSession {
  readonly socket: { readonly isOpen: boolean };
  readonly transaction: HostSession['transaction'];
  readonly isDedicated: boolean;
  readonly isEndingTransaction: boolean;
  readonly hasFailedBegin: boolean;
  readonly location: string | null;
  readonly repliedInTurn: number;
}

/** The code that asks a pool for a client. */
interface Borrower {
  readonly location: string | null;
  /** Tells the callers of a shared helper function apart. */
  readonly callers: string;
  readonly isByLibrary: boolean;
}

export interface Checkout extends Borrower {
  readonly pool: pg.Pool;
  readonly session: PooledSession;
  readonly takenInTurn: number;
  /** The latest turn in which the same code took another client, which it has released since. */
  overtakenInTurn: number;
  /** Whether its connection had ended when its line took one client more than it had ever held. */
  isReplaced: boolean;
}

export interface Leak {
  readonly checkout: Checkout;
  /** Whether it belongs to the start of the service, which then went on. No later work can repeat it. */
  readonly isLimited: boolean;
}

export function describeLimitedLeak(program: string, location: string | null): LocalText {
  const culprit = location ? `${program} (${location})` : program;
  return {
    en: `${culprit} can leak a client while the service starts: it is taken from the pool, and never released. The service goes on without it.`,
    ru: `${culprit} может потерять клиент при запуске сервиса: он взят из пула и не возвращён. Сервис продолжает работу без него.`,
  };
}

function describeOpenTransaction(program: string, location: string | null): LocalText {
  const culprit = location ? `${program} (${location})` : program;
  return {
    en: `${culprit} returns a client to its pool inside a transaction, so the next user of that client runs in it. Send BEGIN and COMMIT or ROLLBACK on one client from pool.connect(). If the ROLLBACK fails, call release(true).`,
    ru: `${culprit} возвращает клиент в пул посреди транзакции, и следующий его пользователь окажется внутри неё. Отправляйте BEGIN и COMMIT или ROLLBACK через один клиент из pool.connect(). Если ROLLBACK не удался, вызовите release(true).`,
  };
}

/** The checkouts of one start of a program. They follow from its inputs, so they need no fingerprint. */
export class Checkouts {
  readonly instance: OperationSource & { readonly timers: TimerQueue };
  readonly #held = new Set<Checkout>();
  /** The most clients that each line has held at once. */
  readonly #peaks = new Map<string | null, number>();
  /** The pools that were full when the program asked for a client, and have got none back since. */
  readonly #exhaustedPools = new Set<pg.Pool>();
  /** The latest turn in which each piece of code took a client. */
  readonly #lastTurns = new Map<string, number>();
  /** The turn of the first statement that did more than open a session. */
  #firstWorkTurn = Number.POSITIVE_INFINITY;

  constructor(instance: OperationSource & { readonly timers: TimerQueue }) {
    this.instance = instance;
  }

  /** Call it before the pool handles a request for a client. */
  noteRequest(pool: pg.Pool): void {
    if (pool.idleCount === 0 && pool.totalCount >= pool.options.max) this.#exhaustedPools.add(pool);
  }

  noteWork(): void {
    this.#firstWorkTurn = Math.min(this.#firstWorkTurn, this.instance.turns);
  }

  /** Call it before the program gets the client. `borrower` is null if the client is not checked for a leak. */
  track(pool: pg.Pool, client: pg.PoolClient, session: PooledSession, borrower: Borrower | null): void {
    const checkout = borrower && this.#add(pool, session, borrower);
    const wasInTransaction = session.transaction !== 'none';
    const { release } = client;
    // Older pools have no event for a release.
    client.release = (error) => {
      release(error);
      this.#exhaustedPools.delete(pool);
      if (checkout) this.#remove(checkout);
      if (!error && !wasInTransaction && session.transaction !== 'none') this.#warnIfStillOpen(session);
    };
  }

  /** Call it when the program has nothing left to do. For a consumer, its start ended in the turn `firstPollTurn`. */
  listLeaks(firstPollTurn: number | null): Leak[] {
    const held = [...this.#held];
    const isStuck = (pool: pg.Pool) =>
      this.#exhaustedPools.has(pool) && !held.some((other) => other.pool === pool && this.#awaitsTimer(other));
    return held.flatMap((checkout) => {
      const { session, pool, isReplaced } = checkout;
      if (session.isDedicated && session.socket.isOpen) return [];
      if (isStuck(pool)) return { checkout, isLimited: false };
      if (!(isReplaced || isOvertaken(checkout)) || this.#awaitsTimer(checkout)) return [];
      return { checkout, isLimited: this.#belongsToStart(checkout, firstPollTurn ?? this.#firstWorkTurn) };
    });
  }

  /** A library takes all its clients at one line, so only the client itself shows what it was for. */
  #belongsToStart(checkout: Checkout, workTurn: number): boolean {
    if (findLastUse(checkout) >= workTurn) return false;
    return checkout.isByLibrary || (this.#lastTurns.get(checkout.callers) ?? 0) < workTurn;
  }

  #add(pool: pg.Pool, session: PooledSession, borrower: Borrower): Checkout {
    const { location } = borrower;
    const others = [...this.#held].filter((other) => other.location === location);
    if (others.length >= (this.#peaks.get(location) ?? 0)) {
      this.#peaks.set(location, others.length + 1);
      for (const other of others) other.isReplaced ||= !other.session.socket.isOpen;
    }
    const takenInTurn = this.instance.turns;
    this.#lastTurns.set(borrower.callers, takenInTurn);
    const checkout = { ...borrower, pool, session, takenInTurn, overtakenInTurn: 0, isReplaced: false };
    this.#held.add(checkout);
    return checkout;
  }

  #remove(released: Checkout): void {
    this.#held.delete(released);
    for (const other of this.#held) {
      if (other.callers !== released.callers) continue;
      other.overtakenInTurn = Math.max(other.overtakenInTurn, released.takenInTurn);
    }
  }

  /** Code that sleeps while it holds a client may release it afterwards. */
  #awaitsTimer(checkout: Checkout): boolean {
    const turn = findLastUse(checkout);
    return this.instance.timers.pending.some(
      ({ origin, repeats, setInTurn }) => origin !== null && !repeats && setInTurn === turn,
    );
  }

  /** By the end of the turn, a ROLLBACK that nobody awaits has been issued, and a lost connection has closed. */
  #warnIfStillOpen(session: PooledSession): void {
    const { module } = this.instance;
    const caller = locateCaller();
    const location = isUserLocation(caller) ? caller : session.location;
    this.instance.defer(() => {
      const isOpen = session.socket.isOpen && session.transaction !== 'none' && !session.isEndingTransaction;
      if (isOpen) module.warn(describeOpenTransaction(module.name, location));
    });
  }
}

function findLastUse({ session, takenInTurn }: Checkout): number {
  return Math.max(takenInTurn, session.repliedInTurn);
}

/** A reply begins its turn, so any client of the same turn was taken after it. */
function isOvertaken({ overtakenInTurn, takenInTurn, session }: Checkout): boolean {
  return overtakenInTurn > takenInTurn && overtakenInTurn >= session.repliedInTurn;
}
