import { expect, test } from 'vitest';
import { findCreatedRoles, resolveAliases } from '../../../../src/servers/wire/postgres-proxy/name-aliases.js';

const resolve = (text: string) => resolveAliases(text, (kind, name) => (name === 'app' ? kind : null));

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
  'GRANT app TO tenant',
  "SELECT role app, 'OWNER TO app' FROM app",
])('leaves %s unchanged', (text) => {
  expect(resolve(text)).toBe(text);
});

test('finds the roles that a script creates', () => {
  expect(findCreatedRoles('CREATE USER App; DO $$ BEGIN create role "Two Words"; END $$')).toEqual([
    'app',
    'Two Words',
  ]);
});
