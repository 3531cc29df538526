import type { SqlFailure } from '../../../common/model/sql.ts';

/** An error that the client receives as an ErrorResponse. */
export class WireError extends Error {
  readonly failure: SqlFailure;
  /** The connection closes after a FATAL error. */
  readonly severity: 'ERROR' | 'FATAL';
  readonly hint: string | undefined;
  override readonly name = 'WireError';

  constructor(failure: SqlFailure, severity: 'ERROR' | 'FATAL', hint?: string) {
    super(failure.message);
    this.failure = failure;
    this.severity = severity;
    this.hint = hint;
  }
}

/** Ends a connection without a reply: the client disconnected, the server closed, or a fault dropped the reply. */
export class Disconnected extends Error {
  override readonly name = 'Disconnected';
}

export function sqlError(code: string, message: string, hint?: string): WireError {
  return new WireError({ code, message, constraint: null, position: null }, 'ERROR', hint);
}

export function fatalError(code: string, message: string, hint?: string): WireError {
  return new WireError({ code, message, constraint: null, position: null }, 'FATAL', hint);
}
