import type { RowChange } from '../../../common/model/sql.js';
import { messageType } from '../../postgres/framing.js';
import { isWord, splitStatements } from '../../postgres/sql/split.js';
import { encodeMessage } from '../postgres-framing/messages.js';
import type { Gatekeeper } from './gatekeeper.js';
import type { ProxyEvent } from './proxy-event.js';

export interface PreparedTransaction {
  readonly name: string;
  readonly transaction: string;
  readonly rows: readonly RowChange[];
}

/** Tracks a database's prepared transactions, which any session may commit or roll back. */
export class PreparedTransactions {
  readonly #waiting = new Set<PreparedTransaction>();

  constructor(
    private readonly gatekeeper: Gatekeeper,
    private readonly report: (event: ProxyEvent) => void,
  ) {}

  add(prepared: PreparedTransaction): void {
    this.#waiting.add(prepared);
  }

  /** The transaction that `text` commits, if that is a COMMIT PREPARED. */
  committedBy(text: string): PreparedTransaction | null {
    if (this.#waiting.size === 0) return null;
    const [statement, second] = splitStatements(text);
    const [verb, object, name] = statement?.tokens ?? [];
    if (second || !isWord(verb, 'commit') || !isWord(object, 'prepared')) return null;
    return [...this.#waiting].find((transaction) => transaction.name === name?.value) ?? null;
  }

  /** Asks the server which prepared transactions ended, and reports each commit once. */
  async settle(): Promise<void> {
    for (const prepared of [...this.#waiting]) {
      const status = await this.gatekeeper.queryStatus(prepared.transaction);
      if (status !== 'in progress' && this.#waiting.delete(prepared) && status === 'committed')
        this.report({ kind: 'committed', rows: prepared.rows });
    }
  }
}

/**
 * Returns the transaction name if the statement at index `tags` of `query` is a PREPARE TRANSACTION, and null
 * otherwise.
 */
export function preparedName(query: string, tags: number): string | null {
  const statements = splitStatements(query);
  // An Execute always has one statement, regardless of how many command tags preceded it.
  const [verb, object, name] = statements[statements.length === 1 ? 0 : tags]?.tokens ?? [];
  return isWord(verb, 'prepare') && isWord(object, 'transaction') ? (name?.value ?? null) : null;
}

/**
 * Builds a replacement for a Query or Execute that is certain to fail: its text is neither valid SQL nor a portal name.
 */
export function failingRequest(request: Buffer): Buffer {
  const type = messageType(request);
  return encodeMessage(type, Buffer.from('refused by inbox-sim\0'), Buffer.alloc(type === 'E' ? 4 : 0));
}
