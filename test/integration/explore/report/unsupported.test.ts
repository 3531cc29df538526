import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { exploreScenario } from '../../../../src/index.ts';
import { cli, inFolder } from '../../../support/cli.ts';

const scenario = (schema: string, code: string) => `id: refused
databases: { d: { schema: "CREATE TABLE t (n int); ${schema}" } }
processes: { api: { program: endpoint, database: d, code: "${code}" } }
invariants: [once-per-fact: { table: d.t, fact: n }]
survives: []
steps: [{ run: api, request: { n: 1 } }]`;

const asNumber = 'CREATE TABLE ids (tx bigint DEFAULT pg_current_xact_id()::text::bigint)';
const hiddenSetting =
  "CREATE FUNCTION leave() RETURNS text LANGUAGE sql AS 'SELECT set_config(''search'' || ''_path'', ''x'', true)'";

function outputOf(command: string, text: string) {
  return inFolder(async (cwd) => {
    writeFileSync(join(cwd, 's.yaml'), text);
    const { code, out, err } = await cli([command, 's.yaml'], { cwd });
    return { code, text: `${out} ${err}`.replace(/\s+/g, ' ') };
  });
}

test.each([
  {
    schema: asNumber,
    code: 'INSERT INTO ids DEFAULT VALUES',
    reason:
      'api sent pg_current_xact_id, which inbox-sim does not run, even with --postgres: a transaction id read as a number or text depends on what ran before.',
  },
  {
    schema: hiddenSetting,
    code: 'BEGIN; SELECT leave()',
    reason: 'api changed search_path, which the simulator manages',
  },
])('explore gives the reason that run gives: $code', async ({ schema, code, reason }) => {
  const text = scenario(schema, code);
  const explored = await outputOf('explore', text);
  expect([await outputOf('run', text), explored]).toEqual([
    { code: 2, text: expect.stringContaining(reason) },
    { code: 3, text: expect.stringContaining(reason) },
  ]);
  expect(explored.text).not.toMatch(/--postgres local|--budget/);
});

test('unsupported SQL in only some schedules is not a pass', async () => {
  const code = 'INSERT INTO t VALUES (:n); on any error; INSERT INTO ids DEFAULT VALUES';
  expect(await outputOf('explore', scenario(asNumber, code))).toEqual({
    code: 3,
    text: expect.stringMatching(/No verdict: some schedules.* api sent pg_current_xact_id/),
  });
});

test('unsupported SQL at depth 1 does not hide a deeper violation', { tags: 'slow' }, async () => {
  const text = `id: deep
survives: [outages]
databases:
  d: { schema: "${asNumber}" }
  e: { schema: "CREATE TABLE t (steps text); INSERT INTO t VALUES ('')" }
processes: { api: { program: endpoint, database: d, code: "SELECT 1; on any error; INSERT INTO ids DEFAULT VALUES" } }
actors: { A: { database: e }, B: { database: e } }
invariants: [{ name: order, database: e, sql: "SELECT FROM t WHERE steps = 'BABA'", message: Forbidden. }]
steps: [${[...'AABB'].map((name) => `${name}: "UPDATE t SET steps = steps || '${name}'"`)}, { run: api, request: { n: 1 } }]`;
  const search = async (depth?: number) =>
    (await exploreScenario({ yaml: text }, { faults: ['error'], depth })).verdict;
  expect([await search(1), await search()]).toEqual(['inconclusive', 'violated']);
});
