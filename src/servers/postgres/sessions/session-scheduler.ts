import type { Instant } from '../../../common/base/time.js';
import type { RowChange } from '../../../common/model/sql.js';
import type { TransactionStatus } from '../backend-reply.js';
import { EngineRefusal, type SessionResult } from '../database.js';
import { describedResult, driverResult } from '../driver/driver-reply.js';
import type { PgliteReply } from '../pglite/backend.js';
import { type SessionCall, sendCall } from '../session-call.js';
import { mayChangeSettings } from '../sql/setting-changes.js';
import { isWord, splitStatements } from '../sql/split.js';
import { finishCall, transactionStates } from './finish-call.js';
import type { AwaitedLock } from './lock-wait-detector.js';
import { isRollbackToSavepoint, OpenTransaction, parseTransactionEnd } from './open-transaction.js';
import type { Parking } from './parking.js';
import { type StartedQuery, startsWithQueries } from './query-snapshots.js';
import { checkSupported } from './refused-statements.js';
import { readSequences, type SequenceState } from './sequences.js';
import type { SessionServices } from './session-services.js';
import type { SessionState } from './session-state.js';
import { probeTableWait, type TableWait } from './table-probe.js';
import { maySetModes, restartBeforeQuery } from './transaction-modes.js';

/** The result of running one call of a session. */
export interface CallOutcome {
  readonly result: Omit<SessionResult, 'resumed' | 'answer'> & { readonly answer: SessionResult['answer'] | null };
  /** Set if the call has to wait. Its changes are then rolled back, and `answer` is null. */
  readonly wait: Wait | null;
  /** Whether the call may have released locks. */
  readonly releasesLocks: boolean;
}

export interface Wait {
  /** Null if the table probe found the wait. */
  readonly tag: AwaitedLock | null;
  /** The CONTEXT of the cancellation error; see {@link PgliteReply.context}. */
  readonly context: string;
  /** The state of the sequences before the statement; empty if it is not expected to use any. */
  readonly sequences: readonly SequenceState[];
  /** Set if the table probe found the wait. */
  readonly table?: TableWait;
}

/** Statements that run without the guard savepoint, because it would interfere with them. They must not wait. */
const controlKeywords = [
  ...['begin', 'start', 'commit', 'end', 'rollback', 'abort', 'savepoint', 'release', 'set', 'show', 'prepare'],
  ...['declare', 'fetch', 'move', 'close'],
];

const guardSavepoint = '"inbox_sim wait"';

/** Runs the calls of all sessions on the one backend, one at a time, parking and unparking their transactions. */
export class SessionScheduler {
  /** The session whose transaction is open on the backend. */
  #active: SessionState | null = null;
  #status: TransactionStatus = 'I';
  /** The result of the detector's self-test; null until the first transaction is prepared. */
  #detectsWaits: boolean | null = null;

  constructor(readonly services: SessionServices) {}

  /** Whether the backend is in the middle of a session's transaction. */
  get isOpen(): boolean {
    return this.#active !== null;
  }

  /** The last savepoint of the active transaction if that is aborted; otherwise null. */
  get failedSavepoint(): string | null {
    return this.#status === 'E' ? (this.#active?.transaction?.savepoints.at(-1)?.name ?? null) : null;
  }

  /** Frees the backend for the session `requester` or for an internal query. See {@link Parking.park}. */
  parkActive(requester?: string, addWork?: () => boolean): void {
    const session = this.#active;
    if (!session) return;
    const { parking, identity, backend } = this.services;
    parking.park(session, this.#status, requester ?? session.name, addWork);
    this.#active = null;
    this.#status = 'I';
    if (parking.preparedCount === 0) return;
    if (this.#detectsWaits === null) backend.runInternal(identity.asServerSql());
    this.#detectsWaits ??= backend.waitDetector.selfTest((text) => backend.script(text));
    if (!this.#detectsWaits) throw new EngineRefusal('lock-waits', [requester ?? session.name, session.name]);
  }

  /** Whether an internal query for `session` may run inside the active transaction without changing its behavior. */
  canRunInternalQuery(session: SessionState): boolean {
    if (this.#status !== 'T') return false;
    return (
      this.#active === session ||
      this.services.backend.waitDetector.keepsSnapshot() ||
      !this.#active?.transaction?.isUntouched
    );
  }

  /** Leaves the backend idle, with the session's identity and settings. */
  takeIdentity(session: SessionState): void {
    this.parkActive(session.name);
    const { identity } = this.services;
    const { id: owner, database, isDriver } = session;
    const { roles, readOnly } = this.services.stateOf(database);
    identity.switchTo({ owner, database, role: roles.session, readOnly, isDriver });
    session.settings.restore(identity);
  }

  /** Gives the backend the session's identity, and unparks its transaction if it has one. */
  switchTo(session: SessionState): void {
    if (this.#active === session) return;
    this.takeIdentity(session);
    const { transaction } = session;
    if (!transaction) return;
    const aborted = transaction.image?.aborted ?? false;
    this.services.parking.unpark(session, this.services.now());
    this.#active = session;
    this.#status = aborted ? 'E' : 'T';
  }

  /** Rolls back the session's transaction, active or parked, as a disconnect does. */
  rollBack(session: SessionState): void {
    const { backend, parking, identity } = this.services;
    if (this.#active === session) {
      backend.runInternal('ROLLBACK');
      this.#active = null;
      this.#status = 'I';
    } else if (session.prepared) {
      this.parkActive(session.name);
      backend.runInternal(identity.asServerSql());
      parking.finishPrepared(session, 'ROLLBACK');
    }
    session.transaction = null;
  }

  /** Runs one call. `clock` is the time at which the session sent it. A retry passes its `earlier` queries. */
  run(session: SessionState, call: SessionCall, clock: Instant, earlier?: readonly StartedQuery[]): CallOutcome {
    const command = this.#active === session ? null : parseTransactionEnd(call);
    if (command && session.transaction?.image) return this.#endParked(session, command);
    const image = session.transaction?.image;
    if (image && call.kind === 'describe' && parseTransactionEnd({ ...call, kind: 'execute' }))
      return describeEnd(image.aborted);
    checkSupported(session, call, this.services.sessions.values());
    this.switchTo(session);
    const { backend, identity, limits } = this.services;
    if (this.#status === 'T' && session.transaction && maySetModes(call))
      restartBeforeQuery(identity, session.transaction, limits);
    backend.clock.now = clock;
    const xidBefore = backend.waitDetector.nextXid();
    const { reply, wait } = this.#execute(session, call, earlier);
    if (wait || !reply)
      return {
        result: { answer: null, changes: [], transaction: transactionStates[this.#status] },
        wait,
        releasesLocks: false,
      };
    if (reply.failure) backend.checkAlive();
    const hadTransaction = session.transaction !== null;
    this.#trackTransaction(session, call, reply, xidBefore, clock);
    const releasesLocks = reply.failure !== null || (hadTransaction && (reply.status === 'I' || isRollback(reply)));
    return { result: finishCall(this.services, session, call, reply), wait: null, releasesLocks };
  }

  /** Raises 40P01 in PostgreSQL, so that the victim's transaction is really aborted. */
  raiseDeadlock(session: SessionState, clock: Instant): CallOutcome {
    const parameters = session.isDriver ? ['deadlock detected'] : [];
    return this.run(session, { kind: 'raise', text: '40P01', parameters }, clock);
  }

  /** Commits or rolls back a parked transaction without unparking it. */
  #endParked(session: SessionState, command: 'COMMIT' | 'ROLLBACK'): CallOutcome {
    const { backend, identity, parking, captureReader } = this.services;
    const { database, transaction } = session;
    this.parkActive(session.name);
    const state = this.services.stateOf(database);
    const { roles, readOnly } = state;
    identity.switchTo({ owner: session.id, database, role: roles.session, readOnly, isDriver: session.isDriver });
    const tag = transaction?.image?.aborted ? 'ROLLBACK' : command;
    let changes: readonly RowChange[] = [];
    if (session.prepared) {
      backend.runInternal(identity.asServerSql());
      parking.finishPrepared(session, tag);
      backend.runInternal(identity.asSessionSql());
      if (tag === 'COMMIT') changes = captureReader.take(session.name, database, state, 'I');
    }
    if (tag === 'COMMIT' && transaction?.image?.sessionSettings) {
      session.settings.replace(transaction.image.sessionSettings);
      identity.clear();
    }
    session.transaction = null;
    const result = { tag, columns: [], rows: [], ...(session.isDriver ? { typedColumns: null } : {}) };
    const answer = { kind: 'done', result } as const;
    return { result: { answer, changes, transaction: 'none' }, wait: null, releasesLocks: true };
  }

  /** Sends the call. One that might wait runs under a savepoint, so canceling it does not abort the transaction. */
  #execute(
    session: SessionState,
    call: SessionCall,
    earlier?: readonly StartedQuery[],
  ): { readonly reply: PgliteReply | null; readonly wait: Wait | null } {
    const { backend, identity, parking, limits } = this.services;
    const table =
      this.#status === 'E' || earlier ? null : probeTableWait(this.services, session, call, this.#status === 'T');
    const tokens = splitStatements(call.text)[0]?.tokens ?? [];
    const [first] = tokens;
    if (table && isWord(first, 'lock') && isWord(tokens.at(-1), 'nowait')) {
      const message = `could not obtain lock on relation "${table.lock.table}"`;
      return { reply: sendCall(backend, { kind: 'raise', text: '55P03', parameters: [message] }, limits), wait: null };
    }
    if (table) return { reply: null, wait: { tag: null, context: '', sequences: [], table } };
    const send = () => (earlier ? this.#resend(session, call, earlier) : sendCall(backend, call, limits));
    if (parking.preparedCount === 0 || this.#status === 'E') return { reply: send(), wait: null };
    const isDataStatement = call.kind === 'execute' && !isWord(first, ...controlKeywords);
    const names = parking.facts(session.database).sequences;
    const { generatesUuids, hasCode } = this.services.stateOf(session.database);
    const mayUseDefaults = (names.length > 0 || generatesUuids) && (hasCode || /insert|default/i.test(call.text));
    const mayUseSequences = isDataStatement && (mayUseDefaults || /nextval|uuid/i.test(call.text));
    const sequences = mayUseSequences ? readSequences(backend, identity, names) : [];
    const guarded = isDataStatement && this.#status === 'T';
    if (guarded) backend.runInternal(`SAVEPOINT ${guardSavepoint}`);
    const { reply, wait } = backend.waitDetector.cancelOnWait(send);
    if (wait && reply.failure?.code !== '57014') throw new EngineRefusal('waits', [session.name]);
    if (!wait) {
      if (guarded && reply.status === 'T') backend.runInternal(`RELEASE ${guardSavepoint}`);
      return { reply, wait: null };
    }
    // There is no savepoint to retry from. Canceling a COMMIT, for example, has already ended the transaction.
    if (!isDataStatement) throw new EngineRefusal('waits', [session.name]);
    if (guarded) backend.runInternal(`ROLLBACK TO ${guardSavepoint}; RELEASE ${guardSavepoint}`);
    return { reply, wait: { tag: wait, context: reply.context, sequences } };
  }

  #resend(session: SessionState, call: SessionCall, earlier: readonly StartedQuery[]): PgliteReply {
    const { backend, limits } = this.services;
    const { value, queries } = backend.snapshots.replay(earlier, () => sendCall(backend, call, limits));
    if (!startsWithQueries(queries, earlier)) throw new EngineRefusal('waits', [session.name]);
    return value;
  }

  /** Updates `session.transaction` from the reply. `xidBefore` was the next transaction id before the call. */
  #trackTransaction(
    session: SessionState,
    call: SessionCall,
    reply: PgliteReply,
    xidBefore: number,
    clock: Instant,
  ): void {
    this.#status = reply.status;
    this.#active = reply.status === 'I' ? null : session;
    if (reply.status === 'I') {
      session.transaction = null;
      return;
    }
    const { text } = call;
    const nextXid = this.services.backend.waitDetector.nextXid();
    const tag = reply.failure ? '' : (reply.results.at(-1)?.tag ?? '');
    const chains = tag === 'COMMIT' || (tag === 'ROLLBACK' && !isRollbackToSavepoint(text));
    if (!session.transaction || chains) {
      session.transaction = new OpenTransaction(chains ? nextXid : xidBefore, clock, chains ? 'AND CHAIN' : text);
    } else {
      session.transaction.recordCall(call, tag, nextXid);
    }
    const state = this.services.stateOf(session.database);
    if (state.locksRows) session.transaction.locksRows = true;
    if (tag === 'SET' || tag === 'RESET' || state.changesSettings || mayChangeSettings(text)) {
      session.transaction.changesSettings = true;
      this.services.identity.markDirty();
    }
  }

  reset(): void {
    this.services.backend.snapshots.retain([]);
    if (this.#active) this.services.backend.runInternal('ROLLBACK');
    this.#active = null;
    this.#status = 'I';
  }
}

/** Describes a COMMIT or ROLLBACK without unparking the transaction, which may not be possible. */
function describeEnd(aborted: boolean): CallOutcome {
  const answer = { kind: 'done', result: driverResult(describedResult([], null, [])) } as const;
  return {
    result: { answer, changes: [], transaction: aborted ? 'aborted' : 'open' },
    wait: null,
    releasesLocks: false,
  };
}

function isRollback({ results }: PgliteReply): boolean {
  return results.at(-1)?.tag === 'ROLLBACK';
}
