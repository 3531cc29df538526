import { sql } from 'drizzle-orm';
import { drizzle } from 'drizzle-orm/node-postgres';

/** Drizzle takes a client for a transaction only if the pool is an instance of its own `pg.Pool`. */
export function billing({ pool }) {
  const db = drizzle(pool);
  return async (record) => {
    const id = record.value.event_id;
    await db.transaction(async (transaction) => {
      const { rowCount } = await transaction.execute(sql`INSERT INTO inbox VALUES (${id}) ON CONFLICT DO NOTHING`);
      const writer = process.env.BUG ? db : transaction;
      if (rowCount) await writer.execute(sql`INSERT INTO payments VALUES (${id})`);
    });
    await record.commitOffset();
  };
}
