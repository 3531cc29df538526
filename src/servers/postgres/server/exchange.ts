import pg from 'pg';
import type { ErrorFields, Row, SqlFailure, SqlNotice } from '../../../common/model/sql.ts';
import type { BackendReply, BoundValue, TransactionStatus } from '../backend-reply.ts';
import { copyMessages } from '../copy-messages.ts';
import { bindMessage } from '../driver/binary-columns.ts';
import { copyErrorFields, describedResult, recordReportedSetting } from '../driver/driver-reply.ts';
import type { TypedResult } from '../server-ids.ts';

type ParameterListener = (message: { dataTypeIDs: number[] }) => void;
type SettingListener = (message: { parameterName: string; parameterValue: string }) => void;

/** The part of the low-level connection of `pg` that is used here. */
interface PgConnection {
  readonly stream: { cork(): void; uncork(): void; write(bytes: Uint8Array): void };
  query(text: string): void;
  parse(message: { text: string; types: readonly number[] }): void;
  describe(message: { type: 'P' | 'S' }): void;
  execute(message: object): void;
  sync(): void;
  sendCopyFail(reason: string): void;
  on(event: 'parameterDescription', listener: ParameterListener): void;
  on(event: 'parameterStatus', listener: SettingListener): void;
  off(event: string, listener: ParameterListener | SettingListener): void;
  once(event: 'readyForQuery', listener: (message: { status: string }) => void): void;
}

type ExchangeReply = Omit<BackendReply, 'overflow'>;

/** A `script` uses the simple query protocol, which takes several statements and no values. */
export interface Query {
  readonly kind: 'script' | 'statement' | 'describe';
  readonly text: string;
  /** The data for each COPY ... FROM STDIN of a script. */
  readonly copyData?: readonly string[];
  readonly values?: readonly BoundValue[];
  readonly types?: readonly number[];
  readonly binaryColumns?: readonly boolean[];
}

/**
 * One query and its reply. Like `pg-cursor`, it implements the Submittable interface of `pg`, which calls `submit` and
 * the `handle...` methods. Unlike an ordinary `pg` query, it keeps values as text and command tags in full.
 */
export class Exchange {
  readonly query: Query;
  /** Rejects only through {@link fail}; an SQL error resolves it with a `failure`. */
  readonly complete: Promise<ExchangeReply>;
  readonly notices: SqlNotice[] = [];
  readonly #results: TypedResult[] = [];
  #columns: readonly string[] | null = null;
  #errorFields: ErrorFields = {};
  #types: readonly number[] = [];
  #copyCount = 0;
  #rows: Row[] = [];
  #failure: SqlFailure | null = null;
  #resolve: (answer: ExchangeReply) => void = () => {};
  #reject: (error: Error) => void = () => {};

  constructor(query: Query) {
    this.query = query;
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
    const wire = connection as PgConnection;
    const { kind, text, values = [], types = [], binaryColumns = [] } = this.query;
    let parameterTypes: readonly number[] | null = null;
    const onParameters: ParameterListener = ({ dataTypeIDs }) => {
      parameterTypes = dataTypeIDs;
    };
    const onSetting: SettingListener = ({ parameterName, parameterValue }) =>
      recordReportedSetting(this.#results, parameterName, parameterValue);
    wire.on('parameterDescription', onParameters);
    wire.on('parameterStatus', onSetting);
    wire.once('readyForQuery', ({ status }) => {
      wire.off('parameterDescription', onParameters);
      wire.off('parameterStatus', onSetting);
      const results = parameterTypes ? [describedResult(parameterTypes, this.#columns, this.#types)] : this.#results;
      this.#resolve({
        results,
        failure: this.#failure,
        errorFields: this.#errorFields,
        notices: this.notices,
        status: status as TransactionStatus,
      });
    });
    if (kind === 'script') {
      wire.query(text);
      return;
    }
    wire.stream.cork();
    wire.parse({ text, types });
    if (kind === 'describe') {
      wire.describe({ type: 'S' });
    } else {
      wire.stream.write(bindMessage(values, binaryColumns));
      wire.describe({ type: 'P' });
      wire.execute({});
    }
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
    this.#results.push({ tag: text, columns: this.#columns ?? [], types: this.#types, rows: this.#rows });
    this.#columns = null;
    this.#types = [];
    this.#rows = [];
  }

  handleEmptyQuery(): void {
    this.#results.push({ tag: '', columns: [], types: [], rows: [] });
  }

  /** Ignores connection errors, which also arrive as the client's `error` event. */
  handleError(error: unknown): void {
    if (!(error instanceof pg.DatabaseError)) return;
    if (!this.#failure) this.#errorFields = copyErrorFields(error);
    this.#failure ??= {
      code: error.code ?? 'XX000',
      constraint: error.constraint ?? null,
      message: error.message,
      position: error.position === undefined ? null : Number(error.position),
    };
  }

  /** Without data, COPY ... FROM STDIN fails. The server ignores Sync during COPY, so it is sent again. */
  handleCopyInResponse(connection: unknown): void {
    const wire = connection as PgConnection;
    const data = this.query.copyData?.[this.#copyCount++];
    if (data !== undefined) {
      wire.stream.write(copyMessages(data));
      return;
    }
    wire.sendCopyFail('no data');
    if (this.query.kind === 'statement') wire.sync();
  }

  /** Discards the output of COPY ... TO STDOUT. */
  handleCopyData(): void {}

  handlePortalSuspended(): void {}

  handleReadyForQuery(): void {}
}
