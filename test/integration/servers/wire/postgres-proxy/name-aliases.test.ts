import { expect, test } from 'vitest';
import { findClaimedNames, resolveAliases } from '../../../../../src/servers/wire/postgres-proxy/name-aliases.ts';

const resolve = (text: string) =>
  resolveAliases(
    text,
    (kind, name) => (name === 'app' ? kind : null),
    () => {},
  );

test.each([
  'CREATE DATABASE w1 TEMPLATE "database" OWNER = "role"',
  'ALTER DATABASE "database" SET search_path = app, public',
  'ALTER DATABASE "database" OWNER TO "role"',
  'ALTER ROLE "role" IN DATABASE "database" SET search_path TO app',
  'GRANT CONNECT ON DATABASE w1, "database" TO tenant, "role"',
  'GRANT SELECT ON app TO "role"; REVOKE ALL ON SCHEMA app FROM "role"',
  'ALTER DEFAULT PRIVILEGES FOR ROLE "role" IN SCHEMA app GRANT SELECT ON TABLES TO "role"',
  'CREATE SCHEMA app AUTHORIZATION "role"',
  'CREATE POLICY own ON app TO "role" USING (id IN (SELECT id FROM app))',
  'ALTER TABLE app OWNER TO "role"',
  `COMMENT ON DATABASE "database" IS 'app'`,
  'SET LOCAL ROLE "role"',
  'GRANT "role", other TO tenant GRANTED BY "role"',
  'REVOKE ADMIN OPTION FOR "role" FROM tenant',
  'CREATE ROLE tenant LOGIN IN ROLE other, "role"',
  'ALTER GROUP tenants ADD USER "role"',
  'REASSIGN OWNED BY tenant TO "role"',
  'ALTER TABLE doc ADD app int, OWNER TO "role", DROP app',
  'ALTER DATABASE w1 SET ROLE "role"',
])('resolves to %s', (expected) => {
  expect(resolve(expected.replaceAll(/"\w+"/g, 'app'))).toBe(expected);
});

test.each([
  'CREATE DATABASE app',
  'DROP DATABASE app',
  'CREATE ROLE app',
  'DROP ROLE app',
  'ALTER ROLE tenant RENAME TO app',
  'ALTER TABLE users ALTER role TYPE app',
  'CREATE TABLE users (id int, role app, database app)',
  'ALTER TABLE doc RENAME COLUMN owner TO app',
  'ALTER TABLE doc RENAME owner TO app',
  'ALTER TYPE doc RENAME ATTRIBUTE owner TO app',
  'ALTER POLICY own ON doc RENAME TO app',
  'CREATE POLICY own ON doc USING (name SIMILAR TO app)',
  'ALTER ROLE tenant SET my.owner TO app',
  'ALTER ROLE tenant SET my.role = app',
  'SET my.role = app',
  'GRANT SELECT (app) ON app TO tenant',
  "SELECT role app, 'OWNER TO app' FROM app",
])('leaves %s unchanged', (text) => {
  expect(resolve(text)).toBe(text);
});

test('finds the roles that a script creates', () => {
  const script = `CREATE USER App; DO $$ BEGIN create role "Two Words"; END $$; SELECT 'create role data'`;
  expect(findClaimedNames(script)).toEqual([
    { kind: 'role', name: 'app', action: 'create' },
    { kind: 'role', name: 'Two Words', action: 'create' },
  ]);
});

test.each([
  ['DROP DATABASE IF EXISTS "app" WITH (FORCE)', 'database', 'drop-if-exists'],
  ['DROP USER app', 'role', 'drop'],
  ['ALTER DATABASE staging RENAME TO app', 'database', 'create'],
])('finds the name in %s', (text, kind, action) => {
  expect(findClaimedNames(text)).toEqual([{ kind, name: 'app', action }]);
});

test('a schema that is named after its owner keeps the alias as its name', () => {
  expect(resolve('CREATE SCHEMA AUTHORIZATION app')).toBe('CREATE SCHEMA app AUTHORIZATION "role"');
});
