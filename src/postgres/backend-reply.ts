import type { SqlFailure } from '../model/sql.js';
import type { ReplyLimits } from './reply-reader.js';
import type { TypedResult } from './server-ids.js';

/** The status in ReadyForQuery: idle, in a transaction, in an aborted transaction. */
export type TransactionStatus = 'I' | 'T' | 'E';

export interface BackendReply {
  /** One per successful statement. */
  readonly results: readonly TypedResult[];
  readonly failure: SqlFailure | null;
  readonly status: TransactionStatus;
  /** The limit that the reply exceeded; rows beyond it were dropped. */
  readonly overflow: keyof ReplyLimits | null;
}
