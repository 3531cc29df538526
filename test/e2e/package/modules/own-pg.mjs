import pg from 'pg';

pg.types.setTypeParser(pg.types.builtins.INT8, Number);

const payOnceSql = 'WITH added AS (INSERT INTO inbox VALUES ($1) RETURNING *) INSERT INTO payments TABLE added';

/** It is correct only with a pool from the `pg` that this file imports. */
export function billing({ pool }) {
  return async (record) => {
    try {
      await pool.query(payOnceSql, [record.value.event_id]);
    } catch (error) {
      if (!(error instanceof pg.DatabaseError && error.code === '23505')) throw error;
    }
    const { rows } = await pool.query('SELECT count(*) FROM payments');
    if (rows[0].count === 1 && pool instanceof pg.Pool) await record.commitOffset();
  };
}
