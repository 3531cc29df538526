import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, afterEach, describe, expect, it } from 'vitest';
import { Bug } from '../../../../../src/common/base/assert.ts';
import { limits } from '../../../../../src/common/base/limits.ts';
import { PgliteServer } from '../../../../../src/servers/postgres/pglite/pglite-server.ts';
import { done } from '../../../../support/answers.ts';
import { script } from '../../../../support/cli.ts';
import { openNewServer, openServer } from '../../../../support/server.ts';

const schema = 'CREATE TABLE t(id int PRIMARY KEY)';
const answer42 = done('SELECT 1', { columns: ['answer'], rows: [['42']] });

const opened: PgliteServer[] = [];

/** A separate server, which the test may break or close. */
function open(): PgliteServer {
  const server = openNewServer();
  opened.push(server);
  return server;
}

const shared = openServer();
afterAll(() => shared.close());

/** The server of the tests that only send it queries. */
async function reset(): Promise<PgliteServer> {
  await shared.reset();
  return shared;
}

afterEach(async () => {
  for (const server of opened.splice(0)) await server.close();
});

/** The URL of a source file, quoted for an import. */
function sourceUrl(path: string): string {
  return JSON.stringify(new URL(`../../../../../src/${path}`, import.meta.url));
}

/** The value of `promise`, or a note that it timed out. A lost thread never replies. */
function within<T>(milliseconds: number, promise: Promise<T>): Promise<T | 'no answer'> {
  let timer: NodeJS.Timeout;
  const late = new Promise<'no answer'>((resolve) => {
    timer = setTimeout(() => resolve('no answer'), milliseconds);
  });
  return Promise.race([promise, late]).finally(() => clearTimeout(timer));
}

describe('concurrent requests', () => {
  it('of one session are answered in order', async () => {
    const server = await reset();
    const database = await server.createDatabase('d', 'CREATE TABLE t(seq bigint GENERATED ALWAYS AS IDENTITY, v int)');
    const session = database.session('S');
    const numbers = Array.from({ length: 50 }, (_, index) => String(index));
    const settled: string[] = [];
    const answers = await Promise.all(
      numbers.map(async (number) => {
        const { answer } = await session.execute('INSERT INTO t(v) VALUES ($1) RETURNING v', [number]);
        settled.push(number);
        return answer;
      }),
    );
    const expected = numbers.map((v) => done('INSERT 0 1', { columns: ['v'], rows: [[v]] }).answer);
    expect(answers).toEqual(expected);
    expect(settled).toEqual(numbers);
    expect(await database.tables()).toEqual([
      { table: 't', columns: ['seq', 'v'], rows: numbers.map((v) => [String(Number(v) + 1), v]) },
    ]);
  });

  it('before the server has started wait for it', async () => {
    const server = open();
    const database = server.createDatabase('d', schema);
    server.setClock(0);
    const session = (await database).session('S');
    expect(await session.execute('SELECT now()')).toEqual(
      done('SELECT 1', { columns: ['now'], rows: [['1970-01-01 00:00:00+00']] }),
    );
  });

  it('of several sessions, the database and the server run in order too', async () => {
    const server = await reset();
    const database = await server.createDatabase('d', schema);
    const first = database.session('first');
    const second = database.session('second');
    await first.execute('SELECT 1');
    const settled: string[] = [];
    const note = (name: string, promise: Promise<unknown>) => promise.then(() => settled.push(name));
    const [, tables, , , state] = await Promise.all([
      note('first 1', first.execute('INSERT INTO t VALUES (1)')),
      database.tables(),
      note('second 2', second.execute('INSERT INTO t VALUES (2)')),
      note('first 3', first.execute('INSERT INTO t VALUES (3)')),
      server.save(),
      note('second 4', second.execute('INSERT INTO t VALUES (4)')),
    ]);
    expect(settled).toEqual(['first 1', 'second 2', 'first 3', 'second 4']);
    expect(tables).toEqual([{ table: 't', columns: ['id'], rows: [['1']] }]);
    expect(state.tables).toEqual([{ database: 'd', table: 't', rows: ['(1)', '(2)', '(3)'] }]);
  });
});

describe('close', () => {
  it('rejects pending and later requests', async () => {
    const server = open();
    const database = await server.createDatabase('d', schema);
    const session = database.session('S');
    await session.execute('SELECT 1');
    const pending = [session.execute('SELECT count(*) FROM generate_series(1, 100000000)'), database.tables()];
    const outcomes = Promise.allSettled(pending);
    await server.close();
    const later = [
      session.execute('SELECT 1'),
      session.begin(),
      session.uncommitted(),
      session.close(),
      database.tables(),
      server.createDatabase('e', schema),
      server.save(),
      server.restore({ tables: [], sequences: [], numbers: { transaction: [], object: [] } }),
      server.reset(),
    ];
    const all = [...(await outcomes), ...(await Promise.allSettled(later))];
    expect(all.map((outcome) => outcome.status === 'rejected' && outcome.reason instanceof Error)).toEqual(
      Array(11).fill(true),
    );
  });

  it('ends a statement that would never end', async () => {
    const server = open();
    const session = (await server.createDatabase('d', schema)).session('S');
    const endless = session.execute('DO $$ BEGIN LOOP END LOOP; END $$').catch((error: unknown) => error);
    expect(await within(200, endless)).toEqual('no answer');
    await server.close();
    expect(await endless).toBeInstanceOf(Error);
  });

  it('may be called before the server has started, and twice', async () => {
    const server = open();
    const started = server.startedFromArchive().catch((error: unknown) => error);
    await server.close();
    await server.close();
    expect(await started).toBeInstanceOf(Error);
    server.setClock(0);
  });

  it('leaves no unhandled rejection, which would end the process', { tags: 'slow' }, async () => {
    const ended = await script(`
      const { PgliteServer } = await import(${sourceUrl('servers/postgres/pglite/pglite-server.ts')});
      const server = new PgliteServer();
      const database = await server.createDatabase('d', ${JSON.stringify(schema)});
      // Replies that arrive while the thread is ending must not let the process exit early.
      for (let number = 0; number < 300; number++) database.session('never used');
      await server.close();
      database.session('never used either');
      await new Promise((resolve) => setTimeout(resolve, 50));
      console.log('alive');`);
    expect(ended).toEqual({ code: 0, signal: null, out: 'alive\n', err: '' });
  });
});

describe('the process', { tags: 'slow' }, () => {
  it('stays alive while a reply is pending or a thread is replaced, and exits when the server is idle', async () => {
    const ended = await script(`
      const { PgliteServer } = await import(${sourceUrl('servers/postgres/pglite/pglite-server.ts')});
      const { nodeHost } = await import(${sourceUrl('common/platform/node/host.ts')});
      const server = new PgliteServer({ host: nodeHost, limits: { statementMilliseconds: 1000 } });
      const session = (await server.createDatabase('d', '')).session('S');
      console.log(await session.execute('DO $$ BEGIN LOOP END LOOP; END $$').catch(({ limit }) => limit));
      server.reset().then(() => console.log('reset'));`);
    expect(ended).toEqual({ code: 0, signal: null, out: 'statement-time\nreset\n', err: '' });
  });
});

describe('a worker that cannot start', () => {
  it.each([
    ['throws', "throw new Error('no memory left');", 'no memory left'],
    ['ends', 'process.exit(0);', 'the database thread exited'],
    ['says that it failed', failing('no memory left'), 'no memory left'],
  ])('and %s rejects every request', async (_how, text, message) => {
    const folder = mkdtempSync(join(tmpdir(), 'inbox-sim-worker-'));
    const file = join(folder, 'worker.mjs');
    writeFileSync(file, text);
    const server = new PgliteServer({ worker: pathToFileURL(file) });
    opened.push(server);
    await expect(server.startedFromArchive()).rejects.toThrow(message);
    await expect(server.createDatabase('d', schema)).rejects.toThrow(message);
    await expect(server.reset()).rejects.toThrow(message);
    rmSync(folder, { recursive: true });
  });

  it('because its file is missing rejects every request', async () => {
    const server = new PgliteServer({ worker: new URL('/no/such/worker.js', import.meta.url) });
    opened.push(server);
    await expect(server.createDatabase('d', schema)).rejects.toThrow(join('/no/such', 'worker.js'));
    await expect(server.startedFromArchive()).rejects.toThrow(join('/no/such', 'worker.js'));
  });
});

/** A worker that answers its start and each request as the real one does when PostgreSQL fails to start. */
function failing(message: string): string {
  return `import { parentPort } from 'node:worker_threads';
    const fail = (id) => parentPort.postMessage({ id, kind: 'failed', failure: { name: 'Bug', message: ${JSON.stringify(message)} } });
    parentPort.on('message', ({ id }) => fail(id));
    fail(0);`;
}

describe('reset', () => {
  it('removes the WAL, so that memory stays flat over many scenarios', async () => {
    const server = await reset();
    const before = (await server.createDatabase('d', 'CREATE TABLE t(v text)')).session('before');
    const position = 'SELECT redo_lsn FROM pg_control_checkpoint()';
    const first = await before.execute(position);
    await before.execute("INSERT INTO t SELECT repeat('x', 1500) FROM generate_series(1, 3000)");
    await server.reset();
    const after = (await server.createDatabase('d', schema)).session('after');
    expect(await after.execute(position)).not.toEqual(first);
  });
});

describe('a server that reaches the limit of databases per thread', { tags: 'slow' }, () => {
  it('starts a new thread, whose OIDs start again', async () => {
    const server = open();
    const oids: number[] = [];
    const rounds = Math.ceil(limits.databasesPerThread / limits.databases);
    for (let round = 0; round <= rounds; round++) {
      const session = (await server.createDatabase('d', `CREATE TABLE t${round}(a int)`)).session('S');
      const { answer } = await session.execute(`SELECT 't${round}'::regclass::oid::int`);
      oids.push(Number(answer.kind === 'done' ? answer.result.rows[0]?.[0] : Number.NaN));
      for (let more = 1; more < limits.databases; more++) await server.createDatabase(`d${more}`, '');
      await server.reset();
    }
    const [first, second] = oids;
    expect(oids.slice(0, -1)).toEqual([...oids.slice(0, -1)].sort((one, other) => one - other));
    expect([oids.at(-1), second === first]).toEqual([first, false]);
  });
});

describe('a bug', () => {
  it('is not mistaken for a reply of PostgreSQL, and the server keeps working', async () => {
    const server = await reset();
    await server.createDatabase('d', '');
    await expect(server.createDatabase('d', '')).rejects.toThrow(Bug);
    await server.reset();
    const session = (await server.createDatabase('d', schema)).session('S');
    expect(await session.execute('SELECT 42 AS answer')).toEqual(answer42);
  });
});

// No client can send data or receive a notification. So the engine must reject these or survive them.
describe('a statement that could poison the backend', () => {
  it.each(['COPY t TO STDOUT', 'LISTEN a', 'NOTIFY a', 'CHECKPOINT', 'SELECT pg_notify($$a$$, $$b$$)'])(
    'leaves it working: %s',
    async (statement) => {
      const server = await reset();
      const session = (await server.createDatabase('d', schema)).session('S');
      await within(
        3000,
        session.execute(statement).catch((error: unknown) => error),
      );
      expect(await within(3000, session.execute('SELECT 42 AS answer'))).toEqual(answer42);
    },
  );

  it('leaves it working: an endless recursion', async () => {
    const definition = 'CREATE FUNCTION f(int) RETURNS int LANGUAGE plpgsql AS $$ BEGIN RETURN f($1 + 1); END $$';
    const server = await reset();
    const session = (await server.createDatabase('d', definition)).session('S');
    const { answer } = await session.execute('SELECT f(1)');
    expect(answer.kind === 'error' ? answer.failure.code : answer).toEqual('54001');
    expect(await session.execute('SELECT 42 AS answer')).toEqual(answer42);
  });

  it('does not block reset: PREPARE TRANSACTION, which keeps its locks', async () => {
    const server = await reset();
    const session = (await server.createDatabase('d', schema)).session('S');
    await session.begin();
    await session.execute('INSERT INTO t VALUES (1)');
    await session.execute("PREPARE TRANSACTION 'left over'").catch((error: unknown) => error);
    expect(await within(3000, server.reset())).toEqual(undefined);
  });
});

it('restores a state that an earlier thread has saved', async () => {
  const server = open();
  const saveRow = async (id: number) => {
    const database = await server.createDatabase('d', schema);
    await database.session('S').execute(`INSERT INTO t VALUES (${id})`);
    return server.save();
  };
  const earlier = await saveRow(1);
  server.abort(new Bug('the thread has ended'));
  await server.reset();
  await saveRow(2);
  await server.restore(earlier);
  expect((await server.save()).tables).toEqual(earlier.tables);
});
