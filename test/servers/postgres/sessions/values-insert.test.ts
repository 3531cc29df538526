import { expect, it } from 'vitest';
import { findConflictInserts, parseValuesInsert } from '../../../../src/servers/postgres/sessions/values-insert.js';

const parse = (text: string) => parseValuesInsert({ kind: 'execute', text, parameters: ['a', 'b'] });

it('an INSERT keeps only the parameters of its remaining rows', () => {
  expect(
    parse("INSERT INTO t (a, b) VALUES (1, 'a,b'), (2, $1), ((3), $2) ON CONFLICT DO NOTHING")?.withRows([0, 2]),
  ).toEqual({
    kind: 'execute',
    text: "INSERT INTO t (a, b) VALUES (1, 'a,b'), ((3), $1) ON CONFLICT DO NOTHING",
    parameters: ['b'],
    types: [0],
  });
});

it.each(['VALUES (1), (2) LIMIT 1', 'SELECT 1', 'VALUES ((SELECT 1))', 'VALUES (f(1))'])(
  '%s cannot be split',
  (rows) => {
    expect(parse(`INSERT INTO t ${rows} ON CONFLICT DO NOTHING`)).toBe(null);
  },
);

it('each ON CONFLICT belongs to its own INSERT', () => {
  const text = `WITH a AS (INSERT INTO s VALUES (1)), b AS (INSERT INTO d.t VALUES (1) ON CONFLICT DO NOTHING)
    INSERT INTO u SELECT 1, 2 ON CONFLICT (id) DO UPDATE SET v = 1`;
  expect(findConflictInserts(text)).toEqual([
    { table: 't', doesNothing: true, rowCount: 1 },
    { table: 'u', doesNothing: false, rowCount: 0 },
  ]);
});
