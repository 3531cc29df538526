// Reads one record per line from standard input and prints one outcome for each.

import { createInterface } from 'node:readline';
import pg from 'pg';
import { fields, processHistoryOnce, type TicketEvent } from './process.js';
import { SqlRepository } from './repository.js';

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
// Without these listeners a lost connection crashes the process. With them, the query fails and the pool reconnects.
pool.on('error', () => {});
pool.on('connect', (client) => client.on('error', () => {}));

async function handle(event: TicketEvent): Promise<string> {
  const client = await pool.connect();
  const repo = new SqlRepository(client);
  try {
    return await processHistoryOnce(repo, event);
  } finally {
    client.release(repo.isBroken);
  }
}

function parseEvent(line: string): TicketEvent {
  const { value } = JSON.parse(line);
  if (fields.some((field) => typeof value?.[field] !== 'string')) throw new Error('the value is not a ticket event');
  return value;
}

for await (const line of createInterface({ input: process.stdin })) {
  try {
    console.log(await handle(parseEvent(line)));
  } catch (error) {
    console.log(`unknown: ${error instanceof Error ? error.message : error}`);
  }
}
await pool.end();
