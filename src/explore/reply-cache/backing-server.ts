import { assertDefined } from '../../common/base/assert.ts';
import type { RowChange } from '../../common/model/sql.ts';
import type {
  Database,
  DatabaseServer,
  Describer,
  ResumedStatement,
  SavedState,
  Session,
  SessionResult,
  TableRows,
} from '../../servers/postgres/database.ts';
import { cacheDescriptions } from '../../servers/postgres/describe/description-cache.ts';
import { definesCode, effectsOf } from '../../servers/postgres/sql/statement-effects.ts';
import { invariantSessionPrefix } from '../../simulator/engine/expectations/custom-invariants.ts';
import { inspectAfter } from './inspection.ts';
import { type Route, routeBetween } from './route.ts';
import {
  emptyReply,
  type Query,
  type QueryResult,
  type Reply,
  type ServerState,
  type SqlTraits,
} from './server-state.ts';
import { databaseOfKey, nameOfKey } from './session-key.ts';
import { hideKeys, type SurrogateKey } from './surrogate-keys.ts';

interface DefinedDatabase {
  readonly name: string;
  readonly definition: string;
  readonly isOnly: boolean;
  readonly hasCode: boolean;
  readonly describe: Describer;
  database: Database;
}

/** Generated UUIDs come from a counter in the server. */
const counterPattern = /uuid/i;

/** Whether the query only ends a wait and has no reply of its own. */
function isInterruption({ kind }: Query): boolean {
  return kind === 'close' || kind === 'cancel';
}

/**
 * The real server behind the cache. It can return to any earlier state by restoring a baseline and replaying the
 * queries since. Cache hits do not reach it, so it lags behind the run and catches up on the next miss.
 */
export class BackingServer {
  readonly server: DatabaseServer;
  /** If not empty, these columns hold all of the server's counter values, and replies hide them. */
  private hiddenKeys: readonly SurrogateKey[];
  readonly #definedDatabases: DefinedDatabase[] = [];
  readonly #sessions = new Map<string, Session>();
  /** By session key. The LISTEN of a baseline has no scope, but must reopen the same kind of session. */
  readonly #scopes = new Map<string, Query['scope']>();
  /** Whether rows may contain values from counters: sequences, generated UUIDs, transaction ids. */
  hasCounters = false;
  traits: SqlTraits = { observesSessions: false, locksTables: false };
  /** If true, the databases must be recreated before the next query. */
  #isReleased = false;
  #current: ServerState | null = null;
  #setup: { readonly hasCounters: boolean; readonly text: string } | null = null;

  constructor(server: DatabaseServer, hiddenKeys: readonly SurrogateKey[]) {
    this.server = server;
    this.hiddenKeys = hiddenKeys;
  }

  get databases(): readonly { readonly name: string; readonly initial: readonly TableRows[] }[] {
    return this.#definedDatabases.map(({ database }) => database);
  }

  async define(name: string, definition: string, isOnly: boolean): Promise<Database> {
    if (this.#definedDatabases.length === 0) await this.#resetServer();
    else if (this.#isReleased) await this.#recreateDatabases();
    const database = await this.server.createDatabase(name, definition, isOnly).catch((error: unknown) => {
      // A rejected definition leaves its database behind, and a later run may try it again.
      this.release();
      throw error;
    });
    // Initial rows reach the trace with their real keys.
    const hasHiddenKey = (table: string) => this.hiddenKeys.some((key) => key.table === table);
    const hasInitialKeys = database.initial.some(({ table, rows }) => rows.length > 0 && hasHiddenKey(table));
    if (hasInitialKeys || this.traits.transactionIds) this.hiddenKeys = [];
    // A description depends only on the schema, so the server can be in any state.
    const describe = cacheDescriptions(async (statement) => {
      if (this.#isReleased) await this.#recreateDatabases();
      // While a table is locked, a description uses up a transaction id.
      if (this.traits.transactionIds) this.forgetState();
      return this.database(name).describe(statement);
    });
    this.#definedDatabases.push({ name, definition, isOnly, hasCode: definesCode(definition), describe, database });
    return database;
  }

  /** The database at `index`, if its name and definition match. */
  findDatabase(index: number, name: string, definition: string): Database | null {
    const definedDatabase = this.#definedDatabases[index];
    return definedDatabase?.name === name && definedDatabase.definition === definition
      ? definedDatabase.database
      : null;
  }

  /** Hands the server over to other code, which may drop its databases and sessions. */
  release(): void {
    this.#isReleased = true;
    this.#sessions.clear();
    this.forgetState();
  }

  async #resetServer(): Promise<void> {
    await this.server.reset();
    if (this.traits.transactionIds) this.server.relocateTransactionIds?.();
  }

  async #recreateDatabases(): Promise<void> {
    await this.#resetServer();
    for (const defined of this.#definedDatabases)
      defined.database = await this.server.createDatabase(defined.name, defined.definition, defined.isOnly);
    this.#isReleased = false;
  }

  /** Saves a baseline. No transaction may be open. */
  async save(): Promise<SavedState> {
    const saved = await this.server.save();
    this.#detectCounters(saved);
    return saved;
  }

  #detectCounters(saved: SavedState): void {
    if (this.hiddenKeys.length > 0) return;
    // One sequence always exists: the one that generates UUIDs.
    this.hasCounters ||=
      saved.sequences.length > 1 ||
      this.traits.generatesValues ||
      this.traits.transactionIds !== undefined ||
      this.#definedDatabases.some(({ definition }) => counterPattern.test(definition));
  }

  /**
   * What its replies depend on, besides the rows and the statements. Null if that includes the server's own past: hidden
   * keys depend on earlier rollbacks, and transaction ids and pids on all earlier work.
   */
  describeSetup(): string | null {
    const { traits, hasCounters } = this;
    if (this.hiddenKeys.length > 0 || traits.transactionIds || traits.observesSessions) return null;
    if (this.#setup?.hasCounters !== hasCounters) {
      const definitions = this.#definedDatabases.map(({ name, definition, isOnly }) => [name, definition, isOnly]);
      this.#setup = { hasCounters, text: JSON.stringify([definitions, traits, hasCounters]) };
    }
    return this.#setup.text;
  }

  /** Call this in place of `run` and `save` if their results are known. The server stays where it is. */
  skip(query: Query, saved: SavedState | undefined): void {
    this.#scopes.set(query.session, query.scope);
    if (saved) this.#detectCounters(saved);
  }

  /** Records that the server is now in `state`. */
  markAt(state: ServerState): void {
    // The first `nextval()` after a restore takes a transaction id. To make replays exact, always start with a restore.
    const needsRestore = this.traits.transactionIds && this.#current?.baseline.saved !== state.baseline.saved;
    this.#current = needsRestore ? null : state;
  }

  /** Forces a restore before the next query. */
  forgetState(): void {
    this.#current = null;
  }

  /** Puts the server into `state` by the shortest route. */
  async moveTo(state: ServerState): Promise<void> {
    if (this.#isReleased) await this.#recreateDatabases();
    const { saved, queriesSince, contendedQueries } = state.baseline;
    const route = this.#routeTo(state);
    // The replies are already known, so send all queries without waiting for each.
    const inFlight: Promise<unknown>[] = [];
    if (!route) inFlight.push(this.server.restore(saved));
    for (const key of route ? route.sessionsToClose : [...this.#sessions.keys()]) {
      inFlight.push(assertDefined(this.#sessions.get(key), `session ${key}`).close());
      this.#sessions.delete(key);
    }
    for (const query of route ? route.queries : queriesSince) {
      if (isInterruption(query)) inFlight.push(this.#interrupt(query));
      else inFlight.push(...this.#execute(query, { mayWait: contendedQueries.includes(query) }));
    }
    await Promise.all(inFlight);
    this.#current = state;
  }

  /** The route from the current state; null if there is none. */
  #routeTo(state: ServerState): Route | null {
    const route = this.#current && routeBetween(this.#current, state);
    // A rollback does not reset counters.
    const needsRollback = route !== null && route.sessionsToClose.length > 0;
    return this.hasCounters && needsRollback ? null : route;
  }

  /** Runs a query. The server must be in `state`. */
  async run(query: Query, state: ServerState): Promise<QueryResult> {
    const { open } = state;
    this.#scopes.set(query.session, query.scope);
    const inspectionBefore = state.conflicts && (await this.server.inspect([]));
    // The route to this state may have repeated earlier notifications.
    this.#takeDeliveries();
    const executed = await this.#send(query);
    const deliveries = this.#takeDeliveries();
    const reply = {
      ...executed,
      changes: this.#hideKeys(executed.changes),
      resumed: this.#withSessionKeys(executed.resumed),
    };
    const uncommitted = [await this.#readWrites(query, reply)];
    for (const resumed of reply.resumed) {
      const blockedQuery = open.find(({ session }) => session === resumed.session)?.blockedQuery;
      uncommitted.push(await this.#readWrites(blockedQuery ?? query, resumed));
    }
    const { hasCode, definition } = this.#definitionOf(query.database);
    const inspected = {
      server: this.server,
      sessions: this.#sessions,
      code: hasCode ? definition : null,
      observesSessions: this.traits.observesSessions,
      hasListeners: this.traits.listens === true,
    };
    const effects = await inspectAfter(inspected, query, state, inspectionBefore);
    const report = effects.sessions.find(({ session }) => session === query.session);
    const isEmpty = report !== undefined && !report.hidden && !report.holdsLocks && !report.keepsSnapshot;
    const holdsNothing = isEmpty && this.#mayHoldNothing(query, reply);
    if (holdsNothing) await this.#sessionOf(query).rollback();
    const sequences = effects.usesCounter || reply.resumed.length > 0 ? await this.#readSequences() : null;
    return { reply, deliveries, uncommitted, holdsNothing, sequences, ...effects };
  }

  /**
   * Null if the values do not matter, or do not describe the sequences: TRUNCATE can restart one within a transaction,
   * and earlier calls decide whether `nextval()` takes a transaction id.
   */
  async #readSequences(): Promise<string | null> {
    const { locksTables, transactionIds } = this.traits;
    if (!this.hasCounters || locksTables || transactionIds || !this.server.readSequences) return null;
    return JSON.stringify(await this.server.readSequences());
  }

  #takeDeliveries(): QueryResult['deliveries'] {
    return [...this.#sessions].flatMap(([session, { notifications }]) =>
      notifications.splice(0).map((notification) => ({ session, ...notification })),
    );
  }

  async #send(query: Query): Promise<SessionResult> {
    if (isInterruption(query)) return { ...emptyReply(''), resumed: await this.#interrupt(query) };
    const replies = await Promise.all(this.#execute(query, { mayWait: true }));
    return assertDefined(replies.at(-1), 'reply');
  }

  /** Whether this is an invariant's read-only query, which no open transaction can affect or notice. */
  isRowCheck({ kind, session }: Query): boolean {
    return (
      this.traits.checksOnlyRows === true && kind === 'execute' && nameOfKey(session).startsWith(invariantSessionPrefix)
    );
  }

  /** Whether the query began a transaction, and can have left nothing in it that PostgreSQL does not report. */
  #mayHoldNothing(query: Query, { answer, transaction }: Reply): boolean {
    const { kind, text, begin, database } = query;
    if (kind !== 'execute' || !begin || answer.kind !== 'done' || transaction !== 'open') return false;
    if (this.isRowCheck(query)) return true;
    if (this.traits.locksTables || this.#definitionOf(database).hasCode) return false;
    const { isPlain, mayUseCounter } = effectsOf(text);
    return isPlain && !(mayUseCounter && this.hasCounters);
  }

  /** Reads a session's uncommitted changes after a statement, unless the statement and its reply determine them. */
  async #readWrites(query: Query, { answer, transaction }: Omit<Reply, 'resumed'>): Promise<readonly RowChange[]> {
    const isDetermined =
      !this.hasCounters && !this.#definitionOf(query.database).hasCode && effectsOf(query.text).hasFixedWrites;
    return isDetermined || transaction !== 'open' || answer.kind === 'blocked' ? [] : this.uncommitted(query.session);
  }

  /** Sends the deferred BEGIN, if any, and then the statement. Returns the replies in that order. */
  #execute(query: Query, { mayWait }: { readonly mayWait: boolean }): Promise<SessionResult>[] {
    const { kind, text, parameters, begin, clock } = query;
    const session = this.#sessionOf(query);
    const replies: Promise<SessionResult>[] = [];
    this.server.allowWaits?.(false);
    if (begin) {
      this.server.setClock(begin.at);
      replies.push(...begin.statements.map((statement) => session.execute(statement)));
    }
    this.server.setClock(clock);
    if (mayWait) this.server.allowWaits?.(true);
    replies.push(kind === 'raise' ? session.raise(text) : session.execute(text, parameters));
    if (!mayWait) this.server.allowWaits?.(true);
    return replies;
  }

  #interrupt(query: Query): Promise<readonly ResumedStatement[]> {
    const session = this.#sessionOf(query);
    this.server.setClock(query.clock);
    if (query.kind === 'cancel') return session.cancel(query.text, query.parameters[0] ?? '');
    this.#sessions.delete(query.session);
    return session.close();
  }

  #sessionOf({ session: key, database, scope = this.#scopes.get(key) }: Query): Session {
    const open = (target: Database) =>
      scope === 'driver' ? target.driverSession(nameOfKey(key)) : target.session(nameOfKey(key), scope);
    const session = this.#sessions.get(key) ?? open(this.database(database));
    this.#sessions.set(key, session);
    return session;
  }

  async uncommitted(key: string): Promise<readonly RowChange[]> {
    return this.#hideKeys(await assertDefined(this.#sessions.get(key), `session ${key}`).uncommitted());
  }

  #hideKeys(changes: readonly RowChange[]): readonly RowChange[] {
    const keys = this.hiddenKeys;
    if (keys.length === 0) return changes;
    return changes.map((change) => {
      const { table, before, after } = change;
      return {
        ...change,
        before: before && hideKeys(keys, table, before),
        after: after && hideKeys(keys, table, after),
      };
    });
  }

  database(name: string): Database {
    return this.#definitionOf(name).database;
  }

  describerFor(database: string): Describer {
    return this.#definitionOf(database).describe;
  }

  #definitionOf(database: string): DefinedDatabase {
    const definedDatabase = this.#definedDatabases.find(({ name }) => name === database);
    return assertDefined(definedDatabase, `database ${database}`);
  }

  #withSessionKeys(resumed: readonly ResumedStatement[]): Reply['resumed'] {
    const keys = new Map([...this.#sessions].map(([key, session]) => [session, key]));
    return resumed.map(({ session, ...rest }) => {
      const key = assertDefined(keys.get(session), `session ${session.name}`);
      return { ...rest, changes: this.#hideKeys(rest.changes), session: key, database: databaseOfKey(key) };
    });
  }
}
