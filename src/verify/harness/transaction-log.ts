import type { Statement } from '../../servers/wire/postgres-proxy/statements.ts';

/** The statements of a transaction block in order, without its BEGIN. */
export type Transaction = readonly { readonly shape: string; readonly kind: Statement['kind'] }[];

/** These limits bound memory use. */
const limits = { transactions: 1000, statements: 100 };

/** Records the transaction blocks that write. */
export class TransactionLog {
  readonly #openBySession = new WeakMap<object, Transaction[number][]>();
  readonly #transactions: Transaction[] = [];

  record({ kind, writesBefore }: Statement, shape: string, session: object): void {
    if (writesBefore === null) {
      this.#openBySession.delete(session);
      return;
    }
    const transaction = this.#openBySession.get(session) ?? [];
    this.#openBySession.set(session, transaction);
    if (transaction.length < limits.statements) transaction.push({ shape, kind });
    const isFirstWrite = kind === 'write' && writesBefore === 0;
    if (isFirstWrite && this.#transactions.length < limits.transactions) this.#transactions.push(transaction);
  }

  /** Returns the transactions since the previous call, and forgets them. */
  drain(): Transaction[] {
    return this.#transactions.splice(0);
  }
}
