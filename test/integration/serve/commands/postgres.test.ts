import { existsSync } from 'node:fs';
import { join } from 'node:path';
import pg from 'pg';
import { expect, test } from 'vitest';
import { ruleForKey } from '../../../../src/cli/serve/legend.ts';
import { ruleText } from '../../../../src/serve/report/rule-text.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { sharedServer } from '../../../support/embedded-server.ts';
import { linesOf, served } from '../../../support/kafka/served.ts';
import { writeFiles } from '../../../support/write-files.ts';

test("serve --postgres creates the scenario's tables, logs commits and their faults, and drops its database", {
  tags: 'posix',
}, async () => {
  const server = await sharedServer();
  const { opening, command, shown, stop } = await served(['duplicate-900', '--postgres', server.url]);
  async function ask(sql: string): Promise<string> {
    const client = new pg.Client({ connectionString: /^DATABASE_URL=(.*)/m.exec(opening)?.[1] }).on('error', () => {});
    await client.connect();
    return client
      .query(sql)
      .then(
        () => 'ok',
        ({ code }) => code ?? 'lost',
      )
      .finally(() => client.end());
  }
  const answers = [await ask('CREATE TABLE payments (id int, note text); CREATE TABLE notes (id int)')];
  await command('commit to payments: lost-reply');
  answers.push(await ask('INSERT INTO notes VALUES (1), (2)'));
  answers.push(await ask("INSERT INTO payments VALUES (1, e'\\x1b[2J'); DELETE FROM notes WHERE id = 1"));
  await shown(/has committed\n/);
  await command('commit: error 40001');
  answers.push(await ask('DELETE FROM notes'));
  await shown(/has rolled back\n/);
  await command('commit: delay');
  const late = ask('DELETE FROM notes');
  await shown(/still holds the locks\n/);
  await command('release');
  answers.push(await late);
  await command('commit to other: lost-request');
  const { code, out } = await stop();
  const [name = ''] = /inbox_sim_\w+/.exec(out) ?? [];
  expect([code, answers]).toEqual([130, ['ok', 'ok', 'lost', '40001', 'ok']]);
  expect(linesOf(out.replace(name, 'NAME')).filter((line) => !/^(?:\+|· topic)/.test(line))).toMatchInlineSnapshot(`
    [
      "KAFKA_BROKERS=127.0.0.1:PORT",
      "DATABASE_URL=postgres://app:app@127.0.0.1:PORT/app?sslmode=disable",
      "KAFKA_USERNAME=inbox_sim",
      "KAFKA_PASSWORD=inbox_sim",
      "A simulated Kafka broker is listening at this address. SASL and TLS are optional. For a certificate file to trust, add --tls. Ctrl-C stops it.",
      "From duplicate-900: 1 topic, 2 records. Step 5 is not a producer step, so it and all later steps are skipped.",
      "DATABASE_URL points to the new database 127.0.0.1:PORT/NAME, which is dropped on exit. Scenario tables: history is in the schema public.",
      "» armed: commit to payments: lost-reply",
      "✓ COMMIT: insert notes (2 rows)",
      "✓ COMMIT: insert payments (1, \\u{1b}[2J); delete notes (1)",
      "✗ commit (payments, notes): the reply is lost in the network",
      "▶ the client knows nothing; PostgreSQL has committed",
      "» armed: commit: error 40001",
      "✗ commit (notes): the reply is an error",
      "▶ the client gets 40001; PostgreSQL has rolled back",
      "» armed: commit: delay",
      "… commit (notes): the request is delayed in the network until you release it",
      "▶ the client has no reply yet; PostgreSQL has not committed yet and still holds the locks",
      "» released: 1 message",
      "✓ COMMIT: delete notes (2)",
      "… commit (notes): the request is released",
      "▶ the client finally gets the reply; PostgreSQL has committed",
      "» armed: commit to other: lost-request",
      "This fault never fired: commit to other: lost-request",
    ]
  `);
  expect(await server.ask(`SELECT FROM pg_database WHERE datname = '${name}'`)).toEqual([]);
});

/** The objects that make a database "not empty" for EF Core and for Atlas. Both leave out what an extension owns. */
const foreignObjects = `SELECT name FROM (
    SELECT 'pg_class'::regclass, c.oid, nspname, relname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
      WHERE relkind IN ('r', 'v', 'm', 'f', 'p')
    UNION ALL SELECT 'pg_namespace', oid, nspname, nspname FROM pg_namespace WHERE nspname <> 'public'
  ) AS objects (catalog, id, schema, name)
  WHERE schema !~ '^(pg_|information_schema$)'
    AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = catalog AND objid = id AND deptype = 'e')`;

test("serve starts with an empty database, later shows only the client's tables, and reports what it skips", {
  tags: 'posix',
}, async () => {
  const { opening, shown, stop } = await served(['--postgres', (await sharedServer()).url]);
  const client = new pg.Client({ connectionString: /^DATABASE_URL=(.*)/m.exec(opening)?.[1] }).on('error', () => {});
  await client.connect();
  const names = async (sql: string) => (await client.query(sql)).rows.map(({ name }) => name);
  const seen = [await names(foreignObjects.replace(/AND NOT EXISTS.*/, ''))];
  await client.query('CREATE TABLE revisions (id int); CREATE ROLE anna');
  await client.query('INSERT INTO revisions VALUES (1)');
  seen.push(await names(foreignObjects));
  await shown(/whole server: CREATE ROLE anna\n.*COMMIT: insert revisions/s);
  await client.end();
  await stop();
  expect(seen).toEqual([[], ['revisions']]);
});

test('keys 6 to 0 inject commit faults', () => {
  expect([...'67890'].map((key) => ruleText(ruleForKey(key)!))).toEqual(
    ['lost-request', 'lost-reply', 'error 40001', 'delay', 'late-reply'].map((fault) => `commit: ${fault}`),
  );
});

test('serve --postgres local supports replication slots, and logs the confirmed position', {
  tags: 'slow',
}, async () => {
  const { opening, shown, stop } = await served(['--postgres', 'local']);
  const config = { connectionString: /^DATABASE_URL=(.*)/m.exec(opening)?.[1], replication: 'database' };
  const client = new pg.Client(config).on('error', () => {});
  await client.connect();
  await client.query('CREATE TABLE outbox (id int)');
  await client.query('CREATE_REPLICATION_SLOT relay LOGICAL test_decoding NOEXPORT_SNAPSHOT');
  await client.query('INSERT INTO outbox VALUES (1)');
  const { rows } = await client.query("SELECT data FROM pg_logical_slot_get_changes('relay', NULL, NULL)");
  expect(rows).toContainEqual({ data: 'table public.outbox: INSERT: id[integer]:1' });
  await shown(/slot relay: position confirmed; unconfirmed transactions: 0\n/);
  await client.end();
  await stop();
});

test('serve passes the version, the locale and the mapping to its server, and stops when its input closes', {
  tags: ['slow', 'posix'],
}, async () => {
  const flags = ['--postgres-version', '19', '--postgres-locale', 'en-US', '--postgres-map-names', '--stop-on-eof'];
  const { opening, shown, child, end } = await served(['--postgres', 'local', ...flags]);
  const client = new pg.Client({ connectionString: /^DATABASE_URL=(.*)/m.exec(opening)?.[1] }).on('error', () => {});
  await client.connect();
  await client.query('CREATE DATABASE w1');
  await shown(/whole server: CREATE DATABASE w1\n/);
  const { rows } = await client.query(`SELECT current_setting('server_version_num')::int / 10000 AS version,
    'apple' < 'Banana' AS is_alphabetical, current_setting('data_directory') AS data`);
  child.stdin.end();
  const { code } = await end;
  const { data, ...settings } = rows[0];
  expect([code, settings, existsSync(data)]).toEqual([0, { version: 19, is_alphabetical: true }, false]);
});

test.each([
  [['--postgres-version', '18'], '--postgres-version applies to a temporary server; use it with --postgres local'],
  [['--postgres', 'postgres://a@b', '--postgres-locale', 'C'], '--postgres-locale applies to a temporary server'],
  [['--postgres-map-names'], '--postgres-map-names applies to a temporary server'],
  [['--postgres', 'local', '--postgres-locale', 'a/b'], 'Expected a locale name'],
])('serve rejects %j', async (flags, message) => {
  expect(await cli(['serve', ...flags])).toEqual({
    code: 2,
    signal: null,
    out: '',
    err: expect.stringContaining(message),
  });
});

test('serve --postgres commits migrations as a scenario does', { tags: 'posix' }, () =>
  inFolder(async (folder) => {
    writeFiles(folder, {
      's.yaml': 'id: s\ndatabases: { d: { schema: ./db } }\nsteps: [say: over]',
      'db/V1__t.sql': "CREATE TYPE e AS ENUM ('new'); CREATE TABLE t (a e); LOCK TABLE t",
      'db/V2__e.sql': "ALTER TYPE e ADD VALUE 'paid'",
      'db/V3__row.sql': "INSERT INTO t VALUES ('paid')",
    });
    const { opening, stop } = await served([join(folder, 's.yaml'), '--postgres', (await sharedServer()).url]);
    const client = new pg.Client({ connectionString: /^DATABASE_URL=(.*)/m.exec(opening)?.[1] });
    await client.connect();
    const { rows } = await client.query('SELECT a FROM t').finally(() => client.end());
    expect([rows, (await stop()).code]).toEqual([[{ a: 'paid' }], 130]);
  }),
);
