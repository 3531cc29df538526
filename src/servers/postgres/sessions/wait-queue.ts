import { assert, present } from '../../../common/base/assert.js';
import type { Instant } from '../../../common/base/time.js';
import type { RowChange } from '../../../common/model/sql.js';
import { type Answer, EngineRefusal, type SessionResult } from '../database.js';
import type { SessionCall } from '../session-call.js';
import { mayCall } from '../sql/code.js';
import { type ClassifiedWait, classifyWait, findTransactionOwner, rankOf } from './classify-wait.js';
import { type HeldRows, holdRows, planRetry } from './held-rows.js';
import { formIgnoringSubqueries, inlineSubqueries } from './inline-subqueries.js';
import { parseLeadingInsert } from './leading-insert.js';
import { queuesBehind } from './lock-request.js';
import { retryStatement } from './retry.js';
import { changedSequences, readSequences, type SequenceState } from './sequences.js';
import type { SessionScheduler, Wait } from './session-scheduler.js';
import type { SessionServices } from './session-services.js';
import type { BlockedStatement, SessionState } from './session-state.js';
import { findRows, ReferencedRow, TargetRows } from './target-rows.js';
import { findUnsupportedPart } from './unsupported-wait.js';
import { parseWaitingForm, type RowsForm, type WaitingForm } from './waiting-form.js';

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
    present(session.blocked, `waiting statement of ${session.name}`);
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

  applyCommitted(database: string, changes: readonly RowChange[]): void {
    for (const { session, blocked } of this.#waiters()) {
      if (session.database !== database) continue;
      blocked.rows?.applyCommitted(changes);
      blocked.parent?.applyCommitted(changes);
    }
  }

  /** Retries the statements with `shouldRetry` set, oldest first, including those that a retry unblocks. */
  resume(): ResumedCall[] {
    const ended: ResumedCall[] = [];
    for (;;) {
      const next = this.#waiters().find(({ blocked }) => blocked.shouldRetry);
      if (!next) return ended;
      next.blocked.shouldRetry = false;
      const result = this.#retry(next.session, next.blocked);
      if (result.answer.kind === 'blocked') continue;
      const { answer, changes, transaction } = result;
      ended.push({ session: next.session.id, answer, changes, transaction });
      this.applyCommitted(next.session.database, changes);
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
    original: SessionCall,
    wait: Wait,
    clock: Instant,
    previous: BlockedStatement | null,
  ): BlockResult {
    // A statement that waited for a table lock has not read any row yet, so treat it as new.
    const previousForm = previous?.form.kind === 'table' ? null : previous?.form;
    const knownForm = previousForm ?? parseLeadingInsert(original.text);
    const call = knownForm || wait.table ? original : this.#inlineSubqueries(session, original, wait);
    const form = knownForm ?? (call.kind === 'execute' ? parseWaitingForm(call.text) : null);
    const classified = this.#classify(session, form, wait, call);
    const order = previous?.order ?? ++this.#lastOrder;
    const queueOrder = previous && previousForm ? previous.queueOrder : ++this.#lastOrder;
    const waitsFor = this.#directBlockers(session, classified, queueOrder);
    if (waitsFor.some((other) => this.#reaches(other, session))) {
      const { result, releasesLocks } = this.scheduler.raiseDeadlock(session, clock);
      return { result: { ...result, answer: present(result.answer, 'deadlock') }, releasesLocks };
    }
    const sequencesBefore = this.#usedSequences(session, wait, previous?.sequencesBefore ?? []);
    const rows =
      'alias' in classified.form
        ? this.#findTargetRows(session, classified.form, classified, original, previous)
        : null;
    const parent = previous?.parent ?? this.#findReferencedRow(session, classified);
    const transaction = session.transaction ? 'open' : 'none';
    if (session.transaction?.canOnlyEnd) throw new EngineRefusal('comes-back', [session.name]);
    const plan = planRetry(this.services, session, classified, call, sequencesBefore);
    this.#park(session, plan.held);
    session.blocked = {
      call: plan.call,
      order,
      queueOrder,
      clock,
      form: classified.form,
      sequencesBefore,
      sequencesAfter: plan.sequencesAfter,
      rows,
      parent,
      request: classified.request,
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

  #inlineSubqueries(session: SessionState, call: SessionCall, { tag }: Wait): SessionCall {
    const inlined = call.kind === 'execute' ? inlineSubqueries(this.services.backend, call) : call;
    if (inlined) return inlined;
    const holder = findTransactionOwner(tag?.fields[0] ?? 0, [...this.services.sessions.values()]);
    throw this.#refusal(session, call, holder, 'query');
  }

  #findReferencedRow(
    session: SessionState,
    { isForeignKeyCheck, relation, ctid }: ClassifiedWait,
  ): ReferencedRow | null {
    if (!isForeignKeyCheck) return null;
    const table = present(this.services.parking.facts(session.database).byName.get(relation ?? ''), 'referenced table');
    return new ReferencedRow(table, this.services.parking.rowAt(table, present(ctid, 'ctid')));
  }

  #refusal(
    { name, database }: SessionState,
    { text }: SessionCall,
    holder?: SessionState,
    knownKind?: 'query',
  ): EngineRefusal {
    const obstacle = findUnsupportedPart(text, this.services.parking.facts(database), knownKind);
    return new EngineRefusal('waits', [name, ...(holder ? [holder.name] : [])], obstacle);
  }

  /** Determines what the statement is waiting for. Throws `EngineRefusal` if the wait is not supported. */
  #classify(session: SessionState, form: WaitingForm | null, wait: Wait, call: SessionCall): ClassifiedWait {
    if (wait.table) {
      const { lock: request, blockers: holders } = wait.table;
      return { form: { kind: 'table' }, request, ctid: null, relation: null, holders, isForeignKeyCheck: false };
    }
    const { parking, sessions } = this.services;
    const facts = parking.facts(session.database);
    const classified =
      form && classifyWait(form, wait, facts, [...sessions.values()], (table, ctid) => parking.keyAt(table, ctid));
    if (!classified) {
      const holders = [...sessions.values()].filter(({ prepared }) => prepared);
      throw this.#refusal(session, call, holders.find(({ database }) => database === session.database) ?? holders[0]);
    }
    const { request } = classified;
    // A session that already has a lock on the row skips the queue, whose members may be waiting for it.
    const alreadyHolds = request && 'ctid' in request && parking.hasLocked(session, request.table, request.ctid);
    return alreadyHolds ? { ...classified, request: null } : classified;
  }

  /** The sessions that `pg_blocking_pids` would report on a server. */
  #directBlockers(session: SessionState, { request, holders }: ClassifiedWait, queueOrder: number): SessionState[] {
    // For a table lock, `holders` already includes the sessions queued ahead.
    if (request && !('ctid' in request || 'key' in request)) return [...holders];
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

  /** Throws a refusal if the statement waits at any row but its first: canceling has unlocked the earlier rows. */
  #findTargetRows(
    session: SessionState,
    form: RowsForm,
    classified: ClassifiedWait,
    original: SessionCall,
    previous: BlockedStatement | null,
  ): TargetRows {
    const { backend, parking } = this.services;
    const table = present(parking.facts(session.database).byName.get(form.table), `table ${form.table}`);
    const originalForm = formIgnoringSubqueries(original.text);
    assert(originalForm !== null && 'alias' in originalForm, `the statement of ${session.name} has no rows form`);
    const found = table.key.length === 0 ? [] : findRows(backend, originalForm, table, original);
    const tracked = previous?.rows;
    const remaining = tracked ? tracked.intersect(found) : found;
    if (remaining[0]?.[0] !== classified.ctid) throw this.#refusal(session, original, classified.holders[0]);
    const keys = found.map((row) => row.slice(1));
    return tracked ?? new TargetRows(form, table, keys);
  }

  /** Frees the backend, and keeps `held` in a prepared transaction until the retry. */
  #park(session: SessionState, held: HeldRows | null): void {
    const { backend, parking } = this.services;
    const writeRows = () => holdRows(this.services, session, present(held, 'rows'));
    if (session.transaction) {
      this.scheduler.parkActive(session.name, held ? writeRows : undefined);
    } else if (held) {
      const firstXid = backend.waitDetector.nextXid();
      backend.runInternal('BEGIN');
      writeRows();
      session.prepared = parking.prepare(session, firstXid);
    }
  }

  #retry(session: SessionState, blocked: BlockedStatement): CallResult {
    const { wait, result } = retryStatement(this.services, this.scheduler, session, blocked);
    if (wait) return this.#block(session, blocked.call, wait, blocked.clock, blocked).result;
    return { ...result, answer: present(result.answer, 'answer') };
  }
}
