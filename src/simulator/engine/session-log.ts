import { parseRowCount, type RowChange } from '../../common/model/sql.ts';
import type { SessionResult } from '../../servers/postgres/database.ts';
import { isString, someCodeToken } from '../../servers/postgres/sql/code.ts';
import { describeStatement } from '../../servers/postgres/sql/statement.ts';
import { usesTransactionIds } from '../../servers/postgres/sql/transaction-ids.ts';
import type { TraceEvent } from '../trace/event.ts';
import { maxUncommittedRows, type SessionHistory, type TransactionChange } from '../trace/session-history.ts';

/** The part of a `Connection` that the log reads. */
export interface LoggedConnection {
  readonly name: string;
  readonly owner: string;
  readonly database: { readonly name: string };
  readonly session: { uncommitted(): Promise<readonly RowChange[]> };
  readonly inTransaction: boolean;
  readonly sessionEnded: boolean;
}

const isolationSetting = /transaction_isolation$/i;

/**
 * Whether an extra query could change a run that uses this SQL: transaction ids are numbered in the order they are
 * read, and a SERIALIZABLE read takes predicate locks. If so, uncommitted rows are read only at the end of each step.
 */
function isAffectedByExtraQueries(sql: string): boolean {
  if (usesTransactionIds(sql)) return true;
  return someCodeToken(sql, (tokens, index) => {
    const value = tokens[index]?.value.toLowerCase();
    if (!isString(tokens[index])) return value === 'oid' || value === 'oidvector' || value === 'serializable';
    // A string counts only as the value in `transaction_isolation = 'serializable'` or a similar `set_config` call.
    const settingName = tokens[index - 2]?.value ?? '';
    return value === 'serializable' && isolationSetting.test(settingName);
  });
}

/**
 * Tracks open transactions statement by statement. This needs extra queries, so it is used only for runs that produce a
 * diagram.
 */
export class SessionLog {
  readonly history = {
    targets: new Map<number, { readonly database: string; readonly session: string }>(),
    operationsByStep: [] as ReadonlySet<number>[],
    transactions: new Map<TraceEvent, readonly TransactionChange[]>(),
  } satisfies SessionHistory;
  readonly #rows = new Map<LoggedConnection, readonly RowChange[]>();
  readonly #reported = new Map<LoggedConnection, TransactionChange>();
  #canQuery: boolean;

  constructor(schemas: readonly string[]) {
    this.#canQuery = !schemas.some(isAffectedByExtraQueries);
  }

  addOperation(id: number, { database, name }: LoggedConnection): void {
    this.history.targets.set(id, { database: database.name, session: name });
  }

  async addStatement(connection: LoggedConnection, statement: string, executed: SessionResult): Promise<void> {
    const { answer, transaction, resumed, changes } = executed;
    this.#canQuery &&= !isAffectedByExtraQueries(statement);
    const hasCommitted = changes.length > 0;
    const rows = hasCommitted ? [] : (this.#rows.get(connection) ?? []);
    this.setRows(connection, rows);
    if (!this.#canQuery || transaction !== 'open' || answer.kind !== 'done' || resumed.length > 0) return;
    // A query right after BEGIN or SET would take the transaction's snapshot too early.
    const mayHaveWritten = parseRowCount(answer.result.tag) !== null && rows.length < maxUncommittedRows;
    const mayHaveUndone = () => rows.length > 0 && describeStatement(statement).kind === 'rollback-to';
    if (mayHaveWritten || mayHaveUndone()) this.setRows(connection, await connection.session.uncommitted());
  }

  setRows(connection: LoggedConnection, uncommittedRows: readonly RowChange[]): void {
    const rows = uncommittedRows.slice(0, maxUncommittedRows);
    if (JSON.stringify(rows) !== JSON.stringify(this.#rows.get(connection))) this.#rows.set(connection, rows);
  }

  /** Records what has changed since the previous event. */
  addEvent(event: TraceEvent): void {
    const changes: TransactionChange[] = [];
    for (const [connection, uncommittedRows] of this.#rows) {
      const { inTransaction, database, owner, sessionEnded } = connection;
      const lastReported = this.#reported.get(connection);
      const rows = inTransaction ? uncommittedRows : null;
      if (!rows) this.#rows.delete(connection);
      const reportedRows = lastReported?.rows ?? null;
      if (rows === reportedRows) continue;
      const session = lastReported?.session ?? this.#freeName(connection.name);
      const change = { database: database.name, owner, session, rows, sessionEnded };
      changes.push(change);
      if (rows) this.#reported.set(connection, change);
      else this.#reported.delete(connection);
    }
    if (changes.length > 0) this.history.transactions.set(event, changes);
  }

  /** Picks an unused session name. A lost session can remain open after its owner reconnects under the same name. */
  #freeName(name: string): string {
    const namesInUse = new Set([...this.#reported.values()].map(({ session }) => session));
    let candidate = name;
    for (let number = 2; namesInUse.has(candidate); number++) candidate = `${name} (${number})`;
    return candidate;
  }
}
