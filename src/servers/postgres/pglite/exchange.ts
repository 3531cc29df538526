import { protocol } from '@electric-sql/pglite';
import type { ErrorFields, Row, SqlFailure, SqlNotice } from '../../../common/model/sql.ts';
import type { BackendReply, BoundValue, TransactionStatus } from '../backend-reply.ts';
import type { BackendClient, TransactionEvent } from '../backends/process.ts';
import { type CaptureLog, captureCode } from '../changes/capture-log.ts';
import { copyMessages } from '../copy-messages.ts';
import { bindMessage, withHexColumns } from '../driver/binary-columns.ts';
import { copyErrorFields, describedResult, recordNotice, recordReportedSetting } from '../driver/driver-reply.ts';
import type { ReceivedNotification } from '../notifications.ts';
import { type ReplyLimits, ReplyReader } from '../reply-reader.ts';
import type { TypedResult } from '../server-ids.ts';
import { createWordFilter } from '../sql/phrases.ts';

const mentionsCopy = createWordFilter('copy');

const { messages, serialize } = protocol;

type MessageCallback = Parameters<InstanceType<typeof protocol.Parser>['parse']>[1];
type Message = Parameters<MessageCallback>[0];

/** The result of an empty query, which has no command tag. */
export const emptyResult: TypedResult = { tag: '', columns: [], types: [], rows: [] };

/** Protocol messages that end in one ReadyForQuery. Without `limits`, all rows are kept. */
export interface Query {
  readonly messages: readonly Uint8Array[];
  readonly limits: ReplyLimits | null;
  readonly binaryColumns?: readonly boolean[];
}

export const queries = {
  /** One or more statements without parameters, in the simple query protocol. */
  script(text: string, limits: ReplyLimits | null = null, copyData: readonly string[] = []): Query {
    return { messages: [serialize.query(text), ...copyData.map(copyMessages), ...copyFailFor(text)], limits };
  },

  /** One statement in the extended query protocol. */
  statement(
    text: string,
    values: readonly BoundValue[],
    limits: ReplyLimits | null = null,
    types: readonly number[] = [],
    binaryColumns: readonly boolean[] = [],
  ): Query {
    const parse = serialize.parse({ text, types: [...types] });
    const run = [bindMessage(values, binaryColumns), serialize.describe({ type: 'P' }), serialize.execute({})];
    return { messages: [parse, ...run, ...copyFailFor(text), serialize.sync()], limits, binaryColumns };
  },

  describe(text: string, types: readonly number[]): Query {
    const parse = serialize.parse({ text, types: [...types] });
    return { messages: [parse, serialize.describe({ type: 'S' }), serialize.sync()], limits: null };
  },
};

/** COPY ... FROM STDIN would wait forever for data, so CopyFail follows it. Other statements ignore that message. */
function copyFailFor(text: string): Uint8Array[] {
  return mentionsCopy(text) ? [serialize.copyFail('no data')] : [];
}

/** Collects the reply to one query. Values stay in PostgreSQL's text format. */
export class Exchange implements BackendClient {
  readonly captured: CaptureLog;
  readonly notifications: ReceivedNotification[];
  /** Null until the backend is ready for the next query. */
  reply: BackendReply | null = null;
  readonly #reader: ReplyReader;
  readonly #results: TypedResult[] = [];
  readonly #notices: SqlNotice[] = [];
  #parameterTypes: readonly number[] | null = null;
  #columns: readonly string[] | null = null;
  #types: readonly number[] = [];
  #rows: Row[] = [];
  #failure: SqlFailure | null = null;
  #errorFields: ErrorFields = {};

  constructor({ limits, binaryColumns }: Query, captured: CaptureLog, notifications: ReceivedNotification[]) {
    this.captured = captured;
    this.notifications = notifications;
    const parser = new protocol.Parser();
    this.#reader = new ReplyReader(limits, (bytes) =>
      parser.parse(withHexColumns(bytes, binaryColumns), (message) => this.#receive(message)),
    );
  }

  onData(bytes: Uint8Array): void {
    this.#reader.read(bytes);
  }

  onTransaction(event: TransactionEvent): void {
    this.captured.onTransaction(event);
  }

  #receive(message: Message): void {
    if (message instanceof messages.RowDescriptionMessage) {
      this.#columns = message.fields.map((field) => field.name);
      this.#types = message.fields.map((field) => field.dataTypeID);
    } else if (message instanceof messages.DataRowMessage) {
      this.#rows.push(message.fields);
    } else if (message instanceof messages.CommandCompleteMessage) {
      this.#results.push({ tag: message.text, columns: this.#columns ?? [], types: this.#types, rows: this.#rows });
      this.#columns = null;
      this.#types = [];
      this.#rows = [];
    } else if (message instanceof messages.DatabaseError) {
      this.#recordError(message);
    } else if (message instanceof messages.NoticeMessage) {
      if (message.code === captureCode) this.captured.onNotice(message);
      else recordNotice(this.#notices, message);
    } else if (message instanceof messages.NotificationResponseMessage) {
      this.notifications.push(message);
    } else if (message instanceof messages.ReadyForQueryMessage) {
      this.#complete(message.status as TransactionStatus);
    } else if (message instanceof messages.ParameterDescriptionMessage) {
      this.#parameterTypes = message.dataTypeIDs;
    } else if (message instanceof messages.ParameterStatusMessage) {
      recordReportedSetting(this.#results, message.parameterName, message.parameterValue);
    } else if (message.name === 'emptyQuery') {
      this.#results.push(emptyResult);
    }
  }

  #recordError(error: InstanceType<typeof messages.DatabaseError>): void {
    if (this.#failure) return;
    this.#errorFields = copyErrorFields(error);
    this.#failure = {
      code: error.code ?? 'XX000',
      constraint: error.constraint ?? null,
      message: error.message,
      position: error.position === undefined ? null : Number(error.position),
    };
  }

  #complete(status: TransactionStatus): void {
    const results = this.#results;
    if (this.#parameterTypes) results.push(describedResult(this.#parameterTypes, this.#columns, this.#types));
    const { overflow } = this.#reader;
    this.reply = {
      results,
      failure: this.#failure,
      errorFields: this.#errorFields,
      notices: this.#notices,
      status,
      overflow,
    };
  }
}
