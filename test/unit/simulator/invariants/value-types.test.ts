import { afterAll, expect, test } from 'vitest';
import { literal } from '../../../../src/servers/postgres/sql/quote.ts';
import { columnType, isSameValue } from '../../../../src/simulator/trace/values/value-type.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

/** Joins one random choice from each list. Choices are separated by `|`. */
function generate(parts: readonly string[], count: number): string[] {
  let seed = 2026;
  const pick = (choices: string[]) => {
    seed = (seed * 48_271) % 2_147_483_647;
    return choices[seed % choices.length];
  };
  return [...new Set(Array.from({ length: count }, () => parts.map((part) => pick(part.split('|'))).join('')))];
}

const big = '9007199254740992|9007199254740993';
const fractions = '|.000|.5|.500000|.0000005|.0000015|.000002|.9999996|.499999999';

test.each<[string, string[]]>([
  ['numeric', ['|-|+| ', '|00', `0|5|50|${big}`, '|.|.00|.5|.50000000000000000001', '|e0|E+1|e-1']],
  ['numeric', ['1|10|0.1|.1|0', 'e100|e101|e102|e400|e401|e-100|e-101|e-102|e-400']],
  ['numeric', ['NaN|nan|inf|Infinity|+Infinity|-inf|0']],
  ['bigint', ['|-|+', '|00', `0|7|70|${big}`, '| ']],
  // Above 2^53, PostgreSQL's `=` rounds both sides, whereas the invariants report the lost digits.
  ['float8', ['|-', '0|1|10', '|.0|.1', '|e13|e14|e-7']],
  ['money', ['|-', '0|500|1500', '|.00|.5|.50']],
  ['boolean', ['t|true|TRUE|yes|on|1|f|false|No|off|0', '| ']],
  ['text', ['7|007|7.0|t|true|a|A|{}|{ }', '| ']],
  ['varchar(9)', ['7|007|a|A', '| ']],
  ['char(9)', ['| ', '|7|007|a|A', '| |\t']],
  ['uuid', ['a0eebc99|A0EEBC99', '|-', '9c0b-4ef8-bb6d|9C0B4EF8BB6D', '|-', '6bb9bd380a11|6bb9bd380a12']],
  ['date', ['2026-10-03|2026-10-04', '|T00:00:00Z| 00:00']],
  ['timestamp', ['2026-10-03|1969-12-31', 'T| ', '23:59:58|23:59:59', fractions, '|Z']],
  ['timestamptz', ['2026-10-03', 'T| ', '09:00:00|12:00:00', fractions, '|Z|+03|+03:00|-0300| UTC']],
  ['timestamptz', ['2024-02-29T|2024-03-01T', '00:00|24:00:00|23:59:60|05:30|18:30', 'z|+05:30|-05:30']],
  ['jsonb', ['{|{"b":1,|{"a":0,', '"a":|"\\u0061" : ', `1|1.0|"1"|${big}|"9007199254740993"|1e400`, '}|,"b":1e0}']],
  ['jsonb', ['[|[ ', 'null|"null"|true|"true"|"é"|"\\u00e9"|"\\":1"|1,2|2,1|-0|0|{}|[]|{"__proto__":1}', ']']],
])('equality in a domain over %s agrees with PostgreSQL (%#)', async (sqlType, parts) => {
  const inputs = generate(parts, 120);
  const values = inputs.map((input) => `(${literal(input)}, ${literal(input)})`);
  await server.reset();
  const database = await server.createDatabase(
    'd',
    `CREATE DOMAIN base AS ${sqlType}; CREATE DOMAIN nested AS base;
     CREATE TABLE t (input text, value nested); INSERT INTO t VALUES ${values}`,
  );
  const table = database.initial[0]!;
  const type = columnType({ ...table, name: 't', binding: null }, 'value');
  const query = 'SELECT a.input, json_agg(b.input) FROM t a JOIN t b ON a.value = b.value GROUP BY 1';
  const { answer } = await database.session('S').execute(query);
  const rows = answer.kind === 'done' ? answer.result.rows : [];
  const equalTo = (printed?: string | null) => inputs.filter((other) => isSameValue(type, printed, other)).sort();
  expect(new Map(table.rows.map(([input, printed]) => [input, equalTo(printed)]))).toEqual(
    new Map(rows.map(([input, equal]) => [input, JSON.parse(equal!).sort()])),
  );
});

test.each([
  ['empty text is not zero', 'number', '0', ''],
  ['two words are different numbers', 'number', 'one', 'two'],
  ['February 30 is not March 2', 'timestamp', '2026-03-02', '2026-02-30'],
  ['JSON null is not SQL NULL', 'json', 'null', null],
] as const)('text that is invalid for a type equals only itself: %s', (_, type, one, other) => {
  expect(isSameValue(type, one, other)).toBe(false);
});
