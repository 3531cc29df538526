// The thread of pglite-check.ts. Each probe checks one assumption from src/servers/postgres/backends/README.md.

import { deepStrictEqual } from 'node:assert';
import { parentPort } from 'node:worker_threads';
import { assertDefined } from '../common/base/assert.ts';
import { compilePostgres } from '../servers/postgres/backends/load-pglite.ts';
import { readArchive, startCluster } from '../servers/postgres/pglite/archive.ts';
import { Connection } from '../servers/postgres/pglite/connection.ts';
import { queries } from '../servers/postgres/pglite/exchange.ts';

async function probe<Result>(assumption: string, check: () => Result): Promise<Result> {
  parentPort?.postMessage(assumption);
  return check();
}

function select(connection: Connection, sql: string): string {
  return connection.runInternal(sql).rows.join(' ');
}

function startWaiting(connection: Connection, sql: string): void {
  connection.send(queries.script(sql, null), true);
  deepStrictEqual({ sql, waits: connection.backend.isWaiting }, { sql, waits: true });
}

/** Returns the rows of the statement that waited, or its SQLSTATE. */
function resume(connection: Connection): string | undefined {
  deepStrictEqual({ canResume: connection.backend.canResume }, { canResume: true });
  connection.backend.resume();
  const { failure, results } = connection.takeReply();
  return failure?.code ?? results.at(-1)?.rows.join(' ');
}

const module = await probe('the hooks can be patched into the binary', compilePostgres);
const cluster = await probe('PostgreSQL starts in the divided memory', () =>
  startCluster(module, assertDefined(readArchive(), 'archive')),
);
const constants = cluster.copyConstants();
const firstConnection = new Connection(cluster.first);
const incrementSql = (id: number) => `UPDATE t SET n = n + 1 WHERE id = ${id} RETURNING n`;

const [sessionA, sessionB] = await probe('a replay of the startup gives a new backend', () => {
  firstConnection.runInternal(
    'CREATE SCHEMA public; CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0), (2, 0)',
  );
  const forked = [new Connection(cluster.fork()), new Connection(cluster.fork())] as const;
  const replies = forked.map((connection) => select(connection, 'SELECT pg_backend_pid(), count(*) FROM t'));
  deepStrictEqual(replies, ['42,2', '43,2']);
  return forked;
});

await probe('a backend sleeps in WaitLatch(), and a replay gets there again', () => {
  sessionA.runInternal(`BEGIN; ${incrementSql(1)}`);
  startWaiting(sessionB, incrementSql(1));
  sessionA.runInternal('COMMIT');
  deepStrictEqual(resume(sessionB), '2');
});

await probe('the deadlock check runs on demand', () => {
  sessionA.runInternal(`BEGIN; ${incrementSql(1)}`);
  sessionB.runInternal(`BEGIN; ${incrementSql(2)}`);
  startWaiting(sessionA, incrementSql(2));
  deepStrictEqual(sessionB.script(incrementSql(1)).failure?.code, '40P01');
  deepStrictEqual(resume(sessionA), '1');
  for (const connection of [sessionA, sessionB]) connection.runInternal('ROLLBACK');
});

await probe('a backend can be shown in pg_stat_activity, or hidden', () => {
  sessionA.runInternal('SELECT pg_advisory_lock(1)');
  startWaiting(sessionB, 'SELECT pg_advisory_xact_lock(1)');
  sessionA.backend.setVisible(false);
  const shown = select(firstConnection, 'SELECT pid, backend_type, wait_event FROM pg_stat_activity WHERE pid > 41');
  deepStrictEqual(shown, '43,client backend,advisory');
  sessionA.backend.setVisible(true);
});

await probe('signals reach the handlers of another backend', () => {
  firstConnection.runInternal('SELECT pg_cancel_backend(43)');
  deepStrictEqual(resume(sessionB), '57014');
  const terminated = new Connection(cluster.fork());
  terminated.runInternal(`BEGIN; ${incrementSql(1)}`);
  startWaiting(sessionB, incrementSql(1));
  terminated.backend.terminate();
  deepStrictEqual(resume(sessionB), '3');
});

await probe('locks, settings and the next transaction id can be read without a query', () => {
  sessionB.runInternal("SET probe.setting = 'on'");
  const facts = [sessionA, sessionB].map(({ backend }) => [backend.holdsLocks, backend.hasCustomSettings]);
  deepStrictEqual(facts.join(' '), 'true,false false,true');
  deepStrictEqual(cluster.nextTransactionId, Number(select(sessionB, 'SELECT pg_current_xact_id()')));
});

await probe('the conflicts of SERIALIZABLE transactions can be read', () => {
  for (const connection of [sessionA, sessionB])
    connection.runInternal('BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT sum(n) FROM t');
  const idsBefore = cluster.readSerializableState().transactions.map(({ id }) => id);
  sessionB.runInternal(`${incrementSql(1)}; COMMIT; BEGIN ISOLATION LEVEL SERIALIZABLE; ${incrementSql(2)}`);
  const { transactions, description } = cluster.readSerializableState();
  deepStrictEqual(
    transactions.map(({ id, pid }) => ({ indexBefore: idsBefore.indexOf(id), pid })),
    [
      { indexBefore: 1, pid: null },
      { indexBefore: 0, pid: 42 },
      { indexBefore: -1, pid: 43 },
    ],
  );
  // The second transaction has read what the first and the third have written.
  deepStrictEqual(description, '[[null],[],[[0,0,[0,2],[],[]],[0,1,[],[1],[1]]]]');
  for (const connection of [sessionA, sessionB]) connection.runInternal('ROLLBACK');
});

await probe('a library can be loaded before a wait, and used by another backend', () => {
  const stemSql = "to_tsvector('english', 'waiting')::text";
  startWaiting(sessionB, `SELECT ${stemSql}, pg_advisory_xact_lock(1)`);
  deepStrictEqual(select(sessionA, `SELECT ${stemSql}, pg_advisory_unlock(1)`), "'wait':1,t");
  deepStrictEqual(resume(sessionB), "'wait':1,");
});

await probe('a checkpoint covers all shared memory in use, even if that grows', () => {
  sessionA.runInternal('BEGIN; SELECT pg_advisory_xact_lock(0)');
  startWaiting(sessionB, 'SELECT count(pg_advisory_xact_lock(n)) FROM generate_series(5000, 0, -1) n');
  sessionA.runInternal('COMMIT; SELECT count(pg_advisory_lock(-n)) FROM generate_series(1, 5000) n');
  deepStrictEqual(resume(sessionB), '5001');
  deepStrictEqual(select(sessionB, "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'"), '5000');
});

await probe('the catalog caches can be emptied', () => {
  const sizeSql = "SELECT used_bytes FROM pg_backend_memory_contexts WHERE name = 'CacheMemoryContext'";
  firstConnection.runInternal("SELECT count(to_regclass('missing' || n)) FROM generate_series(1, 5000) n");
  const bytesBefore = Number(select(firstConnection, sizeSql));
  firstConnection.backend.discardCaches();
  deepStrictEqual({ hasShrunk: Number(select(firstConnection, sizeSql)) < bytesBefore / 2 }, { hasShrunk: true });
});

await probe('the memory below the C globals never changes', () => {
  deepStrictEqual({ isUnchanged: Buffer.compare(cluster.copyConstants(), constants) === 0 }, { isUnchanged: true });
});

parentPort?.postMessage(null);
