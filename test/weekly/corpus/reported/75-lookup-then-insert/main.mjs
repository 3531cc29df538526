// https://github.com/lobu-ai/lobu/pull/1286
// Ingestion looks up the current row of an item, and then inserts one. No lock or constraint covers a new item, so two
// concurrent requests both find nothing, and both insert it.
import { FIXED, serve, transaction } from '../lib.mjs';

async function ingest(db, { source, origin, revision, title }) {
  if (FIXED) await db.query('SELECT pg_advisory_xact_lock(hashtext($1), hashtext($2))', [source, origin]);
  const { rows } = await db.query(
    'SELECT revision FROM items WHERE source = $1 AND origin = $2 ORDER BY revision DESC LIMIT 1',
    [source, origin],
  );
  const current = rows[0]?.revision ?? null;
  if (current !== null && current >= revision) return;
  await db.query('INSERT INTO items VALUES ($1, $2, $3, $4, $5)', [source, origin, revision, title, current]);
}

serve({ '/items': (item) => transaction((db) => ingest(db, item)) });
