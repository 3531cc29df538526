import { expect, test } from 'vitest';
import { listDiagnostics } from './diagnose.ts';

const relay = (keys: string) => `{ connector: { program: relay, database: shop, topic: t, ${keys} } }`;

function listWarnings(sql: string, { processes = relay('strategy: cdc'), databases = '' } = {}, language?: 'ru') {
  const text = `id: s
databases: { shop: { schema: orders }, ${databases} }
topics: { t: { partitions: 1 } }
actors: { dba: { database: shop } }
processes: ${processes}
steps: [{ dba: ${JSON.stringify(sql)} }]`;
  return listDiagnostics(text, language).filter((warning) => !/^\d+ (?:unused-actor|nothing-judged):/.test(warning));
}

const slotWarning = (line: number, name: string) =>
  `${line} simplified: the replication slot of connector is simulated outside PostgreSQL, so ${name} does not see it; check the relay's progress in its topic, and use "recreate-slot" to replace the slot`;

test.each([
  ['SELECT slot_name FROM pg_replication_slots', 'pg_replication_slots'],
  ['SELECT * FROM pg_catalog.PG_STAT_REPLICATION_SLOTS', 'pg_stat_replication_slots'],
  ['SELECT count(*) FROM pg_stat_replication', 'pg_stat_replication'],
  ["SELECT pg_drop_replication_slot('connector')", 'pg_drop_replication_slot'],
  ["SELECT * FROM pg_logical_slot_peek_changes('connector', NULL, NULL)", 'pg_logical_slot_peek_changes'],
])('%s does not see the slot of a relay', (sql, name) => {
  expect(listWarnings(sql)).toEqual([slotWarning(6, name)]);
  expect(listWarnings(sql, { processes: relay('variant: cdc') })).toEqual([slotWarning(6, name)]);
});

test('a function in a schema gets the warning too', () => {
  const body = 'SELECT count(*) FROM pg_replication_slots';
  const databases = `ops: { schema: "CREATE FUNCTION slots() RETURNS bigint LANGUAGE sql AS $$ ${body} $$" }`;
  expect(listWarnings('SELECT 1', { databases })).toEqual([slotWarning(2, 'pg_replication_slots')]);
});

test('a replica is missing from the views of connections', () => {
  const setup = { processes: '{}', databases: 'standby: { replica-of: shop, lag: 1s }' };
  const sql = 'SELECT * FROM pg_stat_replication';
  expect([...listWarnings(sql, setup), ...listWarnings(sql, setup, 'ru')]).toMatchInlineSnapshot(`
    [
      "6 simplified: the replica standby is simulated outside PostgreSQL, so pg_stat_replication does not see it; compare pg_last_wal_replay_lsn() on the replica with pg_current_wal_lsn() on its primary",
      "6 simplified: реплика standby симулируется вне PostgreSQL, поэтому pg_stat_replication её не видит; сравните pg_last_wal_replay_lsn() на реплике с pg_current_wal_lsn() на primary",
    ]
  `);
});

test('an empty view is true without a slot, and a string is no view', () => {
  expect(listWarnings('SELECT * FROM pg_replication_slots', { processes: relay('') })).toEqual([]);
  expect(listWarnings("SELECT 'pg_replication_slots'")).toEqual([]);
});
