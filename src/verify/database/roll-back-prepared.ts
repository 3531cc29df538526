import { inDatabase, type ServerAddress } from '../../servers/postgres/server/address.ts';
import type { TypedResult } from '../../servers/postgres/server-ids.ts';
import { literal } from '../../servers/postgres/sql/quote.ts';
import { InternalSession } from './internal-session.ts';

/**
 * Rolls back the database's prepared transactions, which outlive their sessions and prevent dropping or cloning it. The
 * rollback needs a session in that database, while `query` may run in any database on the server.
 * @throws ServerUnavailable
 */
export async function rollBackPrepared(
  server: ServerAddress,
  database: string,
  query: (sql: string) => Promise<TypedResult>,
): Promise<void> {
  const { rows } = await query(`SELECT gid FROM pg_prepared_xacts WHERE database = ${literal(database)}`);
  const session = new InternalSession(inDatabase(server, database), 'inbox_sim');
  try {
    // A failure is ignored, because the transaction may have ended meanwhile.
    for (const [name] of rows)
      await session.use((connection) => connection.script(`ROLLBACK PREPARED ${literal(name ?? '')}`));
  } finally {
    await session.close();
  }
}
