import { expect, test } from 'vitest';
import { usesTransactionIds } from '../../../../../src/servers/postgres/sql/transaction-ids.ts';

test.each([
  'CREATE TABLE t (a int, seen xid8)',
  'CREATE TABLE t (a int, seen pg_catalog.xid NOT NULL)',
  'ALTER TABLE t ADD COLUMN seen xid',
  'CREATE VIEW v AS SELECT t.xmin FROM t',
  "SELECT '1'::xid",
  "SELECT CAST('1' AS xid)",
  'SELECT pg_current_xact_id()',
  "CREATE FUNCTION f() RETURNS bool LANGUAGE sql AS 'SELECT pg_snapshot_xmin(pg_current_snapshot()) IS NULL'",
  "DO $$ BEGIN EXECUTE 'SELECT ' || 'xmax FROM t'; END $$",
])('%s uses transaction ids', (text) => {
  expect(usesTransactionIds(text)).toBe(true);
});

test.each([
  'CREATE TABLE snapshots (snapshot jsonb, txid bigint, xid text, exact bool, PRIMARY KEY (txid, xid)) -- xmin',
  "INSERT INTO t (xid) SELECT xid FROM (SELECT xid, 'xid8' AS xid FROM u) s WHERE xid = $$xmax$$",
  'SELECT pg_advisory_xact_lock(1)',
  "DO $$ BEGIN RAISE NOTICE 'xmin'; END $$",
])('%s does not', (text) => {
  expect(usesTransactionIds(text)).toBe(false);
});
