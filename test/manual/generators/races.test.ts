// Runs each handler on two plain connections to a real PostgreSQL, without the simulator, and records the final states.

import { writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { it } from 'vitest';
import { sharedServer } from '../../support/embedded-server.ts';
import { type Handler, handlers, initialRowsSql, logRunSql, stateSql, tables } from '../../support/racing-handlers.ts';

const rounds = 200;
const parallelHandlers = 8;
const longestPauseMilliseconds = 12;

/** Pauses a write after it takes its snapshot, and again before it ends. */
const jitterSql = `CREATE FUNCTION jitter() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN PERFORM pg_sleep(random() * ${longestPauseMilliseconds / 1000}) WHERE random() < 0.5; RETURN NULL; END $$;
  ${['payments', 'totals']
    .flatMap((table) =>
      ['BEFORE', 'AFTER'].map(
        (when) =>
          `CREATE TRIGGER jitter_${when} ${when} INSERT OR UPDATE OR DELETE ON ${table} EXECUTE FUNCTION jitter();`,
      ),
    )
    .join('\n')}`;

/** A duplicate key, a serialization failure and a deadlock. Any other error is a bug in the handler. */
const raceErrors = ['23505', '40001', '40P01'];

async function runHandler(client: pg.Client, { lines }: Handler): Promise<void> {
  let last: pg.QueryResult | undefined;
  let skips = false;
  try {
    for (const line of lines) {
      if (line === 'end') skips = false;
      else if (line.startsWith('if ')) skips = (line === 'if row') === (last?.rowCount === 0);
      else if (!skips) {
        if (Math.random() < 0.5) await sleep(Math.random() * longestPauseMilliseconds);
        last = await client.query(line.replaceAll(':n', last?.rows[0]?.n));
      }
    }
    await client.query(logRunSql('done'));
  } catch (error) {
    if (!(error instanceof pg.DatabaseError && raceErrors.includes(error.code ?? ''))) throw error;
    await client.query(`ROLLBACK; ${logRunSql('error')}`);
  }
}

/** Counts the rounds that end in each state. Advisory locks are per database, so each worker has its own. */
async function recordHandler(url: string, handler: Handler): Promise<Record<string, number>> {
  const clients = [new pg.Client(url), new pg.Client(url)] as const;
  for (const client of clients) {
    await client.connect();
    await client.query("SET deadlock_timeout = '20ms'");
  }
  const [first] = clients;
  await first.query(`DROP SCHEMA public CASCADE; CREATE SCHEMA public; ${handler.schema} ${jitterSql}`);
  const deletes = tables.map((table) => `DELETE FROM ${table};`).join(' ');
  const counts = new Map<string, number>();
  for (let round = 0; round < rounds; round++) {
    await Promise.all(clients.map((client) => runHandler(client, handler)));
    const { state } = (await first.query(`SELECT ${stateSql} AS state`)).rows[0];
    counts.set(state, (counts.get(state) ?? 0) + 1);
    await first.query(`SET LOCAL session_replication_role = replica; ${deletes} ${initialRowsSql}`);
  }
  await Promise.all(clients.map((client) => client.end()));
  return Object.fromEntries([...counts].toSorted());
}

it('records the final states of every handler', { timeout: 30 * 60_000 }, async () => {
  const server = await sharedServer();
  const states = Object.fromEntries(handlers.map(({ name }) => [name, {}]));
  const queue = handlers.values();
  const work = async (database: string) => {
    await server.ask(`CREATE DATABASE ${database}`);
    for (const handler of queue)
      states[handler.name] = await recordHandler(new URL(database, server.url).href, handler);
  };
  await Promise.all(Array.from({ length: parallelHandlers }, (_, index) => work(`races_${index}`)));
  const version = (await server.ask('SHOW server_version'))[0]?.[0];
  writeFileSync(
    new URL('../../suites/conformance/races/recorded.json', import.meta.url),
    `${JSON.stringify({ version, states }, null, 2)}\n`,
  );
});
