// A correct job queue with an attempt log and best-effort checkpoints. With `periodic`, a timer adds jobs of its own.
// With `lazy`, it connects on the first request, and with `offline` never.
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { pool, transaction } from './database.mjs';
import { every } from './loops.mjs';

const mode = process.argv[2];
let isConnected = mode === 'periodic';

if (mode === 'periodic') every(700, () => pool.query("INSERT INTO jobs (task) VALUES ('sweep')"));

every(100, async () => {
  if (!isConnected) return;
  const { rows } = await pool.query(`WITH
    job AS (UPDATE jobs SET status = 'taken' WHERE id = (SELECT min(id) FROM jobs WHERE status <> 'done') RETURNING *),
    entry AS (INSERT INTO history (job_id) SELECT id FROM job) SELECT * FROM job`);
  for (const { id, args } of rows) {
    if (args) {
      await pool.query('INSERT INTO steps VALUES ($1) ON CONFLICT DO NOTHING', [id]);
      await pool.query('UPDATE orders SET paid = true WHERE customer = $1', [args.customer]);
    }
    await pool.query("UPDATE jobs SET status = 'done' WHERE id = $1", [id]);
    await pool.query('DELETE FROM steps WHERE job_id = $1', [id]);
  }
});

createServer(async (request, response) => {
  const order = await json(request);
  isConnected = mode !== 'offline';
  console.log(`order of ${order.customer}`);
  if (isConnected)
    await transaction(async (db) => {
      await db.query('INSERT INTO orders VALUES ($1)', [order.customer]);
      await db.query("INSERT INTO jobs (task, args) VALUES ('charge', $1)", [order]);
    });
  response.writeHead(202).end();
}).listen(process.env.PORT, '127.0.0.1');
