import { expect, test } from 'vitest';
import { inferOperationName } from '../../../../../src/simulator/engine/external-handler/operation-name.ts';
import { history } from '../../../../../src/simulator/programs/history/program.ts';
import { builtInSchemas } from '../../../../../src/simulator/programs/schemas.ts';

const tables = (builtInSchemas.history?.bindings ?? []).map((binding) => ({
  name: binding.table,
  columns: [],
  binding,
}));

test.each([
  ['start transaction isolation level serializable', 'begin'],
  ['END', 'commit'],
  ['ABORT', 'rollback'],
  ['ROLLBACK TO SAVEPOINT s', 'sql'],
  ['/* orm */ INSERT INTO "public"."inbox" VALUES ($1)', 'tryInbox'],
  ['INSERT INTO "Inbox" VALUES ($1)', 'sql'],
  ['WITH m AS (INSERT INTO inbox VALUES ($1) RETURNING *) INSERT INTO history_events SELECT * FROM m', 'tryInbox'],
  ['INSERT INTO history_events SELECT * FROM inbox', 'saveHistory'],
  ["UPDATE ONLY History_Events SET to_status = 'INSERT INTO inbox'", 'saveHistory'],
  ["DO $$ BEGIN INSERT INTO inbox VALUES ('e'); END $$", 'tryInbox'],
  ['SELECT 1 FROM inbox FOR UPDATE', 'sql'],
  ['SELECT pg_advisory_xact_lock(1)', 'sql'],
  ['SELECT process_event($1)', 'sql'],
  ['SET CONSTRAINTS ALL IMMEDIATE', 'sql'],
  ['-- ping', null],
  ['SELECT 1', null],
  ['select current_schema(), version()', null],
  ['SET extra_float_digits = 3', null],
  ['SHOW TimeZone', null],
  ['SELECT pg_advisory_unlock_all()', null],
  ["SELECT oid FROM pg_catalog.pg_class WHERE relname = 'inbox'", null],
])('%s is %s', (statement, name) => {
  expect(inferOperationName(statement, tables, history.statements)).toBe(name);
});
