import { Kysely, PostgresDialect } from 'kysely';

export function billing({ pool }) {
  const db = new Kysely({ dialect: new PostgresDialect({ pool }) });
  return async (record) => {
    await db.transaction().execute(async (transaction) => {
      const insert = transaction.insertInto('inbox').values(record.value).returningAll();
      const rows = await insert.onConflict((conflict) => conflict.doNothing()).execute();
      const writer = process.env.BUG ? db : transaction;
      if (rows.length > 0) await writer.insertInto('payments').values(record.value).execute();
    });
    await record.commitOffset();
  };
}
