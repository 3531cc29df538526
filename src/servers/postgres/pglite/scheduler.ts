import { assert, assertDefined } from '../../../common/base/assert.ts';
import type { Instant } from '../../../common/base/time.ts';
import type { Row, RowChange } from '../../../common/model/sql.ts';
import type { WaitError } from '../backends/process.ts';
import { toCallResult, transactionStates } from '../call-result.ts';
import { type ResumedStatement, type SessionResult, UnsupportedError } from '../database.ts';
import type { ReplyLimits } from '../reply-reader.ts';
import { snapshotHoldersSql } from '../safe-snapshot.ts';
import type { ServerIds } from '../server-ids.ts';
import { hasErrorFields, type SessionCall, sendCall } from '../session-call.ts';
import { mentionsListen } from '../sql/traits.ts';
import { chooseVictim, expiresBeforeCheck } from '../wait-timeouts.ts';
import type { BackendPool } from './backend-pool.ts';
import type { Connection } from './connection.ts';
import type { DatabaseState } from './database-state.ts';
import type { EmbeddedSession } from './embedded-session.ts';
import { queries } from './exchange.ts';
import { Listeners, type NotificationDelivery } from './listeners.ts';

/** A {@link ResumedStatement} that names its session by id, so it can cross threads. */
export interface ResumedCall extends Omit<ResumedStatement, 'session'> {
  readonly session: number;
  readonly deliveries?: readonly NotificationDelivery[];
}

export interface WorkerCallResult extends Omit<SessionResult, 'resumed'>, Pick<ResumedCall, 'deliveries'> {
  readonly resumed: readonly ResumedCall[];
}

export interface SchedulerContext {
  readonly admin: Connection;
  readonly pool: BackendPool;
  readonly ids: ServerIds;
  readonly limits: ReplyLimits;
  now(): Instant;
  /** Records the rows that a session has committed, and converts them. */
  onCommit(database: DatabaseState, captured: readonly Row[]): RowChange[];
}

/** The SQLSTATE of `currval()` in a session that has not called `nextval()`. */
const undefinedCurrval = '55000';

/**
 * Decides which backend runs. A call runs until it finishes or waits. Then the backends that it woke up run, one at a
 * time and in the order in which they first waited, until all are idle or wait again.
 */
export class Scheduler {
  readonly context: SchedulerContext;
  /** In the order in which they were opened. */
  readonly sessions = new Map<number, EmbeddedSession>();
  readonly #listeners = new Listeners(this.sessions);
  allowsWaits = true;
  #lastBlockOrder = 0;

  constructor(context: SchedulerContext) {
    this.context = context;
  }

  /** Whether a statement outside `session` could have to wait. */
  hasLockHolders(session: EmbeddedSession | null = null): boolean {
    for (const other of this.sessions.values()) {
      if (other !== session && other.connection?.backend.holdsLocks) return true;
    }
    return false;
  }

  call(session: EmbeddedSession, call: SessionCall): WorkerCallResult {
    assert(session.blocked === null, `the statement of ${session.name} is blocked`);
    const connection = this.connect(session);
    const canWait = this.allowsWaits && call.kind !== 'begin' && call.kind !== 'rollback' && call.kind !== 'raise';
    session.mayListen ||= mentionsListen(call.text);
    const now = this.context.now();
    connection.backend.setClock(now);
    connection.backend.skipsDeadlockCheck = this.#hasExpiringWait();
    const text = session.prepare(call.text);
    connection.send(sendCall(queries, { ...call, text }, this.context.limits), canWait && this.hasLockHolders(session));
    if (!connection.backend.isWaiting) {
      const result = this.#finish(session, call, hasErrorFields(call));
      return { ...result, resumed: this.#resumeAll() };
    }
    session.blocked = { call, sentAt: now, since: now, order: ++this.#lastBlockOrder, hasWaitedAgain: false };
    this.#listeners.addSender(session);
    // The deadlock check may have reordered a lock queue, which can end this wait too.
    const finishedCalls = this.#resumeAll();
    const ownResult = finishedCalls.findLast((result) => result.session === session.id);
    const resumed = finishedCalls.filter((result) => result.session !== session.id);
    if (ownResult && !session.blocked) {
      const { session: _id, ...result } = ownResult;
      return { ...result, resumed };
    }
    return { ...this.#describeWait(connection), resumed };
  }

  /** Raises `error` where the session's statement waits. If an EXCEPTION clause catches it, the statement goes on. */
  cancel(session: EmbeddedSession, error: WaitError): ResumedCall[] {
    return [...this.#resume(session, error), ...this.#resumeAll()];
  }

  close(session: EmbeddedSession): ResumedCall[] {
    this.#disconnect(session);
    this.sessions.delete(session.id);
    return this.#resumeAll();
  }

  /** Ends every transaction and clears all session state. No blocked statement resumes. */
  disconnectAll(): void {
    // The newest waiter goes first, so that no lock is granted to a statement that is about to be canceled.
    for (const session of [...this.#waiters().reverse(), ...this.sessions.values()]) {
      this.#disconnect(session);
      session.parkedSettings = null;
    }
    this.#listeners.reset();
  }

  /** The names of the sessions whose backends have these pids, oldest first. */
  sessionNamesForPids(pids: readonly Row[]): string[] {
    const requestedPids = new Set(pids.map(([pid]) => Number(pid)));
    const sessions = [...this.sessions.values()].filter(({ connection }) =>
      requestedPids.has(connection?.backend.pid ?? 0),
    );
    return [...new Set(sessions.map(({ name }) => name))];
  }

  /** @throws UnsupportedError if every backend belongs to a session that needs it. */
  connect(session: EmbeddedSession): Connection {
    if (session.connection) return session.connection;
    const connection = this.#takeBackend(session.database.name);
    if (!connection) throw new UnsupportedError('too-many', [session.name]);
    session.attach(connection);
    return connection;
  }

  #takeBackend(database: string): Connection | null {
    const { pool } = this.context;
    const connection = pool.take() ?? this.#takeFromIdleSession();
    if (!connection || this.#listeners.allowsPid(connection.backend.pid, database)) return connection;
    const otherConnection = this.#takeBackend(database);
    pool.release(connection);
    return otherConnection;
  }

  #takeFromIdleSession(): Connection | null {
    for (const session of this.sessions.values()) {
      const settings = session.connection && session.readPortableState();
      if (!settings || session.readChannels()?.length) continue;
      this.#disconnect(session);
      session.parkedSettings = settings;
      return this.context.pool.take();
    }
    return null;
  }

  #disconnect(session: EmbeddedSession): void {
    if (session.connection) this.context.pool.release(session.connection, session.mayListen);
    session.connection = null;
    session.blocked = null;
  }

  #waiters(): EmbeddedSession[] {
    const waiters: EmbeddedSession[] = [];
    for (const session of this.sessions.values()) if (session.blocked) waiters.push(session);
    return waiters.sort((one, other) => (one.blocked?.order ?? 0) - (other.blocked?.order ?? 0));
  }

  #resumeAll(): ResumedCall[] {
    const finishedCalls: ResumedCall[] = [];
    const victims: EmbeddedSession[] = [];
    for (;;) {
      const wokenSession = this.#waiters().find(({ connection }) => connection?.backend.canResume);
      const next = wokenSession ? { session: wokenSession, error: null } : this.#findVictim(victims);
      if (!next) return finishedCalls;
      if (next.error) victims.push(next.session);
      finishedCalls.push(...this.#resume(next.session, next.error));
    }
  }

  #hasExpiringWait(): boolean {
    for (const { blocked, connection } of this.sessions.values()) {
      const wait = blocked && connection?.backend.wait;
      if (wait && expiresBeforeCheck(wait.timeouts, this.context.now(), blocked)) return true;
    }
    return false;
  }

  /** Looks for a cycle that PostgreSQL has not found, because a backend skipped its deadlock check. */
  #findVictim(earlierVictims: readonly EmbeddedSession[]) {
    const waiters = this.#waiters();
    if (waiters.length < 2 || !waiters.some(({ connection }) => connection?.backend.wait?.isUnchecked)) return null;
    const waits = waiters.map((session) => {
      const { pid, wait } = assertDefined(session.connection, 'connection').backend;
      const holders = this.#findLockHolders(pid);
      const waitsFor = waiters.filter(({ connection }) => holders.includes(String(connection?.backend.pid)));
      const { sentAt, since } = assertDefined(session.blocked, 'call');
      return { session, sentAt, since, timeouts: assertDefined(wait, 'wait').timeouts, waitsFor };
    });
    return chooseVictim(waits, this.context.now(), earlierVictims);
  }

  /** The result is empty if the statement waits again, unless that affects a lock timeout. */
  #resume(session: EmbeddedSession, error: WaitError | null): ResumedCall[] {
    const blocked = assertDefined(session.blocked, `waiting statement of ${session.name}`);
    const connection = assertDefined(session.connection, 'connection');
    const { backend } = connection;
    const hasLockTimeout = () => (backend.wait?.timeouts.lock ?? 0) > 0;
    const hadLockTimeout = hasLockTimeout();
    const now = this.context.now();
    // A signal also wakes a backend, which then continues the same wait.
    const isSameWait =
      !error && (hadLockTimeout || now > blocked.since) && this.#findLockHolders(backend.pid).length > 0;
    backend.skipsDeadlockCheck = this.#hasExpiringWait();
    backend.resume(error);
    if (backend.isWaiting) {
      blocked.hasWaitedAgain = true;
      if (isSameWait) return [];
      blocked.since = now;
      return hadLockTimeout || hasLockTimeout() ? [{ session: session.id, ...this.#describeWait(connection) }] : [];
    }
    session.blocked = null;
    return [{ session: session.id, ...this.#finish(session, blocked.call, error === null) }];
  }

  #describeWait(connection: Connection): Omit<ResumedCall, 'session'> {
    const lockTimeout = connection.backend.wait?.timeouts.lock ?? 0;
    const by = this.#findBlockers(connection);
    const transaction = transactionStates[connection.status];
    return { answer: { kind: 'blocked', by, ...(lockTimeout > 0 && { lockTimeout }) }, changes: [], transaction };
  }

  #findLockHolders(pid: number): Row {
    return this.context.admin.runInternal(`SELECT unnest(pg_blocking_pids(${pid}))`).rows.flat();
  }

  #findBlockers({ backend: { pid } }: Connection): string[] {
    const selectSessionNames = (pids: string) =>
      this.sessionNamesForPids(this.context.admin.runInternal(`SELECT unnest(${pids})`).rows);
    const blockers = selectSessionNames(`pg_blocking_pids(${pid}) || pg_safe_snapshot_blocking_pids(${pid})`);
    return blockers.length > 0 ? blockers : selectSessionNames(snapshotHoldersSql(String(pid)));
  }

  #finish(session: EmbeddedSession, call: SessionCall, withErrorFields: boolean): Omit<ResumedCall, 'session'> {
    const { ids, limits, onCommit } = this.context;
    const connection = assertDefined(session.connection, 'connection');
    const reply = connection.takeReply();
    const { failure, errorFields, results, status } = reply;
    const captured = connection.captured.takeCommitted();
    const changes = onCommit(session.database, captured);
    // On a real server, reading the captured rows takes a transaction id, which `pg_current_snapshot()` can show.
    if (captured.length > 0 && status === 'I' && this.hasLockHolders(session)) connection.backend.useTransactionId();
    const lastResult = failure ? undefined : results.at(-1);
    session.checkSettings(call.text, lastResult?.tag ?? '');
    const { sql } = session.database;
    if (failure) sql.checkFailure(session.name, failure);
    const missesSequenceValue = failure?.code === undefinedCurrval && /currval|lastval/.test(failure.message);
    if (session.parkedSettings && missesSequenceValue) throw new UnsupportedError('too-many', [session.name]);
    const callResult = toCallResult(reply, changes, limits, {
      isDriver: session.isDriver,
      result: (result) => ids.renumberResult(result),
      failure: (raised) =>
        sql.restoreFailure(
          call.text,
          session.isDriver && withErrorFields ? { ...raised, fields: errorFields } : raised,
        ),
    });
    const deliveries = this.#listeners.collectAfter(session);
    return deliveries.length > 0 ? { ...callResult, deliveries } : callResult;
  }
}
