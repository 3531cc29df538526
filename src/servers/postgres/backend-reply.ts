import type { ErrorFields, SqlFailure, SqlNotice, SqlValue } from '../../common/model/sql.ts';
import type { ReplyLimits } from './reply-reader.ts';
import type { TypedResult } from './server-ids.ts';

/** The status in ReadyForQuery: idle, in a transaction, in an aborted transaction. */
export type TransactionStatus = 'I' | 'T' | 'E';

/** A parameter's value. Bytes are sent in the binary format. */
export type BoundValue = SqlValue | Uint8Array;

export interface BackendReply {
  /** One result per successful statement. */
  readonly results: readonly TypedResult[];
  readonly failure: SqlFailure | null;
  readonly errorFields: ErrorFields;
  readonly notices: readonly SqlNotice[];
  readonly status: TransactionStatus;
  /** The limit that the reply exceeded; rows beyond it were dropped. */
  readonly overflow: keyof ReplyLimits | null;
}
