import knex from 'knex';

export function billing({ connectionString }) {
  const db = knex({ client: 'pg', connection: connectionString });
  return async (record) => {
    await db.transaction(async (transaction) => {
      const rows = await transaction('inbox').insert(record.value).onConflict().ignore().returning('*');
      const writer = process.env.BUG ? db : transaction;
      if (rows.length > 0) await writer('payments').insert(record.value);
    });
    await record.commitOffset();
  };
}
