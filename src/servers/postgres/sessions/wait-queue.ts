import { assert, present } from '../../../common/base/assert.js';
import type { Instant } from '../../../common/base/time.js';
import { type Answer, EngineRefusal, type SessionResult } from '../database.js';
import type { SessionCall } from '../session-call.js';
import { mayCall } from '../sql/code.js';
import { type ClassifiedWait, classifyWait, rankOf } from './classify-wait.js';
import { isTableRequest, queuesBehind } from './lock-request.js';
import { type Attempt, holdPartialWork } from './partial-work.js';
import { retryStatement } from './retry.js';
import { changedSequences, readSequences, type SequenceState } from './sequences.js';
import type { SessionScheduler, Wait } from './session-scheduler.js';
import type { SessionServices } from './session-services.js';
import type { BlockedStatement, SessionState } from './session-state.js';
import { omitSkippedRows, watchRows } from './skipped-rows.js';
import { findUnsupportedPart } from './unsupported-wait.js';

/** The final result of a statement that was blocked. */
export interface ResumedCall extends Omit<SessionResult, 'resumed' | 'answer'> {
  /** The session's id. */
  readonly session: number;
  readonly answer: Exclude<Answer, { kind: 'blocked' }>;
}

/** The result of a call as it crosses threads: resumed statements name their sessions by id. */
export interface WorkerCallResult extends CallResult {
  readonly resumed: readonly ResumedCall[];
}

type CallResult = Omit<SessionResult, 'resumed'>;

interface BlockResult {
  readonly result: CallResult;
  /** True for a deadlock victim, whose error releases locks. */
  readonly releasesLocks: boolean;
}

/** An error that ends a wait is raised outside the statement, where an EXCEPTION clause cannot catch it. */
const exceptionClause = { kind: 'exception', words: '' } as const;

/**
 * Simulates PostgreSQL's lock queues, because canceling a statement removes it from the real ones. Records which
 * sessions each blocked statement waits for, detects deadlocks, and retries the statement when locks are released.
 */
export class WaitQueue {
  #lastOrder = 0;

  constructor(
    readonly services: SessionServices,
    readonly scheduler: SessionScheduler,
  ) {}

  /** Queues a statement at its first wait. The result is `blocked`, or error 40P01 if it closes a deadlock cycle. */
  block(session: SessionState, call: SessionCall, wait: Wait, clock: Instant): BlockResult {
    return this.#block(session, call, wait, clock, null);
  }

  /** Rejects a shared advisory lock while any advisory lock has a waiter, because it could jump the queue. */
  checkQueueJump(session: SessionState, { text }: SessionCall): void {
    const ahead = this.#waiters().find(({ blocked: { request } }) => request && 'key' in request);
    if (ahead && mayCall(text, /^pg_\w*advisory\w*_shared$/))
      throw new EngineRefusal('waits', [session.name, ahead.session.name]);
  }

  /** Fails the session's blocked statement with SQLSTATE `code`. */
  cancel(session: SessionState, code: string, message: string, clock: Instant): ResumedCall {
    const { mayCatch } = present(session.blocked, `waiting statement of ${session.name}`);
    if (mayCatch && code === '55P03') throw new EngineRefusal('waits', [session.name], exceptionClause);
    session.blocked = null;
    if (!session.transaction) this.scheduler.rollBack(session);
    const { result } = this.scheduler.run(session, { kind: 'raise', text: code, parameters: [message] }, clock);
    this.wakeWaitersOf(session);
    const answer = present(result.answer, 'answer');
    assert(answer.kind !== 'blocked', `${session.name} is still blocked after a cancel`);
    return { session: session.id, answer, changes: result.changes, transaction: result.transaction };
  }

  /** Schedules a retry of each statement that waits for `session`. */
  wakeWaitersOf(session: SessionState): void {
    for (const { blocked } of this.#waiters()) if (blocked.waitsFor.includes(session)) blocked.shouldRetry = true;
  }

  /** Retries the statements with `shouldRetry` set, oldest first, including those that a retry unblocks. */
  resume(): ResumedCall[] {
    const ended: ResumedCall[] = [];
    for (;;) {
      const waiters = this.#waiters();
      this.services.backend.snapshots.retain(waiters.flatMap(({ blocked }) => blocked.work?.queries ?? []));
      const next = waiters.find(({ blocked }) => blocked.shouldRetry);
      if (!next) return ended;
      next.blocked.shouldRetry = false;
      const result = this.#retry(next.session, next.blocked);
      if (result.answer.kind === 'blocked') continue;
      const { answer, changes, transaction } = result;
      ended.push({ session: next.session.id, answer, changes, transaction });
      this.wakeWaitersOf(next.session);
    }
  }

  /** Lists the blocked sessions, oldest wait first. Runs after every call, so keep it cheap. */
  #waiters(): { readonly session: SessionState; readonly blocked: BlockedStatement }[] {
    const blocked: { readonly session: SessionState; readonly blocked: BlockedStatement }[] = [];
    for (const session of this.services.sessions.values()) {
      if (session.blocked) blocked.push({ session, blocked: session.blocked });
    }
    return blocked.sort((one, other) => one.blocked.order - other.blocked.order);
  }

  #block(
    session: SessionState,
    call: SessionCall,
    wait: Wait,
    clock: Instant,
    previous: BlockedStatement | null,
  ): BlockResult {
    const classified = classifyWait(this.services, session, wait);
    const { request, holders } = classified;
    if (!holders[0]) throw new EngineRefusal('waits', [session.name]);
    const names = [session.name, holders[0].name];
    const order = previous?.order ?? ++this.#lastOrder;
    const isSameQueue = previous && JSON.stringify(previous.request) === JSON.stringify(request);
    const queueOrder = isSameQueue ? previous.queueOrder : ++this.#lastOrder;
    // Those behind it in its former queue may now wait for another session, or for none.
    if (previous && !isSameQueue) this.wakeWaitersOf(session);
    const waitsFor = this.#directBlockers(session, classified, queueOrder);
    // In a transaction, the scheduler adds a savepoint of its own.
    const statementLevel = session.transaction ? session.transaction.savepoints.length + 2 : 1;
    const mayCatch = (wait.tag?.nestingLevel ?? 0) > statementLevel;
    if (waitsFor.some((other) => this.#reaches(other, session))) {
      if (mayCatch) throw new EngineRefusal('waits', names, exceptionClause);
      const { result, releasesLocks } = this.scheduler.raiseDeadlock(session, clock);
      return { result: { ...result, answer: present(result.answer, 'deadlock') }, releasesLocks };
    }
    const sequencesBefore = this.#usedSequences(session, wait, previous?.sequencesBefore ?? []);
    const transaction = session.transaction ? 'open' : 'none';
    if (session.transaction?.canOnlyEnd) throw new EngineRefusal('comes-back', [session.name]);
    const queries = previous?.work?.queries ?? [];
    if (!wait.tag) this.scheduler.parkActive(session.name);
    const held = wait.tag
      ? this.#hold(session, { call, tag: wait.tag, queries, sequences: sequencesBefore }, wait.context, names)
      : { call, work: null, watched: [] };
    session.blocked = {
      ...held,
      order,
      queueOrder,
      clock,
      sequencesBefore,
      mayCatch,
      request,
      waitsFor,
      shouldRetry: false,
    };
    const by = waitsFor.toSorted((one, other) => one.id - other.id).map(({ name }) => name);
    return { result: { answer: { kind: 'blocked', by }, changes: [], transaction }, releasesLocks: false };
  }

  /** Returns `earlier` plus any other sequences that this attempt used: a retry may get further than the last try. */
  #usedSequences({ database }: SessionState, wait: Wait, earlier: readonly SequenceState[]): readonly SequenceState[] {
    const candidates = wait.sequences.filter(({ name }) => !earlier.some((used) => used.name === name));
    if (candidates.length === 0) return earlier;
    const { backend, identity, parking } = this.services;
    const current = readSequences(backend, identity, parking.facts(database).sequences);
    return [...earlier, ...changedSequences(candidates, current)];
  }

  /** The sessions that `pg_blocking_pids` would report on a server. */
  #directBlockers(session: SessionState, { request, holders }: ClassifiedWait, queueOrder: number): SessionState[] {
    // For a table lock, `holders` already includes the sessions queued ahead.
    if (isTableRequest(request)) return [...holders];
    const ahead = this.#waiters()
      .filter(
        ({ session: other, blocked }) =>
          other !== session && blocked.queueOrder < queueOrder && queuesBehind(request, blocked.request),
      )
      .map(({ session: other }) => other);
    // Databases are schemas, so they share advisory locks.
    if (request && 'key' in request) return [...new Set([...holders, ...ahead])];
    // A queued statement waits for those ahead of it. The head of the queue waits for the oldest holder.
    const rowQueue = ahead.filter(({ database }) => database === session.database);
    if (rowQueue.length > 0) return rowQueue;
    const first = holders.toSorted((one, other) => rankOf(one) - rankOf(other))[0];
    return [present(first, 'holder')];
  }

  /** Whether `from` waits for `to`, directly or through other sessions. */
  #reaches(from: SessionState, to: SessionState, seen = new Set<SessionState>()): boolean {
    if (from === to) return true;
    if (seen.has(from)) return false;
    seen.add(from);
    return from.blocked?.waitsFor.some((next) => this.#reaches(next, to, seen)) ?? false;
  }

  /** Frees the backend, and keeps the statement's work until the retry. `names` are the sessions for a refusal. */
  #hold(
    session: SessionState,
    attempt: Attempt,
    context: string,
    names: readonly string[],
  ): Pick<BlockedStatement, 'call' | 'work' | 'watched'> {
    const { services, scheduler } = this;
    const shortened = omitSkippedRows(services, session, attempt, context);
    const { call } = shortened ?? attempt;
    const work = holdPartialWork(scheduler, session, shortened ?? attempt);
    const obstacle = work && findUnsupportedPart(services, session, work, call.text, context);
    if (work && !obstacle)
      return { call, work, watched: shortened ? [] : watchRows(scheduler, session, work, context) };
    // Drop the partial work, which must never be committed.
    if (session.transaction) scheduler.switchTo(session);
    else scheduler.rollBack(session);
    throw new EngineRefusal('waits', names, obstacle);
  }

  #retry(session: SessionState, blocked: BlockedStatement): CallResult {
    session.retryOrder = blocked.order;
    try {
      const { wait, result } = retryStatement(this.scheduler, session, blocked);
      if (wait) return this.#block(session, blocked.call, wait, blocked.clock, blocked).result;
      return { ...result, answer: present(result.answer, 'answer') };
    } finally {
      session.retryOrder = null;
    }
  }
}
