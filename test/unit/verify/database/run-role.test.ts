import pg from 'pg';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openPostgresProxy } from '../../../../src/servers/wire/postgres-proxy/proxy.ts';
import type { Database } from '../../../../src/verify/database/database.ts';
import { type Databases, openDatabases } from '../../../../src/verify/database/databases.ts';
import { type EmbeddedServer, sharedServer } from '../../../support/embedded-server.ts';

let server: EmbeddedServer;
/** A session of the server's owner, in a database of the owner. */
let bystander: pg.Client;

beforeAll(async () => {
  server = await sharedServer();
  await server.ask('CREATE ROLE analyst');
  await server.ask('CREATE DATABASE bystander');
  bystander = new pg.Client({ connectionString: server.url.replace(/postgres$/, 'bystander') }).on('error', () => {});
  await bystander.connect();
});
afterAll(async () => {
  await bystander.end();
  await server.ask('DROP DATABASE bystander');
  await server.ask('DROP ROLE analyst');
});

const serverState = async () =>
  (
    await bystander.query(`SELECT r::text FROM pg_authid r UNION ALL SELECT m::text FROM pg_auth_members m
      UNION ALL SELECT (datname, datacl)::text FROM pg_database UNION ALL SELECT s::text FROM pg_db_role_setting s ORDER BY 1`)
  ).rows;

/** Asserts that the server is left unchanged. */
async function inRun(use: (database: Database, databases: Databases) => Promise<void>): Promise<void> {
  const before = await serverState();
  const databases = await openDatabases(server.url);
  try {
    await use(await databases.create(null), databases);
  } finally {
    await databases.close();
  }
  expect(await serverState()).toEqual(before);
}

const tablesOf = async (database: Database) => (await database.tables()).map(({ name }) => name);

const roleHelper = `CREATE FUNCTION create_role(name name) RETURNS void LANGUAGE plpgsql
  AS $$ BEGIN EXECUTE format('CREATE ROLE %I LOGIN', name); END $$`;
const endSessions = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = 'bystander'";

test("typical scripts change nothing on a superuser's server, and everything skipped is reported", () =>
  inRun(async (database, { rewrites }) => {
    const text = `\\c bystander
      DO $$ BEGIN IF EXISTS (SELECT FROM pg_roles WHERE rolname = 'analyst') THEN GRANT pg_read_all_data TO analyst; END IF; END $$;
      DO $$ BEGIN IF true THEN REVOKE CONNECT ON DATABASE bystander FROM PUBLIC; END IF; END $$;
      DO $$ BEGIN IF true THEN CREATE ROLE app; END IF; CREATE TABLE kept (); END $$;
      ${roleHelper}; BEGIN; CREATE TABLE also (); SELECT create_role('helper'); COMMIT; ${endSessions}`;
    await database.runFiles([{ path: 'a.sql', text }]);
    expect(await tablesOf(database)).toEqual(['also', 'kept']);
    expect(rewrites.all.map(({ kind, statement }) => `${kind}: ${statement.replace(/\(.*/, '')}`)).toEqual([
      'database: \\c bystander',
      'server: GRANT pg_read_all_data TO analyst',
      'server: REVOKE CONNECT ON DATABASE bystander FROM PUBLIC',
      'server: CREATE ROLE app',
      'denied: SELECT create_role',
      'denied: SELECT pg_terminate_backend',
    ]);
    const mixed = "DO $$ BEGIN CREATE TABLE lost (); PERFORM create_role('helper'); END $$";
    await expect(database.runFiles([{ path: 'b.sql', text: mixed }])).rejects.toMatchObject({
      setupError: { step: 'b.sql:1' },
    });
    expect(rewrites.all.at(-1)?.kind).toBe('failed');
  }));

test.each([
  ['logs in as the role of the run', 'LOGIN'],
  ['takes that role if its login is refused', 'NOLOGIN'],
])('a service %s, and has superuser privileges only inside its database', (_, login) =>
  inRun(async (database) => {
    await server.ask(`ALTER ROLE ${database.upstream.role?.name} ${login}`);
    const proxy = await openPostgresProxy({ port: 0, upstream: database.upstream, onEvent() {} });
    const client = new pg.Client({ ...proxy.address, user: 'anna', ssl: false }).on('error', () => {});
    await client.connect();
    const allowed = [
      'CREATE EXTENSION pageinspect',
      "COMMENT ON EXTENSION plpgsql IS 'from a dump'",
      'DO $$ BEGIN CREATE EXTENSION IF NOT EXISTS pg_buffercache; END $$',
      "DO $$ BEGIN EXECUTE format('CREATE EXTENSION %I', 'pgstattuple'); END $$",
      'SELECT count(*) FROM pg_buffercache; DROP EXTENSION pgstattuple',
      'CREATE TABLE a (id int PRIMARY KEY, parent int REFERENCES a); ALTER TABLE a DISABLE TRIGGER ALL',
      'ALTER TABLE a ENABLE TRIGGER ALL; SET session_replication_role = replica',
      'INSERT INTO a VALUES (1, 2); RESET session_replication_role',
      'CREATE PUBLICATION everything FOR ALL TABLES',
      "CREATE FUNCTION plus(int, int) RETURNS int LANGUAGE internal AS 'int4pl'",
      'GRANT SELECT ON a TO analyst; ALTER DEFAULT PRIVILEGES FOR ROLE postgres GRANT SELECT ON TABLES TO analyst',
      "ALTER DATABASE shop SET log_statement = 'none'",
      `BEGIN; CREATE EXTENSION pg_visibility; ${roleHelper}; COMMIT; RESET ROLE; RESET ALL`,
    ];
    const denied = [
      "CREATE EXTENSION pg_freespacemap; SELECT create_role('helper')",
      "DO $$ DECLARE sql text := 'REVOKE CONNECT ON DATABASE bystander FROM PUBLIC; ALTER ROLE analyst LOGIN'; BEGIN EXECUTE sql; END $$",
      endSessions,
    ];
    const codes: string[] = [];
    for (const sql of [...allowed, ...denied])
      codes.push(
        await client.query(sql).then(
          () => 'ok',
          ({ code, message }) => (code === '42501' ? 'denied' : message),
        ),
      );
    await client.end();
    await proxy.close();
    expect(codes).toEqual([...allowed.map(() => 'ok'), ...denied.map(() => 'denied')]);
  }),
);

test('drops only the roles that a killed run left behind', async () => {
  const run = `inbox_sim_${'0'.repeat(24)}`;
  await server.ask(`CREATE ROLE ${run}_service; CREATE ROLE ${run}_superuser; CREATE ROLE ${run}_mine`);
  await server.ask(`CREATE DATABASE ${run}_1 OWNER ${run}_service`);
  await (await openDatabases(server.url)).close();
  expect(await server.ask(`SELECT rolname FROM pg_roles WHERE starts_with(rolname, '${run}')`)).toEqual([
    [`${run}_mine`],
  ]);
  await server.ask(`DROP ROLE ${run}_mine`);
});
