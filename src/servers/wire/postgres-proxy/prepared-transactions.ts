import type { RowChange } from '../../../common/model/sql.ts';
import { messageType } from '../../postgres/framing.ts';
import { isWord, splitStatements } from '../../postgres/sql/split.ts';
import { requestType } from '../postgres-framing/message-types.ts';
import { encodeMessage } from '../postgres-framing/messages.ts';
import type { Gatekeeper } from './gatekeeper.ts';
import type { ProxyEvent } from './proxy-event.ts';

export interface PreparedTransaction {
  readonly name: string;
  readonly transaction: string;
  readonly rows: readonly RowChange[];
}

/** Tracks a database's prepared transactions, which any session may commit or roll back. */
export class PreparedTransactions {
  private readonly gatekeeper: Gatekeeper;
  private readonly report: (event: ProxyEvent) => void;
  readonly #pendingTransactions = new Set<PreparedTransaction>();

  constructor(gatekeeper: Gatekeeper, report: (event: ProxyEvent) => void) {
    this.gatekeeper = gatekeeper;
    this.report = report;
  }

  add(prepared: PreparedTransaction): void {
    this.#pendingTransactions.add(prepared);
  }

  /** The transaction that `text` commits, if that is a COMMIT PREPARED. */
  findCommittedBy(text: string): PreparedTransaction | null {
    if (this.#pendingTransactions.size === 0) return null;
    const [statement, secondStatement] = splitStatements(text);
    const [verb, object, name] = statement?.tokens ?? [];
    if (secondStatement || !isWord(verb, 'commit') || !isWord(object, 'prepared')) return null;
    return [...this.#pendingTransactions].find((transaction) => transaction.name === name?.value) ?? null;
  }

  /** Asks the server which prepared transactions ended, and reports each commit once. */
  async reportEnded(): Promise<void> {
    for (const prepared of [...this.#pendingTransactions]) {
      const status = await this.gatekeeper.queryStatus(prepared.transaction);
      if (status === 'in progress') continue;
      // Another session may have handled it during the query.
      const wasPending = this.#pendingTransactions.delete(prepared);
      if (wasPending && status === 'committed') this.report({ kind: 'committed', rows: prepared.rows });
    }
  }
}

/**
 * Returns the transaction name if the statement at `statementIndex` in `query` is a PREPARE TRANSACTION, and null
 * otherwise.
 */
export function parsePreparedName(query: string, statementIndex: number): string | null {
  const statements = splitStatements(query);
  // An Execute always has one statement, regardless of how many command tags preceded it.
  const statement = statements.length === 1 ? statements[0] : statements[statementIndex];
  const [verb, object, name] = statement?.tokens ?? [];
  return isWord(verb, 'prepare') && isWord(object, 'transaction') ? (name?.value ?? null) : null;
}

/** The first word of a failing request, which PostgreSQL quotes in its error. */
export const failingRequestMarker = 'refused';

/**
 * Builds a replacement for a Query or Execute that is certain to fail: its text is neither valid SQL nor a portal name.
 */
export function buildFailingRequest(request: Buffer): Buffer {
  const type = messageType(request);
  const rowLimitField = Buffer.alloc(type === requestType.execute ? 4 : 0);
  return encodeMessage(type, Buffer.from(`${failingRequestMarker} by inbox-sim\0`), rowLimitField);
}
