import type { Choices } from './choices.ts';
import { type Feature, qualify, type Statement } from './feature.ts';

/** Pairs of JSON numbers that go wrong if they are compared as text, or converted to a double. */
const pairs = [
  ['9', '10'],
  ['-2', '-10'],
  ['10', '10.0'],
  ['10.5', '9.75'],
  ['10.50', '10.5'],
  ['100.00', '20'],
  ['1e3', '999'],
  ['2147483647', '2147483648'],
  ['9007199254740992', '9007199254740993'],
  ['1234567890123456789', '1234567890123456790'],
  ['0.1', '0.10000000000000000001'],
  ['123456789012345678901234567890', '99999999999999.999999'],
];
const numbers = pairs.flat();
/** No rule says whether `1e3` as text keeps its exponent. */
const plainNumbers = numbers.filter((value) => !value.includes('e'));
const operators = ['=', '<>', '<', '>', '>='];
const integerBits = { int: 32, bigint: 64 };

function fitsInteger(value: string, type: keyof typeof integerBits): boolean {
  const digits = value.includes('e') ? String(Number(value)) : value.replace(/\.0+$/, '');
  return !digits.includes('.') && BigInt.asIntN(integerBits[type], BigInt(digits)) === BigInt(digits);
}

const asNumeric = (json: string): string => `('${json}'::numeric)`;
const asText = (json: string): string => `'${json}'`;
const asString = (json: string): string => `'${JSON.parse(json)}'`;

/** Binds `:a` and `:b` to JSON values. `toSql` writes such a value for the reference server. */
function bind(choices: Choices, sql: string, values: readonly string[], toSql = asNumeric) {
  const [a = '0', b = '0'] = values;
  return {
    sql,
    route: choices.pick(['request', 'record', 'record', 'send'] as const),
    input: `{"a": ${a}, "b": ${b}}`,
    referenceSql: sql.replace(/(?<!:):([ab])\b/g, (_match, name) => toSql(name === 'a' ? a : b)),
  } satisfies Statement;
}

export const parameters: Feature = {
  name: 'parameters',
  define: ({ prefix }) => `CREATE TABLE ${prefix}amounts
  (id int, as_int int, as_bigint bigint, as_numeric numeric, as_text text);
INSERT INTO ${prefix}amounts VALUES (0, 10, 1234567890123456789, 10.5, '10'), (0, 9, 9007199254740993, 0.1, '10.50'),
  (0, 1000, 10, 1234567890123456790, '1234567890123456789');`,
  kinds: {
    'two numbers compared': ({ choices }) => {
      const values = choices.sample(choices.pick(pairs), 2);
      const operator = choices.pick(operators);
      return [
        `SELECT :a ${operator} :b AS result`,
        `SELECT 1 AS found WHERE :a ${operator} :b`,
        `SELECT :a - :b AS rest WHERE :a ${operator} :b`,
        `SELECT CASE WHEN :a ${operator} :b THEN 'yes' ELSE 'no' END AS result`,
        'SELECT :a BETWEEN :b AND :a AS result',
        'SELECT :a IN (:b) AS result',
        'SELECT :a IS DISTINCT FROM :b AS result',
        'SELECT greatest(:a, :b) - least(:a, :b) AS distance',
      ].map((sql) => bind(choices, sql, values));
    },
    'digits of a number': ({ choices, schema, id }) => [
      ...[
        'SELECT :a::numeric AS value',
        'SELECT :a + :b AS total',
        `SELECT jsonb_build_object('amount', :a) AS payload`,
        `INSERT INTO ${qualify(schema, 'amounts')} (id, as_numeric) VALUES (${id}, :a)`,
      ].map((sql) => bind(choices, sql, choices.sample(numbers, 2))),
      bind(choices, 'SELECT :a AS value', [choices.pick(plainNumbers)]),
    ],
    'number and numeric column': ({ choices, schema }) => {
      const condition = `as_numeric ${choices.pick(operators)} :a`;
      const sql = `SELECT count(*) FROM ${qualify(schema, 'amounts')} WHERE id = 0 AND ${condition}`;
      return [bind(choices, sql, [choices.pick(numbers)])];
    },
    'number and integer column': ({ choices, schema, id }) => {
      const table = qualify(schema, 'amounts');
      const type = choices.pick(['int', 'bigint', 'bigint'] as const);
      const value = choices.pick(numbers);
      const condition = `as_${type} ${choices.pick(operators)} :a`;
      // A cast from numeric would round 10.5, which has to be bad data.
      const asInteger = (json: string) => `trim_scale(${asNumeric(json)})::text::${type}`;
      return [
        bind(choices, `SELECT count(*) FROM ${table} WHERE id = 0 AND ${condition}`, [value]),
        bind(choices, `INSERT INTO ${table} (id, as_${type}) VALUES (${id}, :a)`, [value], asInteger),
      ].map((statement) => ({ ...statement, hasBadData: !fitsInteger(value, type) }));
    },
    'number and text column': ({ choices, schema, id }) =>
      [
        `SELECT count(*) FROM ${qualify(schema, 'amounts')} WHERE id = 0 AND as_text = :a`,
        `INSERT INTO ${qualify(schema, 'amounts')} (id, as_text) VALUES (${id}, :a)`,
      ].map((sql) => bind(choices, sql, [choices.pick(plainNumbers)], asText)),
    'string parameter': ({ choices, name }) => [
      bind(choices, 'SELECT :a < :b AS result', ['"9"', '"10"'], asString),
      ...['SELECT :a AS topic', 'SELECT to_regclass(:a) IS NOT NULL AS found'].map((sql) =>
        bind(choices, sql, [JSON.stringify(name('orders'))], asString),
      ),
    ],
  },
};
