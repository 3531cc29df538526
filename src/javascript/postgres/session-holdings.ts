// A program keeps a client for as long as its session listens or holds a lock. Only the server knows whether it does.

import { createWordFilter } from '../../servers/postgres/sql/phrases.ts';
import type { Connection } from '../../simulator/engine/clients/connection.ts';

export interface Holdings {
  readonly listens: boolean;
  readonly holdsLock: boolean;
}

const holdingsSql = `SELECT EXISTS (SELECT FROM pg_catalog.pg_listening_channels())::int,
  EXISTS (SELECT FROM pg_catalog.pg_locks WHERE locktype = 'advisory' AND pid = pg_catalog.pg_backend_pid())::int`;

/** A false match costs only a query. */
export const mayChangeHoldings = createWordFilter('listen unlisten *advisory_lock* *advisory_unlock* discard');

/** Call it outside a transaction. The query is not an operation. Returns null if the session has ended. */
export async function readHoldings(connection: Connection): Promise<Holdings | null> {
  if (connection.sessionEnded || connection.lost) return null;
  const { answer } = await connection.session.execute(holdingsSql);
  if (answer.kind !== 'done') return null;
  const [listens, holdsLock] = answer.result.rows[0] ?? [];
  return { listens: listens === '1', holdsLock: holdsLock === '1' };
}
