import { expect, test } from 'vitest';
import { summarizeSql } from '../../../../src/servers/postgres/sql/summary.ts';
import { sqlText } from '../../../../src/simulator/report/narration/sql.ts';

test.each([
  ['START TRANSACTION', 'begin', null],
  ['ROLLBACK TO s', 'other', null],
  ['SELECT (SELECT 1 FROM a), x IS DISTINCT FROM y FROM ONLY d.b', 'select', 'b'],
  ['SELECT * FROM generate_series(1, 2)', 'select', null],
  ['SELECT * FROM (SELECT 1) s', 'select', null],
  ['SELECT substring(a FROM 1 FOR 2) FROM t', 'select', 't'],
  ['select 1 from "Jobs" for update', 'lock', 'Jobs'],
  ['INSERT INTO t(a) SELECT a FROM u', 'insert', 't'],
  ['WITH x AS (SELECT 1) DELETE FROM t', 'other', null],
])('the heading of %s', (text, verb, table) => {
  expect(summarizeSql(text)).toEqual({ verb, table });
});

test('substitutes values for parameters, but not for text that only resembles one', () => {
  const text = "SELECT $2::int, '$1', -- $1\n  $1";
  expect(sqlText({ text, values: ["it's", null] })).toBe("SELECT NULL::int, '$1', 'it''s'");
});
