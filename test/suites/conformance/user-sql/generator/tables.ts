import { casesPerWorkload } from '../workload.ts';
import { type Feature, type Placement, qualify, quoteIdentifier } from './feature.ts';

export function defineTable(table: string, { prefix, label }: Placement): string {
  return `CREATE TABLE ${prefix}${table} (id int PRIMARY KEY, origin text, note text);
INSERT INTO ${prefix}${table} SELECT n, ${label} FROM generate_series(0, ${casesPerWorkload}) n;`;
}

/** Every database has `orders` in at least one schema, and `jobs` in exactly one. */
export const tables: Feature = {
  name: 'tables',
  define: (placement) => defineTable('orders', placement),
  kinds: {
    'table name': ({ name, id, choices }) => {
      const table = name(choices.pick(['orders', 'orders', 'jobs']));
      return [
        `SELECT origin FROM ${table} WHERE id = 0`,
        `SELECT ${table}.origin FROM ${table} WHERE id = 0`,
        `INSERT INTO ${table} VALUES (${100 + id}, 'new')`,
        `INSERT INTO ${table} VALUES (${id}) ON CONFLICT (id) DO UPDATE SET note = 'again' RETURNING origin`,
        `UPDATE ${table} SET note = 'changed' WHERE id = ${id} RETURNING origin`,
        `DELETE FROM ${table} WHERE id = ${id}`,
        `WITH orders AS (SELECT 0 AS id, 'cte' AS origin) SELECT origin FROM ${table} WHERE id = 0`,
        `SELECT (NULL::${table}).origin IS NULL AS empty`,
      ];
    },
    'database as qualifier': ({ database, schema, choices }) => [
      `SELECT origin FROM ${database}.orders WHERE id = 0`,
      `SELECT origin FROM ${choices.pick(['shop', 'billing'])}.jobs WHERE id = 0`,
      `SELECT origin FROM ${database}.${qualify(schema, 'orders')} WHERE id = 0`,
    ],
    'alias like a schema': ({ name, schema, database, choices }) => {
      const alias = quoteIdentifier(choices.pick([schema, database, 'public']));
      return [
        `SELECT ${alias}.origin FROM ${name('orders')} AS ${alias} WHERE ${alias}.id = 0`,
        `SELECT ${alias}.orders FROM (SELECT 1 AS orders) ${alias}`,
        `SELECT origin AS ${alias} FROM ${name('orders')} WHERE id = 0`,
      ];
    },
    'current schema': () => [
      'SELECT current_schema()',
      'SELECT current_schema',
      'SELECT current_schemas(false)',
      'SELECT current_schemas(true)',
      `SELECT 'public' = ANY (current_schemas(false)) AS found`,
    ],
    'current database': () => ['SELECT current_database()', 'SELECT current_catalog'],
    'search path setting': ({ schema }) => [
      'SHOW search_path',
      `SELECT current_setting('search_path')`,
      `SELECT setting FROM pg_settings WHERE name = 'search_path'`,
      { sql: `SELECT set_config('search_path', '${quoteIdentifier(schema)}', true)`, isRejected: true },
    ],
    'name to regclass': ({ name, schema, choices }) => {
      const table = choices.pick(['orders', 'jobs']);
      return [
        `SELECT to_regclass('${name(table)}') IS NOT NULL AS found`,
        `SELECT relname FROM pg_class WHERE oid = '${name(table)}'::regclass`,
        `SELECT to_regclass('${schema}' || '.' || '${table}') IS NOT NULL AS found`,
        `SELECT to_regclass('${table}') = to_regclass('${qualify(schema, table)}') AS same`,
        `SELECT to_regnamespace('${quoteIdentifier(schema)}') IS NOT NULL AS found`,
        `SELECT has_table_privilege('${name(table)}', 'SELECT')`,
      ];
    },
    'regclass to name': ({ name, schema }) => [
      `SELECT '${name('orders')}'::regclass`,
      `SELECT '${qualify(schema, 'jobs')}'::regclass::text`,
      `SELECT tableoid::regclass::text FROM ${name('orders')} WHERE id = 0`,
      `SELECT relnamespace::regnamespace::text FROM pg_class WHERE oid = to_regclass('${name('orders')}')`,
      `SELECT pg_typeof(o)::text FROM ${name('orders')} o WHERE id = 0`,
    ],
    'catalog filtered by schema': ({ schema }) => [
      `SELECT tablename FROM pg_tables WHERE schemaname = '${schema}' ORDER BY 1`,
      `SELECT table_name FROM information_schema.tables WHERE table_schema = '${schema}' ORDER BY 1`,
      `SELECT table_name FROM information_schema.tables WHERE table_schema IN ('${schema}', 'other') ORDER BY 1`,
      'SELECT table_name FROM information_schema.tables WHERE table_schema = current_schema() ORDER BY 1',
      `SELECT count(*) FROM pg_tables WHERE tablename = 'orders' AND schemaname <> '${schema}'`,
      `SELECT count(*) FROM pg_tables WHERE tablename = 'orders' AND schemaname LIKE '${schema.slice(0, 3)}%'`,
      `SELECT relname FROM pg_class WHERE relnamespace = '${quoteIdentifier(schema)}'::regnamespace AND relkind = 'r' ORDER BY 1`,
      `SELECT c.relname FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace WHERE n.nspname = '${schema}' AND c.relkind = 'r' ORDER BY 1`,
    ],
    'catalog across schemas': () => [
      `SELECT schemaname FROM pg_tables WHERE tablename = 'orders' ORDER BY 1`,
      `SELECT table_schema FROM information_schema.columns WHERE table_name = 'jobs' AND column_name = 'id'`,
      `SELECT count(*) FROM pg_class WHERE relname = 'orders'`,
      `SELECT count(*) FROM pg_constraint WHERE conname = 'jobs_pkey'`,
      `SELECT count(*) FROM pg_class WHERE relname IN ('orders', 'jobs') AND pg_table_is_visible(oid)`,
    ],
    'catalog of everything': ({ name }) => [
      `SELECT nspname FROM pg_namespace WHERE nspname !~ '^pg_' AND nspname <> 'information_schema' ORDER BY 1`,
      `SELECT tablename FROM pg_tables WHERE schemaname NOT IN ('pg_catalog', 'information_schema') ORDER BY 1`,
      `SELECT tgname FROM pg_trigger WHERE tgrelid = to_regclass('${name('orders')}') AND NOT tgisinternal`,
    ],
    'object definition': ({ name }) => [
      `SELECT pg_get_indexdef(indexrelid) FROM pg_index WHERE indrelid = to_regclass('${name('orders')}')`,
      `SELECT indexdef FROM pg_indexes WHERE indexname = 'jobs_pkey'`,
    ],
    'string like a name': ({ name, schema, database, id, choices }) => {
      const text = choices.pick([qualify(schema, 'orders'), `${database}.orders`, 'public.jobs', 'public']);
      return [
        `SELECT '${text}' AS topic, length('${text}')`,
        `SELECT $$${text}$$ AS topic, E'${text}' AS escaped`,
        `SELECT 'SELECT * FROM ${text}' AS query`,
        `SELECT format('%s:%L', '${text}', '${text}')`,
        `SELECT jsonb_build_object('schema', '${schema}', 'table', '${text}')`,
        `SELECT '${text}' AS topic, to_regclass('pg_class') IS NULL AS missing`,
        `SELECT schemaname FROM (VALUES ('${schema}')) AS v (schemaname) WHERE schemaname = '${schema}'`,
        `UPDATE ${name('orders')} SET note = '${text}' WHERE id = ${id} RETURNING note`,
      ];
    },
    'dynamic SQL in a step': ({ name, schema, id }) =>
      [
        `'UPDATE ${name('orders')} SET note = ''done'' WHERE id = ${id}'`,
        `format('DELETE FROM %I.%I WHERE id = ${id}', '${schema}', 'orders')`,
        `format('DELETE FROM %I.orders WHERE id = ${id}', current_schema())`,
        `format('UPDATE %s SET note = %L WHERE id = ${id}', '${name('orders')}', '${qualify(schema, 'orders')}')`,
        `'DELETE FROM ' || quote_ident('${schema}') || '.orders WHERE id = ${id}'`,
      ].map((command) => `DO $$ BEGIN EXECUTE ${command}; END $$`),
  },
};
