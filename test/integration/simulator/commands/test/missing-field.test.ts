import { expect, test } from 'vitest';
import { runScenario } from '../../../../../src/index.ts';
import { cli, inFolder } from '../../../../support/cli.ts';
import { writeFiles } from '../../../../support/write-files.ts';

const yaml = `id: missing-field
databases: { db: { schema: CREATE TABLE t (n text) } }
topics:
  orders: { partitions: 1, records: [{ value: { event_id: e1, amount: 1 } }, { value: { event_id: e2, total: 2 } }] }
groups: { g: { topic: orders, reset: earliest } }
processes:
  p: { program: handler, database: db, group: g, code: "INSERT INTO t VALUES (:total)" }
steps:
  - run: p
    expect: { outcome: applied }
`;
const cause = ':total has no value: e1 (record 0 of orders partition 0) has no field "total"';

test.each([
  ['run', yaml],
  ['test', yaml],
  ['explore', `${yaml.replace('total: 2', 'amount: 2')}invariants: [drained]\n`],
])('%s names the record and the field that it lacks', (command, text) =>
  inFolder(async (cwd) => {
    writeFiles(cwd, { 'a.yaml': text });
    const { out, err } = await cli([command, 'a.yaml'], { cwd });
    const printed = (out + err).replace(/\s+/g, ' ');
    expect(printed).toContain(cause);
    expect(printed).not.toContain('at or near');
  }),
);

test("a stored result keeps PostgreSQL's message", async () => {
  const { notes } = await runScenario({ yaml });
  expect(notes).toMatch(/^\S+:9: step 1: PostgreSQL says: syntax error at or near ":"$/m);
});
