import pg from 'pg';

const pool = new pg.Pool().on('error', () => {}).on('connect', (client) => client.on('error', () => {}));
await pool.query('SELECT 1');

export async function transaction(work) {
  const client = await pool.connect();
  try {
    await client.query('BEGIN');
    await work(client);
    await client.query('COMMIT');
    client.release();
  } catch (error) {
    client.release(true);
    throw error;
  }
}
