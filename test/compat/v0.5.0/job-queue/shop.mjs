// A request stores an order and a job. A worker leases the job, sends an email and writes an invoice.
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
pool.on('error', console.error).on('connect', (client) => client.on('error', console.error));

async function transaction(...statements) {
  const client = await pool.connect();
  try {
    for (const statement of [['BEGIN'], ...statements, ['COMMIT']]) await client.query(...statement);
    client.release();
  } catch (error) {
    client.release(true);
    throw error;
  }
}

async function runNextJob() {
  const { rows } = await pool.query(`UPDATE jobs SET locked_at = now() WHERE id = (
    SELECT id FROM jobs WHERE finished_at IS NULL AND (locked_at IS NULL OR locked_at < now() - interval '1 hour')
    ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING id, order_id`);
  for (const job of rows) {
    const headers = { 'Idempotency-Key': job.order_id };
    const response = await fetch(`${process.env.MAIL_URL}/send`, { method: 'POST', headers, body: job.order_id });
    if (!response.ok) throw new Error(`mail: ${response.status}`);
    await transaction(
      ['INSERT INTO invoices VALUES ($1) ON CONFLICT DO NOTHING', [job.order_id]],
      ['UPDATE jobs SET finished_at = now() WHERE id = $1', [job.id]],
    );
  }
}

await pool.query('SELECT 1');
createServer(async (request, response) => {
  try {
    const { id, amount } = await json(request);
    await transaction(
      ['INSERT INTO orders VALUES ($1, $2)', [id, amount]],
      ['INSERT INTO jobs (order_id) VALUES ($1)', [id]],
    );
    response.writeHead(201).end();
  } catch (error) {
    console.error(error);
    response.writeHead(500).end();
  }
}).listen(process.env.PORT, '127.0.0.1');

while (true) {
  await runNextJob().catch(console.error);
  await sleep(100);
}
