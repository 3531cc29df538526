import pg from 'pg';
import type { Row, SqlFailure, SqlValue } from '../../model/sql.js';
import type { TransactionStatus } from '../backend-reply.js';
import type { TypedResult } from '../server-ids.js';

/** The part of the low-level connection of `pg` that is used here. */
interface Wire {
  readonly stream: { cork(): void; uncork(): void };
  query(text: string): void;
  parse(message: { text: string }): void;
  bind(message: { values: readonly SqlValue[] }): void;
  describe(message: { type: 'P' }): void;
  execute(message: object): void;
  sync(): void;
  sendCopyFail(reason: string): void;
  once(event: 'readyForQuery', listener: (message: { status: string }) => void): void;
}

export interface ExchangeReply {
  /** One for each statement that succeeded. */
  readonly results: readonly TypedResult[];
  readonly failure: SqlFailure | null;
  readonly status: TransactionStatus;
}

/**
 * One query and its reply. Like `pg-cursor`, it implements the Submittable interface of `pg`, which calls `submit` and
 * the `handle...` methods. Unlike an ordinary `pg` query, it keeps values as text and command tags in full.
 */
export class Exchange {
  /** Rejects only through {@link fail}; an SQL error resolves it with a `failure`. */
  readonly complete: Promise<ExchangeReply>;
  readonly #results: TypedResult[] = [];
  #columns: readonly string[] = [];
  #types: readonly number[] = [];
  #rows: Row[] = [];
  #failure: SqlFailure | null = null;
  #resolve: (answer: ExchangeReply) => void = () => {};
  #reject: (error: Error) => void = () => {};

  constructor(
    readonly text: string,
    /** Null for the simple query protocol, which takes several statements and no values. */
    readonly values: readonly SqlValue[] | null,
  ) {
    this.complete = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
  }

  get failure(): SqlFailure | null {
    return this.#failure;
  }

  /** Call this when the connection is lost. */
  fail(error: Error): void {
    this.#reject(error);
  }

  submit(connection: unknown): void {
    const wire = connection as Wire;
    wire.once('readyForQuery', ({ status }) =>
      this.#resolve({ results: this.#results, failure: this.#failure, status: status as TransactionStatus }),
    );
    if (this.values === null) {
      wire.query(this.text);
      return;
    }
    wire.stream.cork();
    wire.parse({ text: this.text });
    wire.bind({ values: this.values });
    wire.describe({ type: 'P' });
    wire.execute({});
    wire.sync();
    wire.stream.uncork();
  }

  handleRowDescription({ fields }: { fields: readonly { name: string; dataTypeID: number }[] }): void {
    this.#columns = fields.map(({ name }) => name);
    this.#types = fields.map(({ dataTypeID }) => dataTypeID);
  }

  handleDataRow({ fields }: { fields: Row }): void {
    this.#rows.push(fields);
  }

  handleCommandComplete({ text }: { text: string }): void {
    this.#results.push({ tag: text, columns: this.#columns, types: this.#types, rows: this.#rows });
    this.#columns = [];
    this.#types = [];
    this.#rows = [];
  }

  handleEmptyQuery(): void {
    this.#results.push({ tag: '', columns: [], types: [], rows: [] });
  }

  /** Ignores connection errors, which also arrive as the client's `error` event. */
  handleError(error: unknown): void {
    if (!(error instanceof pg.DatabaseError)) return;
    this.#failure ??= {
      code: error.code ?? 'XX000',
      constraint: error.constraint ?? null,
      message: error.message,
      position: error.position === undefined ? null : Number(error.position),
    };
  }

  /** Fails COPY ... FROM STDIN, as there is no data. The server ignores Sync during COPY, so it is sent again. */
  handleCopyInResponse(connection: unknown): void {
    const wire = connection as Wire;
    wire.sendCopyFail('no data');
    if (this.values !== null) wire.sync();
  }

  /** Discards the output of COPY ... TO STDOUT. */
  handleCopyData(): void {}

  handlePortalSuspended(): void {}

  handleReadyForQuery(): void {}
}
