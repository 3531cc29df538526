// Derives the next server state from a query and its reply.

import { assertDefined } from '../../common/base/assert.ts';
import { scenarioStart } from '../../common/base/time.ts';
import type { Row, RowChange } from '../../common/model/sql.ts';
import type { TableRows } from '../../servers/postgres/database.ts';
import { identifier } from '../../servers/postgres/sql/quote.ts';
import { effectsOf } from '../../servers/postgres/sql/statement-effects.ts';
import { historyAfter } from './history.ts';
import type {
  CommittedRows,
  Conflicts,
  NewState,
  OpenTransaction,
  Query,
  QueryResult,
  Reply,
  ServerState,
  SessionState,
} from './server-state.ts';
import { databaseOfKey } from './session-key.ts';
import { describeTransaction, fingerprintReply, observablePart } from './state-key.ts';

export function collectInitialRows(
  databases: readonly { name: string; initial: readonly TableRows[] }[],
): CommittedRows {
  return new Map(
    databases.flatMap(({ name, initial }) =>
      initial.map(({ table, rows }) => [`${name}.${table}`, rows.map(serializeRow).sort()] as const),
    ),
  );
}

export function isAtRest({ open, sessions, writeLog }: NewState): boolean {
  return open.length === 0 && writeLog === null && [...sessions.values()].every(isRestorable);
}

function isRestorable({ hidden, lockCalls, settings }: SessionState): boolean {
  return !hidden && lockCalls.length === 0 && settings.length === 0;
}

/** Gives a state at rest its own baseline. A restore ends all subscriptions, so the baseline renews them. */
export function withBaseline(state: NewState, baseline: NewState['baseline']): NewState {
  const queriesSince = [...state.sessions].flatMap(([session, { channels }]) =>
    channels.map(
      (channel): Query => ({
        session,
        database: databaseOfKey(session),
        kind: 'execute',
        text: `LISTEN ${identifier(channel)}`,
        parameters: [],
        begin: null,
        clock: scenarioStart,
      }),
    ),
  );
  return { ...state, baseline: { ...baseline, queriesSince }, counters: JSON.stringify(baseline.saved.sequences) };
}

export function stateAfter(before: ServerState, query: Query, result: QueryResult): NewState {
  const { reply } = result;
  const [senderWrites, ...resumedWrites] = result.uncommitted;
  const change = new StateChange(before, result);
  if (query.kind === 'close') change.close(query.session);
  else if (query.kind !== 'cancel') change.send(query, senderWrites);
  for (const [index, resumed] of reply.resumed.entries())
    if (resumed.answer.kind !== 'blocked') change.resume(resumed, query, resumedWrites[index]);
  const { rows, open, waiting } = change;
  const modeledState = { open, sessions: change.sessionsAfter(query), conflicts: change.conflictsAfter() };
  const counterUse = result.usesCounter ? JSON.stringify([query.text, query.parameters]) : '';
  const { saved, queriesSince, contendedQueries } = before.baseline;
  const isContended = before.waiting.length > 0 || waiting.length > 0;
  return {
    ...modeledState,
    baseline: {
      saved,
      queriesSince: [...queriesSince, query],
      contendedQueries: isContended ? [...contendedQueries, query] : contendedQueries,
    },
    rows,
    waiting,
    history: historyAfter(before, query, modeledState),
    counters: result.sequences ?? before.counters + counterUse,
    nextTransactionId: before.nextTransactionId + result.usedIds,
    writeLog: writeLogAfter(before, query, result),
  };
}

function writeLogAfter({ writeLog, open }: ServerState, query: Query, result: QueryResult): NewState['writeLog'] {
  const { session, kind, text, parameters, begin, clock } = query;
  const ids = open.find((transaction) => transaction.session === session)?.ids ?? [];
  const affectsWrites = ids.length > 0 || result.usedIds > 0 || result.reply.resumed.length > 0;
  if (!writeLog || !affectsWrites) return writeLog;
  return [...writeLog, JSON.stringify([ids, kind, text, parameters, begin, clock, fingerprintReply(result.reply)])];
}

type Outcome = Omit<Reply, 'resumed'>;

const noSessionState: SessionState = { hidden: null, lockCalls: [], settings: [], channels: [], notifiers: [] };

/** Applies the statements that one query ran or resumed, in the order in which they finished. */
class StateChange {
  readonly before: ServerState;
  readonly result: QueryResult;
  rows: CommittedRows;
  open: readonly OpenTransaction[];
  waiting: readonly string[];
  readonly #sessions: Map<string, SessionState>;
  /** The transactions that have just ended, by session key. */
  readonly #ended = new Map<string, string>();

  constructor(before: ServerState, result: QueryResult) {
    this.before = before;
    this.result = result;
    this.rows = before.rows;
    this.open = before.open;
    this.waiting = before.waiting;
    this.#sessions = new Map(before.sessions);
  }

  close(session: string): void {
    this.open = this.open.filter((transaction) => transaction.session !== session);
    this.waiting = this.waiting.filter((key) => key !== session);
    this.#sessions.delete(session);
  }

  send(query: Query, uncommitted: unknown): void {
    const { session, database, text } = query;
    const { reply, sessions, mayNotify } = this.result;
    const { rowsId } = this.before;
    const earlierTransaction = this.#transactionOf(session);
    const keepsSnapshot = sessions.some((report) => report.session === session && report.keepsSnapshot);
    const transaction = {
      session,
      database,
      // After COMMIT AND CHAIN, closing the session no longer undoes the earlier queries.
      firstQuery: earlierTransaction && reply.changes.length === 0 ? earlierTransaction.firstQuery : query,
      statements: earlierTransaction?.statements ?? [],
      ids: earlierTransaction?.ids ?? [],
      hasSavepoint: earlierTransaction?.hasSavepoint || (effectsOf(text).setsSavepoint && reply.answer.kind === 'done'),
      snapshot: earlierTransaction?.snapshot ?? (keepsSnapshot ? { rowsId, commits: [], isTaken: false } : null),
      isAborted: false,
      mayNotify: earlierTransaction?.mayNotify || mayNotify,
    };
    const isBlocked = reply.answer.kind === 'blocked';
    if (isBlocked) this.waiting = [...this.waiting, session];
    // A blocked statement keeps the snapshot that it started with. No reply shows the notifications that rows led to.
    const context = [query.clock, isBlocked ? rowsId : uncommitted, ...(mayNotify ? [rowsId] : [])];
    this.#record(transaction, query, reply, context);
  }

  resume(resumed: Reply['resumed'][number], { clock }: Query, uncommitted: readonly RowChange[] = []): void {
    const waiter = assertDefined(this.#transactionOf(resumed.session), 'waiting transaction');
    const { blockedQuery, rowsBeforeWait, ...transaction } = waiter;
    const query = assertDefined(blockedQuery, 'waiting query');
    this.waiting = this.waiting.filter((key) => key !== resumed.session);
    // A finished statement looks the same whether or not it waited, except for locks on rows that it then skipped.
    const mayKeepLocks =
      effectsOf(query.text).mayLockRows &&
      (!effectsOf(query.text).isPlain ||
        this.before.history !== null ||
        hasUnwrittenUpdate(assertDefined(rowsBeforeWait, 'rows'), this.rows, transaction.database, uncommitted));
    const keepsWait = mayKeepLocks || transaction.snapshot?.isTaken === false;
    const statements = keepsWait ? transaction.statements : transaction.statements.slice(0, -1);
    this.#record({ ...transaction, statements }, query, resumed, [
      clock,
      uncommitted,
      ...(transaction.mayNotify ? [[...this.rows]] : []),
    ]);
  }

  sessionsAfter({ session: sender }: Query): NewState['sessions'] {
    for (const { session, hidden, holdsLocks, channels } of this.result.sessions) {
      const {
        lockCalls,
        settings,
        notifiers,
        channels: earlierChannels,
      } = this.#sessions.get(session) ?? noSessionState;
      const addedSettings = session === sender ? this.result.localSettings : [];
      const state = {
        hidden,
        lockCalls: holdsLocks ? lockCalls : [],
        settings: [...new Set([...settings, ...addedSettings])].sort(),
        channels: channels ?? earlierChannels,
        notifiers: this.#transactionOf(session) ? notifiers : [],
      };
      if (!isRestorable(state) || state.channels.length > 0) this.#sessions.set(session, state);
      else this.#sessions.delete(session);
    }
    return this.#sessions;
  }

  conflictsAfter(): Conflicts | null {
    const { conflicts } = this.result;
    if (!conflicts) return null;
    const transactions = conflicts.transactions.map(({ earlierIndex, session }) => {
      if (session !== null) return this.#transactionOf(session)?.snapshot ? { session } : null;
      const earlierTransaction = this.before.conflicts?.transactions[earlierIndex] ?? null;
      if (!earlierTransaction || 'committed' in earlierTransaction) return earlierTransaction;
      const committed = this.#ended.get(earlierTransaction.session);
      return committed === undefined ? null : { committed };
    });
    return { ...conflicts, transactions };
  }

  #transactionOf(session: string): OpenTransaction | undefined {
    return this.open.find((transaction) => transaction.session === session);
  }

  /** Adds a statement to `transaction`, and applies its outcome. `context` is what else the statement depended on. */
  #record(transaction: OpenTransaction, query: Query, outcome: Outcome, context: unknown): void {
    const { session, database, snapshot } = transaction;
    const { kind, text, parameters, begin, clock } = query;
    const { answer, changes } = outcome;
    const { takesSnapshot, isLoneLockCall } = effectsOf(kind === 'execute' ? text : '');
    const commitsSeen = snapshot?.isTaken === false ? snapshot.commits.length : null;
    const { nextTransactionId, open, counters } = this.before;
    const { sequences } = this.result;
    // A statement may keep a value that no reply or row shows yet, as when it waits.
    const drawnFrom = sequences === null || sequences === counters ? null : counters;
    // A snapshot that outlasts this query tells which ids were in use when it was taken.
    const keepsNewSnapshot = snapshot?.isTaken === false || answer.kind === 'blocked';
    const idsSeen = keepsNewSnapshot ? [nextTransactionId, open.flatMap(({ ids }) => ids)] : null;
    const inputs = [kind, text, parameters, begin, clock, context, commitsSeen, idsSeen, drawnFrom];
    const statement = {
      text: JSON.stringify([...inputs, observablePart(answer)]),
      blockedBy: answer.kind === 'blocked' ? answer.by.toSorted() : [],
    };
    const updated = {
      ...transaction,
      statements: [...transaction.statements, statement],
      ids: [
        ...transaction.ids,
        ...Array.from({ length: this.result.usedIds }, (_, index) => nextTransactionId + index),
      ],
      snapshot: snapshot && { ...snapshot, isTaken: snapshot.isTaken || (takesSnapshot && answer.kind === 'done') },
    };
    if (answer.kind === 'blocked') this.#replace({ ...updated, blockedQuery: query, rowsBeforeWait: this.before.rows });
    else if (outcome.transaction === 'none') this.#end(updated);
    else if (outcome.transaction === 'open' || transaction.hasSavepoint) this.#replace(updated);
    else this.#replace({ ...updated, statements: [], ids: [], snapshot: null, isAborted: true });
    if (isLoneLockCall && answer.kind !== 'blocked') {
      const state = this.#sessions.get(session) ?? noSessionState;
      const call = JSON.stringify([text, parameters, observablePart(answer)]);
      this.#sessions.set(session, { ...state, lockCalls: [...state.lockCalls, call] });
    }
    if (changes.length > 0) this.#commit(database, changes);
    const hasCommitted = outcome.transaction === 'none' && answer.kind === 'done' && answer.result.tag !== 'ROLLBACK';
    if (updated.mayNotify && (hasCommitted || changes.length > 0)) this.#addNotifier(updated);
  }

  #addNotifier(notifier: OpenTransaction): void {
    for (const { session, database } of this.open) {
      const state = this.#sessions.get(session);
      if (!state?.channels.length || database !== notifier.database) continue;
      const notifiers = [...new Set([...state.notifiers, describeTransaction(notifier)])].sort();
      this.#sessions.set(session, { ...state, notifiers });
    }
  }

  #replace(transaction: OpenTransaction): void {
    const index = this.open.findIndex(({ session }) => session === transaction.session);
    this.open = index < 0 ? [...this.open, transaction] : this.open.with(index, transaction);
  }

  #end(transaction: OpenTransaction): void {
    this.open = this.open.filter(({ session }) => session !== transaction.session);
    if (transaction.snapshot) this.#ended.set(transaction.session, describeTransaction(transaction));
  }

  #commit(database: string, changes: readonly RowChange[]): void {
    this.rows = applyChanges(this.rows, database, changes);
    this.open = this.open.map((transaction) => {
      const { snapshot } = transaction;
      if (!snapshot) return transaction;
      const commits = [...snapshot.commits, JSON.stringify([database, changes])];
      return { ...transaction, snapshot: { ...snapshot, commits } };
    });
  }
}

/**
 * Whether a row may have been updated between `earlier` and `later`, and is not among those that `writes` replace. Only
 * such a row can be locked and then skipped, because only its new version is checked against the condition again.
 */
function hasUnwrittenUpdate(
  earlier: CommittedRows,
  later: CommittedRows,
  database: string,
  writes: readonly RowChange[],
): boolean {
  return [...later].some(([name, rows]) => {
    const earlierRows = earlier.get(name) ?? [];
    if (rows === earlierRows || subtractRows(earlierRows, rows).length === 0) return false;
    const replacedRows = writes.flatMap(({ table, before }) =>
      before && `${database}.${table}` === name ? serializeRow(before) : [],
    );
    return subtractRows(rows, [...earlierRows, ...replacedRows]).length > 0;
  });
}

/** Removes one equal row for each of `others`. */
function subtractRows(rows: readonly string[], others: readonly string[]): string[] {
  const counts = new Map<string, number>();
  for (const row of others) counts.set(row, (counts.get(row) ?? 0) + 1);
  return rows.filter((row) => {
    const count = counts.get(row) ?? 0;
    counts.set(row, count - 1);
    return count <= 0;
  });
}

function serializeRow(row: Row): string {
  return JSON.stringify(row);
}

function applyChanges(rows: CommittedRows, database: string, changes: readonly RowChange[]): CommittedRows {
  const changed = new Map(rows);
  for (const { table, kind, before, after } of changes) {
    const name = `${database}.${table}`;
    const texts = kind === 'truncate' ? [] : [...(changed.get(name) ?? [])];
    if (before) texts.splice(texts.indexOf(serializeRow(before)), 1);
    if (after) texts.push(serializeRow(after));
    changed.set(name, texts.sort());
  }
  return changed;
}
