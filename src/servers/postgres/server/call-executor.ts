import { assert, assertDefined } from '../../../common/base/assert.ts';
import type { Row, RowChange } from '../../../common/model/sql.ts';
import type { WaitError } from '../backends/process.ts';
import { toCallResult, transactionStates } from '../call-result.ts';
import { captureColumns, toRowChanges } from '../changes/row-changes.ts';
import { type ConversionResult, type ResumedStatement, type SessionResult, UnsupportedError } from '../database.ts';
import { type Conversion, toConversionResult } from '../driver/binary-format.ts';
import { copyErrorFields } from '../driver/driver-reply.ts';
import type { DriverSql } from '../driver/driver-sql.ts';
import { keepOwnNotifications } from '../notifications.ts';
import { hasErrorFields, type SessionCall, sendCall } from '../session-call.ts';
import { literal } from '../sql/quote.ts';
import { describeStatement } from '../sql/statement.ts';
import { mentionsListen } from '../sql/traits.ts';
import { usesTransactionIds } from '../sql/transaction-ids.ts';
import { exclusiveLockersQuery } from '../table.ts';
import { chooseVictim, waitErrors } from '../wait-timeouts.ts';
import { cancelStatement, terminateBackends, waitForExit } from './clean-up.ts';
import { chainClock, statementClock } from './clock-functions.ts';
import { ServerConnection } from './connection.ts';
import { type EndedCall, sortByEndOrder } from './end-order.ts';
import type { ServerReplicas } from './replicas.ts';
import { type RunContext, trackTransactionIds } from './run-context.ts';
import { captureTable } from './run-schema.ts';
import { translateSchemaError } from './schema-errors.ts';
import {
  type ConnectedSession,
  endsTransaction,
  type SentCall,
  type ServerDatabase,
  ServerSession,
} from './server-session.ts';
import { type CallTiming, checkTimeouts, knownTimeouts, prepareTimeouts, readCodeTimeout } from './server-timeouts.ts';
import { checkSettings, initSession, refreshSession, setLocalClock, settingsFor, widenPath } from './session-setup.ts';
import { withVirtualClock } from './virtual-clock.ts';
import { WaitDetector } from './wait-detector.ts';

type CallResult = Omit<ResumedStatement, 'session'>;

/**
 * Executes the calls of one scenario's sessions, one call at a time. A call returns once every statement in flight has
 * finished or is blocked, and reports the statements of other sessions that finished in the meantime.
 */
export class CallExecutor {
  readonly run: RunContext;
  readonly replicas: ServerReplicas;
  /** The sessions, in the order in which they were opened. */
  readonly sessions: ServerSession[] = [];
  readonly #waitDetector: WaitDetector;
  /** Conversions use a separate connection per database, outside any transaction. */
  readonly #converters = new Map<ServerDatabase, ServerSession>();
  /** Includes closed sessions, whose notifications may still arrive. */
  readonly #databasesByPid = new Map<number, string>();
  #lastBlockOrder = 0;

  constructor(run: RunContext, replicas: ServerReplicas) {
    this.run = run;
    this.replicas = replicas;
    this.#waitDetector = new WaitDetector(run);
  }

  /** `request` queues each call of the session. */
  openSession(
    name: string,
    database: ServerDatabase,
    driver: DriverSql | null,
    request: <T>(act: () => Promise<T>) => Promise<T>,
  ): ServerSession {
    const executor: ServerSession['executor'] = {
      call: (session, call) => request(() => this.call(session, call)),
      convert: (session, conversion) => request(() => this.#convert(session, conversion)),
      cancel: (session, code, message) => request(() => this.cancel(session, code, message)),
      uncommitted: (session) => request(() => this.uncommitted(session)),
      close: (session) => request(() => this.close(session)),
    };
    const newSession = new ServerSession(name, database, executor, driver);
    this.sessions.push(newSession);
    return newSession;
  }

  async #convert(
    { database, executor }: ServerSession,
    { text, type, value }: Conversion,
  ): Promise<ConversionResult<string>> {
    const converter = this.#converters.get(database) ?? new ServerSession('conversions', database, executor, null);
    this.#converters.set(database, converter);
    const { connection } = await this.#connect(converter);
    return toConversionResult(await this.run.aborter.guard(connection.statement(text, [value], null, [type])));
  }

  async call(session: ServerSession, call: SessionCall): Promise<SessionResult> {
    assert(!session.isClosed, `session ${session.name} is closed`);
    assert(session.sent === null, `session ${session.name} is blocked`);
    const { aborter } = this.run;
    const connectedSession = await this.#connect(session);
    const { connection } = connectedSession;
    const statusBefore = connection.status;
    if (statusBefore === 'I') await aborter.guard(refreshSession(session, connection, this.run.now()));
    if (statusBefore === 'T') await aborter.guard(setLocalClock(session, connection, statementClock, this.run.now()));
    await aborter.guard(widenPath(session, connection, call.text));
    if (!endsTransaction(call))
      await this.#waitDetector.awaitDeadlockChecks(connectedSession, this.#connectedSessions());
    const timing = await aborter.guard(prepareTimeouts(this.run, connectedSession, this.#connectedSessions()));
    const sent = this.#send(session, connection, call, timing);
    await this.#settle();
    if (sent.hasEnded) {
      const ownResult = await this.#finish(connectedSession, await this.#takeCaptured(connectedSession));
      return { ...ownResult, resumed: await this.#collectResumed() };
    }
    sent.blockOrder = ++this.#lastBlockOrder;
    sent.codeTimeout = await aborter.guard(readCodeTimeout(this.run, connectedSession));
    sent.wait = { since: sent.sentAt, serverSince: sent.since };
    return { ...this.#describeWait(connectedSession, sent), resumed: await this.#collectResumed() };
  }

  #describeWait({ waitsFor, connection }: ConnectedSession, sent: SentCall): CallResult {
    // An unknown timeout stops the run as soon as the clock moves.
    const lockTimeout = sent.codeTimeout === 'unknown' ? 1 : knownTimeouts(sent).lock;
    const blockers = this.#connectedSessions().filter((other) => waitsFor.includes(other));
    const by = [...new Set(blockers.map(({ name }) => name))];
    const transaction = transactionStates[connection.status];
    return { answer: { kind: 'blocked', by, ...(lockTimeout > 0 && { lockTimeout }) }, changes: [], transaction };
  }

  /** Restarts the timers of the statements that now wait for another lock. Returns those with a lock timeout. */
  #noteNewWaits(): ResumedStatement[] {
    return this.#connectedSessions().flatMap((session) => {
      const { sent } = session;
      if (!sent || sent.hasEnded || sent.since === sent.wait.serverSince) return [];
      sent.wait = { since: this.run.now(), serverSince: sent.since };
      const result = this.#describeWait(session, sent);
      return 'lockTimeout' in result.answer ? { session, ...result } : [];
    });
  }

  async uncommitted(session: ServerSession): Promise<RowChange[]> {
    assert(session.sent === null, `session ${session.name} is blocked`);
    return session.connection
      ? this.#toRowChanges(session, await this.#readUncommitted(session as ConnectedSession))
      : [];
  }

  /** The captured rows of the session's open transaction. */
  async #readUncommitted({ connection }: ConnectedSession): Promise<readonly Row[]> {
    // An aborted transaction cannot be queried, so it reports no changes.
    if (connection.status !== 'T') return [];
    const { aborter, admin, names } = this.run;
    const table = captureTable(names.shared, connection.process.pid);
    // Query the session only if its locks show that it has written. Otherwise this could be the transaction's first
    // query, which would take its REPEATABLE READ snapshot too early.
    const writeLocks = await aborter.guard(
      admin.runInternal(`SELECT FROM pg_catalog.pg_locks WHERE pid = ${connection.process.pid} AND mode = 'RowExclusiveLock'
        AND relation = ${literal(table)}::pg_catalog.regclass`),
    );
    if (writeLocks.rows.length === 0) return [];
    return (await aborter.guard(connection.runInternal(`SELECT ${captureColumns} FROM ${names.shared}.pending()`)))
      .rows;
  }

  async cancel(session: ServerSession, code: string, message: string): Promise<ResumedStatement[]> {
    await this.#interrupt(session as ConnectedSession, { code, message });
    await this.#settle();
    const resumed = await this.#collectResumed();
    return resumed.sort((one, other) => Number(other.session === session) - Number(one.session === session));
  }

  /** Cancels the blocked statement, whose result then has `error` in place of the server's cancellation error. */
  async #interrupt(session: ConnectedSession, error: WaitError): Promise<void> {
    const sent = assertDefined(session.sent, `blocked statement of ${session.name}`);
    const { since } = sent;
    sent.injectedError = error;
    await this.run.aborter.guard(cancelStatement(this.run.admin, session.connection.process));
    do await this.#waitDetector.settle(this.#connectedSessions());
    while (!sent.hasEnded && sent.since === since);
    if (sent.hasEnded) session.waitsFor = [];
    const canceled = waitErrors.statement.code;
    const isCaught = !sent.error && ![canceled, error.code].includes(sent.reply?.failure?.code ?? '');
    if (isCaught && error.code !== canceled) throw new UnsupportedError('server-timeout', [session.name]);
  }

  /** Waits until every statement has finished or is blocked, and ends the cycles that PostgreSQL does not look for. */
  async #settle(): Promise<void> {
    await this.#waitDetector.settle(this.#connectedSessions());
    const victims: ConnectedSession[] = [];
    const orderOf = ({ sent }: ServerSession) => sent?.blockOrder ?? Infinity;
    for (;;) {
      const waiters = this.#connectedSessions().filter(({ sent }) => sent?.hasEnded === false);
      if (!waiters.some(({ sent }) => sent?.skipsDeadlockCheck)) return;
      waiters.sort((one, other) => orderOf(one) - orderOf(other));
      const waits = waiters.map((session) => {
        const sent = assertDefined(session.sent, 'statement');
        const waitsFor = waiters.filter((other) => session.waitsFor.includes(other));
        const since = sent.since === sent.wait.serverSince ? sent.wait.since : this.run.now();
        return { session, sentAt: sent.sentAt, since, timeouts: knownTimeouts(sent), waitsFor };
      });
      const victim = chooseVictim(waits, this.run.now(), victims);
      if (!victim) return;
      for (const waiter of waiters)
        if ((await readCodeTimeout(this.run, waiter)) === 'unknown')
          throw new UnsupportedError('server-timeout', [waiter.name]);
      victims.push(victim.session);
      await this.#interrupt(victim.session, victim.error);
    }
  }

  async close(session: ServerSession): Promise<ResumedStatement[]> {
    if (session.isClosed) return [];
    session.isClosed = true;
    const { connection, sent } = session;
    this.sessions.splice(this.sessions.indexOf(session), 1);
    if (!connection) return [];
    const { admin, aborter, names, pause } = this.run;
    session.sent = null;
    if (sent && !sent.hasEnded) await aborter.guard(terminateBackends(admin, [connection.process]));
    connection.close();
    await aborter.guard(connection.ended);
    await aborter.guard(waitForExit(admin, [connection.process], pause));
    await aborter.guard(admin.runInternal(`DROP TABLE ${captureTable(names.shared, connection.process.pid)}`));
    await this.#settle();
    return this.#collectResumed();
  }

  /** The names of the sessions that hold or await an ACCESS EXCLUSIVE lock on a table of the database. */
  async findExclusiveLockers({ schemas }: ServerDatabase): Promise<string[]> {
    const { admin, aborter } = this.run;
    const { rows } = await aborter.guard(admin.runInternal(exclusiveLockersQuery(schemas.all)));
    const pids = rows.map(([pid]) => Number(pid));
    return this.#connectedSessions()
      .filter(({ connection }) => pids.includes(connection.process.pid))
      .map(({ name }) => name);
  }

  #connectedSessions(): ConnectedSession[] {
    return this.sessions.filter((session): session is ConnectedSession => session.connection !== null);
  }

  async #connect(session: ServerSession): Promise<ConnectedSession> {
    if (session.connection) return session as ConnectedSession;
    const { address, names, facts, aborter, admin } = this.run;
    const now = this.run.now();
    const settings = settingsFor(session.database, facts, now);
    const connection = await this.run.connect(
      ServerConnection.open(address, `${names.shared} ${session.name}`, settings),
    );
    session.connection = connection;
    this.#databasesByPid.set(connection.process.pid, session.database.name);
    const table = captureTable(names.shared, connection.process.pid);
    await aborter.guard(admin.runInternal(`CREATE TABLE ${table} (LIKE ${names.shared}.capture)`));
    await aborter.guard(initSession(session, connection, now));
    return session as ConnectedSession;
  }

  #send(session: ServerSession, connection: ServerConnection, call: SessionCall, timing: CallTiming): SentCall {
    const deadlockChecksBefore = connection.deadlockChecks;
    const sent: SentCall = {
      call,
      hasEnded: false,
      deadlockChecksBefore,
      since: null,
      reply: null,
      error: null,
      blockOrder: null,
      wait: { since: timing.sentAt, serverSince: null },
      codeTimeout: null,
      injectedError: null,
      ...timing,
    };
    session.sent = sent;
    connection.waitContext = null;
    session.mayHaveTimeouts ||= /_timeout/i.test(call.text);
    session.mayListen ||= mentionsListen(call.text);
    session.waitsFor = [];
    const withSchemas = session.database.sql.rewrite(call.text);
    const withClock = withVirtualClock(withSchemas.text, this.run.names.shared);
    sendCall(connection, { ...call, text: withClock.text }, this.run.limits)
      .then(
        (reply) => {
          const failure = reply.failure && withClock.restorePosition(reply.failure);
          sent.reply = { ...reply, failure };
        },
        (error: Error) => {
          sent.error = error;
        },
      )
      .finally(() => {
        sent.hasEnded = true;
        this.#waitDetector.wake();
      });
    return sent;
  }

  async #collectResumed(): Promise<ResumedStatement[]> {
    const endedCalls: EndedCall[] = [];
    const sessions = this.#connectedSessions().filter(({ sent }) => sent?.hasEnded);
    for (const session of sessions) {
      const captured = await this.#takeCaptured(session);
      // Uncommitted changes also show which statement finished first.
      const uncommittedRows = sessions.length > 1 ? await this.#readUncommitted(session) : [];
      endedCalls.push({ session, captured, writtenRows: [...captured, ...uncommittedRows] });
    }
    const resumed: ResumedStatement[] = [];
    for (const { session, captured } of sortByEndOrder(endedCalls)) {
      resumed.push({ session, ...(await this.#finish(session as ConnectedSession, captured)) });
    }
    await this.#collectNotifications();
    return [...resumed, ...this.#noteNewWaits()];
  }

  /** A commit signals the listeners before it replies, so one round trip brings each of them its notifications. */
  async #collectNotifications(): Promise<void> {
    for (const { mayListen, sent, connection, database, driver, notifications } of this.#connectedSessions()) {
      if (!mayListen || sent || connection.status !== 'I') continue;
      await this.run.aborter.guard(connection.script(''));
      const received = connection.notifications.splice(0);
      const driverPid = driver ? connection.process.pid : null;
      for (const notification of keepOwnNotifications(received, database.name, this.#databasesByPid, driverPid))
        notifications.push(notification);
    }
  }

  /** Builds the result of the session's finished statement and frees the session for its next call. */
  async #finish(session: ConnectedSession, captured: readonly Row[]): Promise<CallResult> {
    const { call, reply, error, injectedError } = assertDefined(session.sent, 'statement');
    await this.run.aborter.guard(checkTimeouts(this.run, session, this.#connectedSessions())).finally(() => {
      session.sent = null;
      session.waitsFor = [];
    });
    if (error) throw error;
    const { results, failure, errorFields, status } = assertDefined(reply, 'reply');
    const { names, aborter, limits, normalizer } = this.run;
    const { text } = call;
    if (session.database.usesTransactionIds || usesTransactionIds(text))
      await trackTransactionIds(this.run, text, ...call.parameters);
    const changes = this.#toRowChanges(session, captured);
    await this.replicas.recordCommit(session.database, captured);
    const lastResult = failure ? undefined : results.at(-1);
    const tag = lastResult?.tag ?? '';
    await aborter.guard(checkSettings(session, session.connection, { text, tag }));
    const hasChainedTransaction =
      status === 'T' && !failure && call.kind === 'execute' && describeStatement(text).chain;
    if (hasChainedTransaction)
      await aborter.guard(setLocalClock(session, session.connection, chainClock, this.run.now()));
    return toCallResult(assertDefined(reply, 'reply'), changes, limits, {
      isDriver: session.driver !== null,
      result: (result) => normalizer.result(result),
      failure: (received) => {
        const raised = received.code === waitErrors.statement.code ? { ...received, ...injectedError } : received;
        const { sql, schemas } = session.database;
        sql.checkFailure(session.name, raised);
        const { fields = {}, ...restored } = sql.restoreFailure(text, { ...raised, fields: errorFields });
        const isReader = sql.scope.readable.length > 0;
        const normalized = normalizer.failure(
          isReader ? restored : translateSchemaError(text, restored, names.foreignTo(schemas)),
        );
        if (!session.driver || !hasErrorFields(call)) return normalized;
        return { ...normalized, fields: copyErrorFields(fields, (field) => names.normalize(field)) };
      },
    });
  }

  /**
   * Removes and returns the session's committed changes; the admin connection cannot see uncommitted ones. A failed DO
   * block may have committed some changes. COMMIT AND CHAIN commits too, although it leaves a transaction open.
   */
  async #takeCaptured({ connection, sent }: ConnectedSession): Promise<readonly Row[]> {
    const reply = sent?.reply;
    const mayHaveCommitted = reply?.status === 'I' || reply?.results.at(-1)?.tag === 'COMMIT';
    if (!mayHaveCommitted) return [];
    const { admin, aborter, names } = this.run;
    const table = captureTable(names.shared, connection.process.pid);
    return (await aborter.guard(admin.runInternal(`DELETE FROM ${table} RETURNING ${captureColumns}`))).rows;
  }

  #toRowChanges({ database }: ServerSession, captured: readonly Row[]): RowChange[] {
    return toRowChanges(captured, database.name, database.columnTypes, (row, types) =>
      this.run.normalizer.row(row, types),
    );
  }
}
