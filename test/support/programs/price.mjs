// A handler for stale-price.yaml with a check-then-write race.

import { createInterface } from 'node:readline';
import pg from 'pg';

const upsert = `INSERT INTO cache VALUES ($1, $2, $3)
  ON CONFLICT (sku) DO UPDATE SET price = excluded.price, version = excluded.version`;
const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });

async function store({ sku, price, version }) {
  const newer = await pool.query('SELECT 1 FROM cache WHERE sku = $1 AND version >= $2', [sku, version]);
  if (newer.rowCount === 0) await pool.query(upsert, [sku, price, version]);
}

for await (const line of createInterface({ input: process.stdin })) {
  await store(JSON.parse(line).value);
  console.log('applied');
}
