import type { SqlValue } from '../../common/model/sql.ts';
import type { BoundValue } from './backend-reply.ts';
import type { ReplyLimits } from './reply-reader.ts';
import { literal } from './sql/quote.ts';

/** A request to a session. For `raise`, `text` is the SQLSTATE and the optional parameter is the message. */
export interface SessionCall {
  readonly kind: 'begin' | 'execute' | 'describe' | 'commit' | 'rollback' | 'raise';
  readonly text: string;
  readonly parameters: readonly SqlValue[];
  /** The bytes of the parameters that a driver sent in the binary format; null for the others. */
  readonly binaryParameters?: readonly (Uint8Array | null)[];
  /** The type OIDs that a driver declared for the parameters. */
  readonly types?: readonly number[];
  /** The result columns that a driver wants in the binary format. */
  readonly binaryColumns?: readonly boolean[];
}

/** Injected errors have no extra fields, because their context would only expose our DO block to the driver. */
export function hasErrorFields({ kind }: SessionCall): boolean {
  return kind !== 'raise';
}

/** Builds the protocol messages for PGlite, or sends them to a server. */
interface SqlRunner<Reply> {
  script(text: string): Reply;
  statement(
    text: string,
    values: readonly BoundValue[],
    limits: ReplyLimits,
    types: readonly number[],
    binaryColumns?: readonly boolean[],
  ): Reply;
  describe(text: string, types: readonly number[]): Reply;
}

/** `backend` must already have the session's role and search path. */
export function sendCall<Reply>(
  backend: SqlRunner<Reply>,
  { kind, text, parameters, binaryParameters, types = [], binaryColumns }: SessionCall,
  limits: ReplyLimits,
): Reply {
  switch (kind) {
    case 'begin':
      return backend.script('BEGIN');
    case 'commit':
      return backend.script('COMMIT');
    case 'rollback':
      return backend.script('ROLLBACK');
    case 'execute': {
      const values = parameters.map((value, index) => binaryParameters?.[index] ?? value);
      return backend.statement(text, values, limits, types, binaryColumns);
    }
    case 'describe':
      return backend.describe(text, types);
    case 'raise':
      return backend.script(
        `DO $inbox_sim$ BEGIN RAISE EXCEPTION USING DATATYPE = 'inbox_sim', ERRCODE = ${literal(text)}, MESSAGE = ${literal(parameters[0] ?? 'injected')}; END $inbox_sim$`,
      );
  }
}
