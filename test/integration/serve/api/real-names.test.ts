import pg from 'pg';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { type PostgresServer, startPostgres } from '../../../../src/servers.ts';
import { startServer } from '../../../support/embedded-server.ts';

/** `user@database`, where a missing part is that of the URL, and SQL. */
type Step = readonly [login: string, sql: string];

function createClient(url: string, login: string): pg.Client {
  const [user, database] = login.split('@');
  const { port, username, password, pathname } = new URL(url);
  return new pg.Client({
    host: '127.0.0.1',
    port: Number(port),
    user: user || username,
    password: user ? 'x' : password,
    database: database || pathname.slice(1),
  }).on('error', () => {});
}

/** Runs each step in a new session. Returns the values of its last statement, or the error. */
async function runSteps(url: string, steps: readonly Step[]): Promise<string[]> {
  const results: string[] = [];
  for (const [login, text] of steps) {
    const client = createClient(url, login);
    try {
      await client.connect();
      const last = [await client.query({ text, rowMode: 'array' })].flat().at(-1);
      results.push(last?.rows.join(' ') || String(last?.command));
    } catch (error) {
      const { code, message } = error as pg.DatabaseError;
      results.push(code ? `${code} ${message}` : 'lost');
    } finally {
      await client.end();
    }
  }
  return results;
}

const oddName = 'Заказы a/b?c#%$&';
const longName = 'n'.repeat(70);

const databaseSteps: Step[] = [
  ['', 'CREATE DATABASE w1'],
  ['', 'CREATE DATABASE w1'],
  ['', 'CREATE DATABASE w2'],
  ['@w1', 'CREATE TABLE t (id int); INSERT INTO t VALUES (1); SELECT current_database()'],
  ['@w2', 'SELECT * FROM t'],
  ['', 'CREATE DATABASE copy TEMPLATE w1'],
  ['@copy', 'INSERT INTO t VALUES (2); SELECT * FROM t'],
  ['@w1', 'SELECT * FROM t'],
  ['@w1', 'DROP DATABASE w1'],
  ['', 'DROP DATABASE w1'],
  ['@w1', 'SELECT 1'],
  ['', 'CREATE DATABASE w1'],
  ['@w1', 'SELECT * FROM t'],
  ['', 'ALTER DATABASE copy RENAME TO renamed'],
  ['@renamed', 'INSERT INTO t VALUES (3); SELECT * FROM t'],
  ['', 'ALTER DATABASE w2 ALLOW_CONNECTIONS false'],
  ['@w2', 'SELECT 1'],
  ['', 'CREATE DATABASE unused'],
  ['', 'DROP DATABASE unused'],
  ['@unused', 'SELECT 1'],
  ['', `CREATE DATABASE "${oddName}"`],
  [`@${oddName}`, 'CREATE TABLE t (id int); SELECT current_database()'],
  ['', `CREATE DATABASE ${longName}`],
  [`@${longName}`, 'SELECT current_database()'],
];

const roleSteps: Step[] = [
  ['', "CREATE ROLE tenant LOGIN PASSWORD 'x'; CREATE ROLE postgres_group PASSWORD 'x'"],
  ['', "CREATE TABLE docs (owner text); INSERT INTO docs VALUES ('tenant'), ('other')"],
  ['tenant', 'SELECT * FROM docs'],
  ['', 'ALTER TABLE docs ENABLE ROW LEVEL SECURITY; CREATE POLICY own ON docs USING (owner = current_user)'],
  ['', 'GRANT SELECT, INSERT ON docs TO tenant'],
  ['', 'GRANT SELECT ON docs TO typo'],
  ['tenant', 'SELECT current_user, session_user, * FROM docs'],
  ['tenant', 'DELETE FROM docs'],
  ['tenant', "INSERT INTO docs VALUES ('other')"],
  ['tenant', "INSERT INTO docs VALUES ('tenant')"],
  ['tenant', 'SET ROLE postgres'],
  ['tenant', 'CREATE DATABASE denied'],
  ['postgres_group', 'SELECT 1'],
  ['', 'ALTER ROLE tenant SET default_transaction_read_only = on'],
  ['tenant', "INSERT INTO docs VALUES ('tenant')"],
  ['', "INSERT INTO docs VALUES ('other'); SELECT * FROM docs"],
  ['', 'REVOKE CONNECT ON DATABASE w1 FROM PUBLIC'],
  ['tenant@w1', 'SELECT 1'],
  ['', 'DROP ROLE tenant'],
  ['', "ALTER ROLE tenant RENAME TO former; ALTER ROLE former PASSWORD 'x'"],
  ['former', 'SELECT current_user'],
];

const defaultPrivilegeSteps: Step[] = [
  ['', "CREATE ROLE maker LOGIN PASSWORD 'x'; CREATE ROLE guest"],
  ['', 'CREATE DATABASE hardened OWNER maker'],
  ['@hardened', 'ALTER DEFAULT PRIVILEGES REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC'],
  ['@hardened', 'ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO guest'],
  ['maker@hardened', 'CREATE TABLE parts (id int) PARTITION BY LIST (id)'],
  ['maker@hardened', 'CREATE TABLE part PARTITION OF parts DEFAULT; INSERT INTO parts VALUES (1)'],
  ['@hardened', 'ALTER DEFAULT PRIVILEGES REVOKE SELECT ON TABLES FROM guest; DROP ROLE guest'],
];

describe('on a temporary server', { tags: 'posix' }, () => {
  let postgres: PostgresServer;
  const run = (...steps: Step[]) => runSteps(postgres.url, steps);

  beforeAll(async () => {
    postgres = await startPostgres({ version: 19, waitTimeout: 60_000 });
  });
  afterAll(() => postgres.close());

  test('databases and roles behave as on a direct connection', { tags: 'slow' }, async () => {
    const server = await startServer();
    onTestFinished(server.stop);
    const steps = [...databaseSteps, ...roleSteps, ...defaultPrivilegeSteps];
    const [proxied, direct] = await Promise.all([runSteps(postgres.url, steps), runSteps(server.url, steps)]);
    expect(proxied).toEqual(direct);
    expect(direct).toEqual(expect.arrayContaining(['1 2 3', 'tenant,tenant,tenant']));
    expect(postgres.rewrites()).toEqual([]);
  });

  test('any other name reaches the default database and user, also in a statement', async () => {
    expect(
      await run(
        ['', "CREATE TABLE marks (id int); INSERT INTO marks VALUES (7); CREATE ROLE reader LOGIN PASSWORD 'other'"],
        ['anna@shop', 'SELECT current_user, * FROM marks'],
        ['postgres@postgres', 'SELECT current_user, * FROM marks'],
        ['', 'GRANT CONNECT ON DATABASE app TO reader; GRANT SELECT ON marks TO reader, app'],
        ['', 'CREATE DATABASE clone TEMPLATE app OWNER app'],
        ['reader@clone', 'SELECT current_user, current_database(), * FROM marks'],
        ['', 'CREATE ROLE anna LOGIN; GRANT SELECT ON marks TO anna'],
        ['anna@shop', 'SELECT current_user, * FROM marks'],
        ['', 'DROP ROLE reader, anna'],
        ['', 'CREATE ROLE dropped LOGIN'],
        ['', 'DROP ROLE dropped'],
        ['dropped', 'SELECT 1'],
      ),
    ).toEqual([
      'CREATE',
      'app,7',
      'postgres,7',
      'GRANT',
      'CREATE',
      'reader,clone,7',
      'GRANT',
      'anna,7',
      '2BP01 role "reader" cannot be dropped because some objects depend on it',
      'CREATE',
      'DROP',
      '28000 role "dropped" does not exist',
    ]);
  });

  test('the default user is a real role, and only aliases are rewritten', async () => {
    const useRole = (name: string) =>
      `CREATE ROLE ${name}_1 IN ROLE ${name}; CREATE ROLE ${name}_2; GRANT ${name} TO ${name}_2; REASSIGN OWNED BY ${name}_2 TO ${name}; SET ROLE '${name}'; SELECT current_user, current_database()`;
    const results = await run(
      ['', useRole('app')],
      ['author', useRole('author')],
      [
        'author',
        'CREATE TABLE doc AS SELECT 1 AS owner; ALTER TABLE doc RENAME COLUMN owner TO author; SELECT author FROM doc',
      ],
    );
    expect(results).toEqual(['app,app', 'app,app', '1']);
    expect(postgres.rewrites()).toEqual(
      [
        'CREATE ROLE author_1 IN ROLE author',
        'GRANT author TO author_2',
        'REASSIGN OWNED BY author_2 TO author',
        "SET ROLE '...'",
      ].map((statement) => ({ kind: 'alias', statement })),
    );
  });

  test('template1 is a separate database, and a connection limit counts only clients', async () => {
    const idle = createClient(postgres.url, '@template1');
    await idle.connect();
    onTestFinished(() => idle.end());
    expect(await run(['@postgres', 'CREATE DATABASE beside TEMPLATE app'])).toEqual(['CREATE']);
    await idle.end();
    const count = "SELECT count(*) FROM pg_extension WHERE extname = 'citext'";
    expect(
      await run(
        ['@template1', 'CREATE EXTENSION citext'],
        ['', count],
        ['', 'CREATE ROLE single LOGIN'],
        ['', 'CREATE DATABASE limited OWNER single CONNECTION LIMIT 1'],
        ['single@limited', 'CREATE TABLE t (id int)'],
        ['single@limited', count],
      ),
    ).toEqual(['CREATE', '0', 'CREATE', 'CREATE', 'CREATE', '1']);
  });

  test.each(['DATABASE preset', 'ROLE app', 'ROLE ALL'])('faults work after ALTER %s SET ROLE', async (target) => {
    await run(
      ['', 'CREATE ROLE preset'],
      ['', 'CREATE DATABASE preset OWNER preset'],
      ['', `ALTER ${target} SET ROLE preset`],
    );
    postgres.inject('commit to t: lost-request');
    expect(
      await run(
        ['@preset', 'CREATE TABLE t (id int); SELECT current_user'],
        ['@preset', 'INSERT INTO t VALUES (1)'],
        ['', `SET ROLE NONE; ALTER ${target} RESET ROLE`],
        ['', 'DROP DATABASE preset'],
      ),
    ).toEqual(['preset', 'lost', 'ALTER', 'DROP']);
  });

  test('a client can create its own role and database named app', { tags: 'slow' }, async () => {
    await using fresh = await startPostgres();
    const identity = "SELECT current_user, current_database(), current_setting('is_superuser')";
    const admin = (sql: string): Step => ['postgres@postgres', sql];
    expect(
      await runSteps(fresh.url, [
        admin('DROP ROLE IF EXISTS app'),
        admin('CREATE ROLE app LOGIN'),
        admin('CREATE DATABASE app OWNER app'),
        ['', identity],
        ['anna@shop', identity],
        admin('DROP DATABASE app'),
      ]),
    ).toEqual(['DROP', 'CREATE', 'CREATE', 'app,app,off', 'inbox_sim_default,inbox_sim_default,on', 'DROP']);
  });

  test.each(['IF EXISTS app', 'app'])(
    'postgres stays the default database after DROP DATABASE %s',
    { tags: 'slow' },
    async (target) => {
      await using fresh = await startPostgres();
      const admin = createClient(fresh.url, 'postgres@postgres');
      await admin.connect();
      onTestFinished(() => admin.end());
      const createSlot = "SELECT slot_name FROM pg_create_logical_replication_slot('relay', 'test_decoding')";
      await admin.query(createSlot);
      await admin.query('CREATE TABLE marks AS SELECT 7');
      await admin.query(`DROP DATABASE ${target}`);
      expect(await runSteps(fresh.url, [['', 'SELECT * FROM marks']])).toEqual(['7']);
      await admin.query('CREATE DATABASE app');
      await admin.query('CREATE TABLE later (id int)');
      fresh.inject('commit to later: error 40001');
      await expect(admin.query('INSERT INTO later VALUES (1)')).rejects.toMatchObject({ code: '40001' });
      expect(
        await runSteps(fresh.url, [
          ['', 'CREATE TABLE marks AS SELECT 8; SELECT current_database(), * FROM marks'],
          ['', createSlot],
          ['@postgres', "SELECT count(*) FROM pg_logical_slot_get_changes('relay', NULL, NULL) WHERE data ~ 'marks'"],
          ['@postgres', 'GRANT CONNECT ON DATABASE postgres TO app; SELECT * FROM marks'],
          ['@postgres', 'DROP DATABASE app'],
          ['', 'SELECT 1'],
        ]),
      ).toEqual(['app,8', 'relay', '1', '7', 'DROP', '3D000 database "app" does not exist']);
      expect(fresh.rewrites()).toEqual([{ kind: 'alias', statement: 'GRANT CONNECT ON DATABASE postgres TO app' }]);
    },
  );

  test('faults work in each database, for each role', async () => {
    await run(
      ['', 'CREATE ROLE writer LOGIN'],
      ['', 'CREATE DATABASE first OWNER writer'],
      ['writer@first', 'CREATE TABLE payments (id int)'],
      ['', 'CREATE DATABASE second TEMPLATE first'],
    );
    for (const login of ['writer@first', 'writer@second']) {
      postgres.inject('commit to payments: lost-request');
      postgres.inject('commit to payments: lost-reply');
      const inserts = [1, 2, 3].map((id): Step => [login, `INSERT INTO payments VALUES (${id})`]);
      expect(await run(...inserts, [login, 'SELECT * FROM payments'])).toEqual(['lost', 'lost', 'INSERT', '2 3']);
    }
  });

  test('a replication slot works in a new database', async () => {
    const results = await run(
      ['', 'CREATE DATABASE cdc'],
      ['@cdc', "SELECT slot_name FROM pg_create_logical_replication_slot('relay', 'test_decoding')"],
      ['@cdc', 'CREATE TABLE outbox (id int); INSERT INTO outbox VALUES (1)'],
      ['@cdc', "SELECT data FROM pg_logical_slot_get_changes('relay', NULL, NULL) WHERE data ~ 'outbox'"],
      ['', 'DROP DATABASE cdc'],
    );
    expect(results).toEqual(['CREATE', 'relay', 'INSERT', 'table public.outbox: INSERT: id[integer]:1', 'DROP']);
  });

  test('writes and faults work after a client terminates the other sessions', async () => {
    await run(['', 'CREATE DATABASE quiet']);
    const client = createClient(postgres.url, '@quiet');
    await client.connect();
    onTestFinished(() => client.end());
    const terminate = `SELECT count(pg_terminate_backend(pid))::int FROM pg_stat_activity WHERE pid <> pg_backend_pid()`;
    await client.query('CREATE TABLE notes (id int)');
    expect((await client.query(`${terminate} AND datname = current_database()`)).rows).toEqual([{ count: 0 }]);
    await client.query(`${terminate} AND datname IS NOT NULL; INSERT INTO notes VALUES (1)`);
    await client.query(`${terminate} AND datname IS NOT NULL`);
    postgres.inject('commit to notes: error 40001');
    await expect(client.query('INSERT INTO notes VALUES (2)')).rejects.toMatchObject({ code: '40001' });
    expect(await run(['@quiet', 'SELECT * FROM notes'])).toEqual(['1']);
  });

  test('the default collation is C', async () => {
    expect(await run(['', "SELECT 'apple' < 'Banana'"])).toEqual(['false']);
  });

  test('mapNames maps every name, and a system locale applies', { tags: 'slow' }, async () => {
    await using mapped = await startPostgres({ mapNames: true, locale: 'C' });
    const results = await runSteps(mapped.url, [
      ['', 'CREATE DATABASE w1'],
      ['@w1', 'CREATE ROLE tenant LOGIN; CREATE TABLE t AS SELECT 1'],
      ['tenant', "SELECT current_user, upper('é'), * FROM t"],
    ]);
    expect([results, mapped.rewrites()]).toEqual([
      ['DO', 'SELECT', 'postgres,é,1'],
      [
        { kind: 'server', statement: 'CREATE DATABASE w1' },
        { kind: 'if-possible', statement: 'CREATE ROLE tenant LOGIN' },
      ],
    ]);
  });

  test('an unknown locale is an error', async () => {
    await expect(startPostgres({ locale: 'no_SUCH.UTF-8' })).rejects.toThrow(/invalid locale name.*no_SUCH/);
  });
});
