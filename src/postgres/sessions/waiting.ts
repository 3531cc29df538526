import { assert, present } from '../../base/assert.js';
import type { Instant } from '../../base/time.js';
import type { WaitObstacle } from '../../model/refusal.js';
import type { RowChange } from '../../model/sql.js';
import { type Answer, EngineRefusal, type Executed } from '../ports.js';
import type { SessionCall } from '../session-call.js';
import { identifier, literal } from '../sql/quote.js';
import { type Awaited, awaitedBy, ownerOf, rankOf } from './awaited.js';
import { AwaitedParent, AwaitedRows, isBehind } from './awaited-rows.js';
import { findRows } from './find-rows.js';
import { formWithQueries, withFrozenQueries } from './frozen-queries.js';
import { type HeldRows, heldRows, holdRows } from './held-rows.js';
import { furthest, movedSequences, readSequences, setSequences } from './sequences.js';
import type { SessionScheduler, Turn, Wait } from './session-scheduler.js';
import type { Blocked, SessionState } from './session-state.js';
import type { Shared } from './shared.js';
import { obstacleIn } from './wait-obstacle.js';
import { type RowsForm, type WaitingForm, waitingForm } from './waiting-form.js';

/** What a statement of a session came to that had been blocked. */
export interface Ended extends Omit<Executed, 'resumed' | 'answer'> {
  /** The number of the session. */
  readonly session: number;
  readonly answer: Exclude<Answer, { kind: 'blocked' }>;
}

type Outcome = Omit<Executed, 'resumed'>;

/** The statements that wait for other sessions: whom they wait for, and when they go on. */
export class Waiting {
  #lastOrder = 0;

  constructor(
    readonly shared: Shared,
    readonly turns: SessionScheduler,
  ) {}

  /** The statement of `call` waits, for the first time. Returns what its session is told: that, or that it is a victim. */
  block(session: SessionState, call: SessionCall, wait: Wait, clock: Instant): { outcome: Outcome; releases: boolean } {
    return this.#block(session, call, wait, clock, null);
  }

  /** Somebody who shares a lock must not overtake who waits to have it alone. */
  check(session: SessionState, { text }: SessionCall): void {
    const ahead = this.#blocked().find(({ blocked: { awaited } }) => awaited && 'key' in awaited);
    if (ahead && /advisory\w*_shared/i.test(text)) throw new EngineRefusal('waits', [session.name, ahead.session.name]);
  }

  /** The statement of `session` stops waiting and ends with an error. */
  cancel(session: SessionState, code: string, message: string, clock: Instant): Ended {
    present(session.blocked, `waiting statement of ${session.name}`);
    session.blocked = null;
    if (!session.transaction) this.turns.drop(session);
    const { executed } = this.turns.run(session, { kind: 'raise', text: code, parameters: [message] }, clock);
    this.released(session);
    const answer = present(executed.answer, 'answer');
    assert(answer.kind !== 'blocked', `${session.name} has been cancelled`);
    return { session: session.id, answer, changes: executed.changes, transaction: executed.transaction };
  }

  /** `session` has given back locks, or has nothing any more. */
  released(session: SessionState): void {
    for (const { blocked } of this.#blocked()) if (blocked.waitsFor.includes(session)) blocked.due = true;
  }

  /** A session of `database` has committed `changes`. */
  committed(database: string, changes: readonly RowChange[]): void {
    for (const { session, blocked } of this.#blocked()) {
      if (session.database !== database) continue;
      blocked.rows?.follow(changes);
      blocked.parent?.follow(changes);
    }
  }

  /** Resumes the statements that can go on, in the order in which they blocked, and those that can go on because of that. */
  resume(): Ended[] {
    const ended: Ended[] = [];
    for (;;) {
      const next = this.#blocked().find(({ blocked }) => blocked.due);
      if (!next) return ended;
      next.blocked.due = false;
      const outcome = this.#retry(next.session, next.blocked);
      if (outcome.answer.kind === 'blocked') continue;
      const { answer, changes, transaction } = outcome;
      ended.push({ session: next.session.id, answer, changes, transaction });
      this.committed(next.session.database, changes);
      this.released(next.session);
    }
  }

  /** It is asked after every call. */
  #blocked(): { readonly session: SessionState; readonly blocked: Blocked }[] {
    const blocked: { readonly session: SessionState; readonly blocked: Blocked }[] = [];
    for (const session of this.shared.sessions.values()) {
      if (session.blocked) blocked.push({ session, blocked: session.blocked });
    }
    return blocked.sort((one, other) => one.blocked.order - other.blocked.order);
  }

  #block(
    session: SessionState,
    asked: SessionCall,
    wait: Wait,
    clock: Instant,
    before: Blocked | null,
  ): { outcome: Outcome; releases: boolean } {
    // A statement that has waited for its table has come to no row yet.
    const known = before?.form.kind === 'table' ? null : before?.form;
    const call = known || wait.table ? asked : this.#frozen(session, asked, wait);
    const form = known ?? (call.kind === 'execute' ? waitingForm(call.text) : null);
    const awaited = this.#awaited(session, form, wait, call);
    const order = before?.order ?? ++this.#lastOrder;
    const waitsFor = this.#waitsFor(session, awaited, order);
    if (waitsFor.some((other) => this.#reaches(other, session))) {
      const { executed, releases } = this.turns.raiseDeadlock(session, clock);
      return { outcome: { ...executed, answer: present(executed.answer, 'deadlock') }, releases };
    }
    const { database } = session;
    const facts = this.shared.parking.facts(database);
    const names = facts.sequences;
    const moved =
      before?.sequences ??
      (wait.sequences.length === 0
        ? []
        : movedSequences(wait.sequences, readSequences(this.shared.backend, this.shared.identity, names)));
    const rows = 'alias' in awaited.form ? this.#rows(session, awaited.form, awaited, asked, before) : null;
    const parent = before?.parent ?? this.#parent(session, awaited);
    const transaction = session.transaction ? 'open' : 'none';
    if (session.transaction?.onlyEnds) throw new EngineRefusal('comes-back', [session.name]);
    const { held, call: later, drawn } = heldRows(this.shared, session, awaited, call, moved);
    this.#rest(session, held);
    session.blocked = {
      ...{ call: later, order, clock, form: awaited.form, sequences: moved, drawn, rows, parent },
      ...{ awaited: awaited.queue, waitsFor, due: false },
    };
    const by = waitsFor.toSorted((one, other) => one.id - other.id).map(({ name }) => name);
    return { outcome: { answer: { kind: 'blocked', by }, changes: [], transaction }, releases: false };
  }

  /** The statement with the rows that its subqueries have found in their place. */
  #frozen(session: SessionState, call: SessionCall, { tag }: Wait): SessionCall {
    const frozen = call.kind === 'execute' ? withFrozenQueries(this.shared.backend, call) : call;
    if (frozen) return frozen;
    const holder = ownerOf(tag?.fields[0] ?? 0, [...this.shared.sessions.values()]);
    throw this.#refusal(session, call, holder, 'query');
  }

  #parent(session: SessionState, { holdsRow, relation, place }: Awaited): AwaitedParent | null {
    if (!holdsRow) return null;
    const table = present(this.shared.parking.facts(session.database).byName.get(relation ?? ''), 'referenced table');
    return new AwaitedParent(table, this.shared.parking.rowAt(table, present(place, 'place')));
  }

  #refusal(
    { name, database }: SessionState,
    { text }: SessionCall,
    holder?: SessionState,
    found?: 'query',
  ): EngineRefusal {
    const obstacle = obstacleIn(text, this.shared.parking.facts(database), found);
    return new EngineRefusal('waits', [name, ...(holder ? [holder.name] : [])], obstacle);
  }

  /** What the statement waits for, if it is one that may. */
  #awaited(session: SessionState, form: WaitingForm | null, wait: Wait, call: SessionCall): Awaited {
    if (wait.table) {
      const { lock: queue, blockers: holders } = wait.table;
      return { form: { kind: 'table' }, queue, place: null, relation: null, holders, holdsRow: false };
    }
    const { parking, sessions } = this.shared;
    const facts = parking.facts(session.database);
    const awaited =
      form && awaitedBy(form, wait, facts, [...sessions.values()], (table, place) => parking.keyAt(table, place));
    const holders = awaited?.holders ?? [...sessions.values()].filter(({ prepared }) => prepared);
    if (!awaited) {
      throw this.#refusal(session, call, holders[0]);
    }
    const { queue } = awaited;
    // Who shares the lock already does not stand in the queue for it: those in the queue may be waiting for its end.
    const isInside = queue && 'place' in queue && parking.hasLocked(session, queue.table, queue.place);
    return isInside ? { ...awaited, queue: null } : awaited;
  }

  /** Directly, as `pg_blocking_pids` says it. */
  #waitsFor(session: SessionState, { queue, holders }: Awaited, order: number): SessionState[] {
    // Of a table the holders are all that are in the way, in the queue too.
    if (queue && !('place' in queue || 'key' in queue)) return [...holders];
    const ahead = this.#blocked()
      .filter(
        ({ session: other, blocked }) => other !== session && blocked.order < order && isBehind(queue, blocked.awaited),
      )
      .map(({ session: other }) => other);
    if (queue && 'key' in queue) return [...new Set([...holders, ...ahead])];
    // Whoever stands behind another one waits for that one's place in the queue; of several holders for the first.
    if (ahead.length > 0) return ahead;
    const first = holders.toSorted((one, other) => rankOf(one) - rankOf(other))[0];
    return [present(first, 'holder')];
  }

  #reaches(from: SessionState, to: SessionState, seen = new Set<SessionState>()): boolean {
    if (from === to) return true;
    if (seen.has(from)) return false;
    seen.add(from);
    return from.blocked?.waitsFor.some((next) => this.#reaches(next, to, seen)) ?? false;
  }

  /** The rows that the statement may find; it has come to none of them before the one that it waits for. */
  #rows(
    session: SessionState,
    form: RowsForm,
    awaited: Awaited,
    asked: SessionCall,
    before: Blocked | null,
  ): AwaitedRows {
    const { backend, parking } = this.shared;
    const table = present(parking.facts(session.database).byName.get(form.table), `table ${form.table}`);
    const written = formWithQueries(asked.text);
    assert(written !== null && 'alias' in written, `${session.name} waits for rows`);
    const found = table.key.length === 0 ? [] : findRows(backend, written, table, asked.parameters);
    const known = before?.rows;
    const left = known ? known.among(found) : found;
    if (left[0]?.[0] !== awaited.place) throw this.#refusal(session, asked, awaited.holders[0]);
    const keys = found.map((row) => row.slice(1));
    return known ?? new AwaitedRows(form, table, keys);
  }

  /** Takes the backend from `session`; what its statement has taken before it waits is held until it goes on. */
  #rest(session: SessionState, held: HeldRows | null): void {
    const { backend, parking } = this.shared;
    const take = () => holdRows(this.shared, session, present(held, 'rows'));
    if (session.transaction) {
      this.turns.makeRoom(session.name, held ? take : undefined);
    } else if (held) {
      const firstXid = backend.waits.nextXid();
      backend.runInternal('BEGIN');
      take();
      session.prepared = parking.prepare(session, firstXid);
    }
  }

  /** Sends a statement again that has been blocked. */
  #retry(session: SessionState, blocked: Blocked): Outcome {
    const { backend, identity, parking } = this.shared;
    const { call, rows, clock, sequences, parent } = blocked;
    const refusal = (kind: WaitObstacle['kind'], words = '') =>
      new EngineRefusal('waits', [session.name], { kind, words });
    if (parent?.isReplaced) throw refusal('parent', parent.table.name);
    if (rows?.needsOldVersions) throw refusal('key-share');
    if (!session.transaction && session.prepared) {
      this.turns.makeRoom(session.name);
      backend.runInternal(identity.asServerSql());
      parking.release(session, 'ROLLBACK');
    }
    this.turns.give(session, clock);
    // What it draws is what it drew the first time, whatever others have drawn since.
    const names = sequences.map(({ name }) => name).filter((name) => name !== 'inbox_sim.uuid');
    const stood = sequences.length === 0 ? [] : readSequences(backend, identity, names);
    if (movedSequences(blocked.drawn, stood).length > 0) throw refusal('sequence');
    setSequences(backend, identity, sequences);
    session.blocked = null;
    session.place = blocked.order;
    const turn = this.turns.run(session, rows ? { ...call, text: rows.text() } : call, clock);
    session.place = null;
    if (sequences.length > 0) {
      // An aborted transaction takes no statement of ours either.
      if (turn.executed.transaction === 'aborted') this.turns.makeRoom(session.name);
      const current = readSequences(backend, identity, names);
      setSequences(
        backend,
        identity,
        furthest(stood, current).filter(({ name }) => sequences.some((each) => each.name === name)),
      );
    }
    if (turn.wait) return this.#block(session, call, turn.wait, clock, blocked).outcome;
    if (rows && turn.executed.transaction === 'open') this.#keepLocks(session, rows, call, turn);
    return { ...turn.executed, answer: present(turn.executed.answer, 'answer') };
  }

  /** A row that the statement has waited for stays locked, even where it does not find it any more after that. */
  #keepLocks(session: SessionState, rows: AwaitedRows, call: SessionCall, { executed }: Turn): void {
    const { form, keys, table } = rows;
    if (keys.length === 0 || executed.answer?.kind !== 'done') return;
    const count = executed.answer.result.rows.length;
    const found = form.kind === 'lock' ? rows.among(findRows(this.shared.backend, form, table, call.parameters)) : [];
    // A LIMIT has ended it before it came to the rest.
    const last = found.length > count ? rows.placeOf(present(found[count - 1], 'last row')) : keys.length - 1;
    const columns = table.key.map((column) => `"!".${identifier(column)}`).join(', ');
    const each = keys.slice(0, last + 1).map((key) => `(${key.map((value) => literal(value ?? '')).join(', ')})`);
    const text = `SELECT FROM ${table.source} "!" WHERE (${columns}) IN (${each.join(', ')}) FOR ${form.strength}`;
    const { wait } = this.shared.backend.waits.during(() => this.shared.backend.script(text));
    if (wait) throw new EngineRefusal('waits', [session.name], { kind: 'rows', words: table.name });
  }
}
