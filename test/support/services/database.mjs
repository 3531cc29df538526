import { pg } from './drivers.cjs';

export const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });

// The query on a broken connection fails too. Without listeners, the event would end the process.
pool.on('error', () => {});
pool.on('connect', (client) => client.on('error', () => {}));

export async function transaction(work, commit = 'COMMIT') {
  const client = await pool.connect();
  try {
    await client.query('BEGIN');
    const result = await work(client);
    await client.query(commit);
    client.release();
    return result;
  } catch (error) {
    // Closing the connection rolls back, whatever state it is in.
    client.release(true);
    throw error;
  }
}

/** The lock lets two copies start at once. */
export async function createTables(tables) {
  const statements = tables.map((table) => `CREATE TABLE IF NOT EXISTS ${table}`);
  await pool.query(['SELECT pg_advisory_xact_lock(1)', ...statements].join(';'));
}
