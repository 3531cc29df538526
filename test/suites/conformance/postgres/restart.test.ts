// What node-postgres sees when PostgreSQL stops: on a real server, and in the simulation.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { expect, onTestFinished, test, vi } from 'vitest';
import { runScenario } from '../../../../src/index.ts';
import { startOnThisMachine } from '../../../../src/servers/local-postgres/this-machine.ts';

type Observations = Record<string, string[]>;

/** Opens one session of each kind. The function that it returns uses them again. */
async function observe(connectionString: string, seen: Observations) {
  const note = (name: string, text: string) => {
    seen[name] = [...(seen[name] ?? []), text];
  };
  const noteError = (name: string) => (error: Error & Partial<Record<'severity' | 'code' | 'syscall', string>>) => {
    const parts = [error.severity, error.code, error.syscall, error.message.replace(/:\d+$/, '')];
    note(name, parts.filter(Boolean).join(' '));
  };
  const connect = async (name: string) => {
    const client = new pg.Client({ connectionString });
    client.on('error', noteError(name)).on('end', () => note(name, 'end'));
    await client.connect();
    return client;
  };
  const pool = new pg.Pool({ connectionString }).on('error', noteError('pool'));
  await pool.query('SELECT 1');
  await connect('idle');
  const holder = await connect('in a transaction');
  await holder.query('BEGIN');
  await holder.query('SELECT pg_advisory_xact_lock(1)');
  const waiter = await connect('waiting');
  waiter.query('SELECT pg_advisory_xact_lock(1)').catch(noteError('running query'));
  waiter.query('SELECT 2').catch(noteError('queued query'));
  return async () => {
    await holder.query('COMMIT').catch(noteError('later query'));
    await pool.query('SELECT 3').catch(noteError('pool'));
    await connect('new').catch(noteError('connect'));
  };
}

async function observeServer(): Promise<Observations> {
  const server = await startOnThisMachine(10);
  onTestFinished(() => server.stop());
  const seen: Observations = {};
  const useAgain = await observe(server.url, seen);
  const admin = new pg.Client({ connectionString: server.url }).on('error', () => {});
  await admin.connect();
  const findWaiter = async () => (await admin.query('SELECT pid FROM pg_locks WHERE NOT granted')).rows[0].pid;
  // The server signals its backends in no fixed order, so the waiter could get the lock first.
  await admin.query('SELECT pg_terminate_backend($1, 10000)', [await vi.waitFor(findWaiter, 10_000)]);
  const pidFile = join(server.data, 'postmaster.pid');
  // This signal is what `pg_ctl stop -m fast` sends.
  process.kill(Number.parseInt(readFileSync(pidFile, 'utf8'), 10), 'SIGINT');
  await vi.waitFor(() => expect(() => readFileSync(pidFile)).toThrow(), 20_000);
  await vi.waitFor(() => expect([seen.idle?.at(-1), seen['in a transaction']?.at(-1)]).toEqual(['end', 'end']), 10_000);
  await useAgain();
  await vi.waitFor(() => expect(seen.new).toBeDefined(), 10_000);
  return seen;
}

async function observeSimulation(): Promise<Observations> {
  const seen: Observations = {};
  const yaml = `
id: restart
databases: { app: { schema: CREATE TABLE notes (note text) } }
processes: { worker: { program: poller, database: app } }
steps: [run: worker, postgres: down, advance: 1s]`;
  const worker = async ({ connectionString }: { readonly connectionString: string }) => {
    const useAgain = await observe(connectionString, seen);
    void sleep(1000).then(useAgain);
  };
  await runScenario({ yaml }, { programs: { worker } });
  return seen;
}

test('node-postgres sees the same shutdown as on a real server', async () => {
  const terminated = 'FATAL 57P01 terminating connection due to administrator command';
  const closed = 'Connection terminated unexpectedly';
  const refused = 'ECONNREFUSED connect connect ECONNREFUSED 127.0.0.1';
  const expected = {
    pool: [terminated, refused],
    idle: [terminated, closed, 'end'],
    'in a transaction': [terminated, closed, 'end'],
    waiting: [closed, 'end'],
    'running query': [terminated],
    'queued query': [closed],
    'later query': ['Client has encountered a connection error and is not queryable'],
    connect: [refused],
    new: ['end'],
  };
  expect({ server: await observeServer(), simulation: await observeSimulation() }).toEqual({
    server: expected,
    simulation: expected,
  });
});
