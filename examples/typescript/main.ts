// Reads one record per line from standard input and prints one outcome for each.

import { createInterface } from 'node:readline';
import pg from 'pg';

const fields = ['event_id', 'ticket_id', 'from_status', 'to_status', 'changed_at'] as const;
type TicketEvent = Record<(typeof fields)[number], string>;

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
// Without these listeners a lost connection crashes the process. With them, the query fails and the pool reconnects.
pool.on('error', () => {});
pool.on('connect', (client) => client.on('error', () => {}));

/** Writes the inbox and history rows in one transaction. If it throws, the outcome is unknown. */
async function processHistoryOnce(event: TicketEvent): Promise<'applied' | 'already-applied'> {
  const client = await pool.connect();
  let committed = false;
  try {
    await client.query('BEGIN');
    const marker = await client.query(
      'INSERT INTO inbox(event_id) VALUES ($1) ON CONFLICT (event_id) DO NOTHING RETURNING event_id',
      [event.event_id],
    );
    if (marker.rowCount === 0) return 'already-applied';
    await client.query(
      'INSERT INTO history_events(event_id, ticket_id, from_status, to_status, changed_at) VALUES ($1, $2, $3, $4, $5)',
      [event.event_id, event.ticket_id, event.from_status, event.to_status, event.changed_at],
    );
    // After a failed COMMIT the rows may still be stored. The inbox deduplicates the redelivery.
    await client.query('COMMIT');
    committed = true;
    return 'applied';
  } finally {
    try {
      if (!committed) await client.query('ROLLBACK');
      client.release();
    } catch {
      client.release(true); // Closing the connection rolls back too.
    }
  }
}

function parseEvent(line: string): TicketEvent {
  const { value } = JSON.parse(line);
  if (fields.some((field) => typeof value?.[field] !== 'string')) throw new Error('the value is not a ticket event');
  return value;
}

for await (const line of createInterface({ input: process.stdin })) {
  try {
    console.log(await processHistoryOnce(parseEvent(line)));
  } catch (error) {
    console.log(`unknown: ${error instanceof Error ? error.message : error}`);
  }
}
await pool.end();
