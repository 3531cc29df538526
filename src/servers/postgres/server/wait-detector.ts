import { snapshotHoldersSql } from '../safe-snapshot.ts';
import type { ServerConnection } from './connection.ts';
import type { RunContext } from './run-context.ts';

/** The pause before each poll. Most statements finish before the first poll. */
const firstPauseMilliseconds = 5;
const maxPauseMilliseconds = 10;

/** Without lock notices, a deadlock check is assumed to be done this long after `deadlock_timeout`. */
const checkMarginMilliseconds = 100;

/** The longest wait for a lock notice, because a scenario may have turned the notices off. */
const noticeTimeoutMilliseconds = 1000;

/** A wait for a safe snapshot that names no blocker may be about to end. After this many polls, it is not. */
const unexplainedWaitPolls = 100;

/** A statement that has been sent and whose reply has not been processed yet. */
export interface SentStatement {
  /** The reply has arrived, or the connection has failed. */
  hasEnded: boolean;
  /** If set, PostgreSQL sends no lock notice, and does not end a cycle that this statement closes. */
  readonly skipsDeadlockCheck: boolean;
  /** The value of {@link ServerConnection.deadlockChecks} before the statement's next wait. */
  deadlockChecksBefore: number;
  /** When the last detected wait began, by the server's clock; null if there was none. */
  since: string | null;
}

/** The part of a session that wait detection needs. */
export interface Waiter {
  readonly connection: ServerConnection;
  /** Null if no statement is in flight. */
  readonly sent: SentStatement | null;
  /** The sessions last seen blocking this one. */
  waitsFor: readonly Waiter[];
}

/** A session's wait, as seen by one poll. */
interface Wait {
  /** When the wait began, as the server prints it. */
  readonly since: string;
  readonly milliseconds: number;
  /** True for a lock wait. A wait for a safe snapshot has no deadlock check. */
  readonly isLockWait: boolean;
  readonly waitsFor: readonly Waiter[];
}

/**
 * Finds all waiting backends in one query: if every running statement waits at the same moment, none can unblock
 * another. A lock without `waitstart` has only just been requested and is skipped. A SERIALIZABLE READ ONLY DEFERRABLE
 * transaction waits for a safe snapshot rather than a lock, hence the UNION.
 */
const waitsQuery = `WITH waiting AS MATERIALIZED (
    SELECT pid, min(waitstart) AS since FROM pg_catalog.pg_locks
    WHERE NOT granted AND pid = ANY ($1::int[]) GROUP BY pid
  ), found AS (
    SELECT pid, since, pg_catalog.pg_blocking_pids(pid) AS by, true AS checks FROM waiting WHERE since IS NOT NULL
    UNION ALL
    SELECT pid, state_change, CASE WHEN $2 AND named = '{}' THEN ${snapshotHoldersSql('a.pid')} ELSE named END, false
    FROM pg_catalog.pg_stat_activity a, pg_catalog.pg_safe_snapshot_blocking_pids(pid) named
    WHERE pid = ANY ($1::int[]) AND wait_event = 'SafeSnapshot'
  )
  SELECT pid, since, extract(epoch FROM CURRENT_TIMESTAMP - since) * 1000, array_to_string(by, ' '), checks FROM found`;

/** Distinguishes a blocked statement from a slow one by polling the server's system views. */
export class WaitDetector {
  readonly run: Pick<RunContext, 'admin' | 'host' | 'aborter' | 'facts'>;
  #wake: () => void = () => {};

  constructor(run: Pick<RunContext, 'admin' | 'host' | 'aborter' | 'facts'>) {
    this.run = run;
  }

  /** Call this when a reply arrives, to cut the current pause short. */
  wake(): void {
    this.#wake();
  }

  /**
   * Resolves when every statement in flight has either finished, or is blocked by another of `sessions` and has passed
   * its deadlock check. A statement blocked from outside counts as running until it finishes or exceeds a limit.
   */
  async settle(sessions: readonly Waiter[]): Promise<void> {
    for (let round = 1; ; round++) {
      this.run.aborter.throwIfAborted();
      const running = sessions.filter(({ sent }) => sent !== null && !sent.hasEnded);
      if (running.length === 0) return;
      await this.#pause(round);
      const unfinished = running.filter(({ sent }) => !sent?.hasEnded);
      if (unfinished.length === 0) continue;
      const waits = await this.#poll(unfinished, sessions, round > unexplainedWaitPolls);
      if (unfinished.some((session) => session.sent?.hasEnded)) continue;
      if (unfinished.every((session) => this.#staysBlocked(session, waits))) {
        for (const [session, wait] of waits) recordWait(session, wait);
        return;
      }
    }
  }

  /**
   * Call this before `session` sends a statement. Without lock notices, sleeps until all waiters behind `session`
   * have run their deadlock checks. Otherwise one of them could become the victim of a cycle that `session` completes.
   */
  async awaitDeadlockChecks(session: Waiter, sessions: readonly Waiter[]): Promise<void> {
    if (this.run.facts.hasLockNotices) return;
    for (let round = 1; ; round++) {
      this.run.aborter.throwIfAborted();
      const waiting = sessions.filter(({ sent }) => sent !== null && !sent.hasEnded);
      if (waiting.length === 0) return;
      const waits = await this.#poll(waiting, sessions);
      const checkDoneMilliseconds = this.run.facts.deadlockMilliseconds + checkMarginMilliseconds;
      const hasPendingCheck = [...waits].some(
        ([waiter, { milliseconds }]) =>
          milliseconds < checkDoneMilliseconds && waitsTransitively(waiter, session, waits),
      );
      if (!hasPendingCheck) return;
      await this.#pause(round);
    }
  }

  #pause(round: number): Promise<void> {
    return new Promise((resolve) => {
      const cancel = this.run.host.setTimer(
        Math.min(firstPauseMilliseconds + round - 1, maxPauseMilliseconds),
        resolve,
      );
      this.#wake = () => {
        cancel();
        resolve();
      };
    });
  }

  async #poll(
    polledSessions: readonly Waiter[],
    allSessions: readonly Waiter[],
    guessesBlockers = false,
  ): Promise<Map<Waiter, Wait>> {
    const byPid = new Map(allSessions.map((session) => [session.connection.process.pid, session]));
    const pids = `{${polledSessions.map(({ connection }) => connection.process.pid).join(',')}}`;
    const { rows } = await this.run.aborter.guard(
      this.run.admin.runInternal(waitsQuery, [pids, String(guessesBlockers)]),
    );
    const waits = new Map<Waiter, Wait>();
    for (const [pid, since, milliseconds, blockerPids, hasDeadlockCheck] of rows) {
      const session = byPid.get(Number(pid));
      const holders = new Set((blockerPids ?? '').split(' ').map((holder) => byPid.get(Number(holder))));
      const waitsFor = allSessions.filter((other) => other !== session && holders.has(other));
      if (session && typeof since === 'string' && waitsFor.length > 0) {
        waits.set(session, {
          since,
          milliseconds: Number(milliseconds),
          isLockWait: hasDeadlockCheck === 't',
          waitsFor,
        });
      }
    }
    return waits;
  }

  /** Whether `session` will keep waiting until another session acts. */
  #staysBlocked(session: Waiter, waits: ReadonlyMap<Waiter, Wait>): boolean {
    const wait = waits.get(session);
    const { sent, connection } = session;
    if (!wait || !sent) return false;
    // In a cycle, one of the sessions is about to get 40P01.
    const areAllChecked = ![...waits.keys()].some((waiter) => waiter.sent?.skipsDeadlockCheck);
    if (areAllChecked && waitsTransitively(session, session, waits)) return false;
    const expectsNotice = this.run.facts.hasLockNotices && wait.isLockWait && !sent.skipsDeadlockCheck;
    const isAlreadyRecorded = sent.since === wait.since;
    if (!expectsNotice || isAlreadyRecorded) return true;
    const isChecked = connection.isStillWaiting && connection.deadlockChecks > sent.deadlockChecksBefore;
    return isChecked || wait.milliseconds > noticeTimeoutMilliseconds;
  }
}

function recordWait(session: Waiter, { since, waitsFor }: Wait): void {
  const { sent, connection } = session;
  session.waitsFor = waitsFor;
  if (!sent || sent.since === since) return;
  sent.since = since;
  sent.deadlockChecksBefore = connection.deadlockChecks;
}

/** Whether `from` waits for `to` through a chain of locks. PostgreSQL detects no other kind of deadlock. */
function waitsTransitively(from: Waiter, to: Waiter, waits: ReadonlyMap<Waiter, Wait>): boolean {
  const holdersOf = (waiter: Waiter) => {
    const wait = waits.get(waiter);
    return wait?.isLockWait ? wait.waitsFor : [];
  };
  // The loop also visits the holders that it adds.
  const reachableHolders = new Set(holdersOf(from));
  for (const holder of reachableHolders) {
    if (holder === to) return true;
    for (const nextHolder of holdersOf(holder)) reachableHolders.add(nextHolder);
  }
  return false;
}
