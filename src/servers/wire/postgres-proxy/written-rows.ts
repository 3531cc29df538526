import type { RowChange } from '../../../common/model/sql.ts';
import { parseRowText } from '../../postgres/changes/row-text.ts';
import { reportLimits } from './proxy-limits.ts';
import { reportedName, type Upstream } from './upstream.ts';

type RowMessage = [
  transaction: string,
  number: number,
  table: string,
  kind: RowChange['kind'],
  before: string | null,
  after: string | null,
];

export interface GateMessage {
  readonly transaction: string;
  readonly isolation: string;
  /** A WAL position after the rows and before the commit record. */
  readonly position: string;
  /** The current query. Empty unless it may contain a PREPARE TRANSACTION. */
  readonly query: string;
  readonly rows: readonly RowChange[];
}

/** Collects the rows that a session's transaction wrote, from the trigger messages defined in gate-sql.ts. */
export class WrittenRows {
  private readonly upstream: Upstream;
  #transaction = '';
  #rows: RowChange[] = [];
  #bytes = 0;

  constructor(upstream: Upstream) {
    this.upstream = upstream;
  }

  /** Records a written row, and returns its transaction id. */
  add(message: string): string {
    const [transaction, rowNumber, localTableName, kind, before, after]: RowMessage = JSON.parse(
      Buffer.from(message, 'hex').toString(),
    );
    const table = reportedName(this.upstream, localTableName);
    if (transaction !== this.#transaction) this.clear();
    this.#transaction = transaction;
    const hexDigitsPerByte = 2;
    this.#bytes += message.length / hexDigitsPerByte;
    const parseRow = (text: string | null) =>
      text === null || this.#bytes > reportLimits.bytes ? null : parseRowText(text);
    // A row number is reused after a rollback to a savepoint undoes that row.
    this.#rows.splice(rowNumber - 1, Infinity, { table, kind, before: parseRow(before), after: parseRow(after) });
    return transaction;
  }

  /** Parses the gate's message. The row count is missing after RESET ALL. */
  parseGateMessage(message: string): GateMessage {
    const [transaction = '', count, isolation = '', position = '0/0', queryHex = ''] = message.split(',');
    const query = Buffer.from(queryHex, 'hex').toString();
    return { transaction, isolation, position, query, rows: this.#rows.slice(0, count ? Number(count) : undefined) };
  }

  clear(): void {
    this.#rows = [];
    this.#bytes = 0;
  }
}
