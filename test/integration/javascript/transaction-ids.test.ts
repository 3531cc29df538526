import { expect, test } from 'vitest';
import { runScenario } from '../../../src/index.ts';
import { notes, runService } from './network/service.ts';

const withColumn = (column: string) => notes.replace('note text', `note text, tx ${column}`);

test.each([
  ['bigint DEFAULT txid_current()', 'xid8 DEFAULT pg_current_xact_id()'],
  ['bigint DEFAULT txid_current_if_assigned()', 'xid8 DEFAULT pg_current_xact_id_if_assigned()'],
  ['bigint DEFAULT pg_current_xact_id()::text::bigint', 'xid8 DEFAULT pg_current_xact_id()'],
  ['txid_snapshot DEFAULT txid_current_snapshot()', 'pg_snapshot DEFAULT pg_current_snapshot()'],
  ["bigint DEFAULT txid_snapshot_xmin('1:2:')", 'xid8 DEFAULT pg_snapshot_xmin(pg_current_snapshot())'],
  ["bigint DEFAULT txid_snapshot_xmax('1:2:')", 'xid8 DEFAULT pg_snapshot_xmax(pg_current_snapshot())'],
])('the advice for a column %s works', async (column, advised) => {
  const message = String(await runService('await note(1)', {}, withColumn(column)));
  const [, call, type] = /use (\S+) without a cast, and give its column the type (\w+)/.exec(message) ?? [];
  expect(message).not.toContain('migration');
  expect(`${type} DEFAULT ${call}`).toBe(advised);
  expect(await runService('await note(1)', {}, withColumn(advised))).toEqual([1]);
});

test('inline code gets the same advice', async () => {
  const yaml = withColumn('bigint DEFAULT txid_current()').replace(
    'topic: orders }',
    'code: INSERT INTO notes DEFAULT VALUES }',
  );
  await expect(runScenario({ yaml })).rejects.toThrow(/use\s+pg_current_xact_id\(\)\s+without/);
});

test('a function that no schema may call gets no advice about migrations', async () => {
  expect(await runService(`await notePool.query("SELECT pg_ls_dir('.')")`)).toMatch(
    /sent pg_ls_dir, which inbox-sim does not run for a program\. It reads files on the server\. To test/,
  );
});
