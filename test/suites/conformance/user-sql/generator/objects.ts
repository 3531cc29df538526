import { type Feature, qualify, quoteIdentifier } from './feature.ts';

export const overloads: Feature = {
  name: 'overloads',
  define: ({ prefix, label, choices }) =>
    choices
      .sample(['int', 'bigint', 'numeric', 'text'], choices.pick([1, 1, 2]))
      .map((type) => `CREATE FUNCTION ${prefix}fee(${type}) RETURNS text LANGUAGE sql RETURN ${label} || ' ${type}';`)
      .join('\n'),
  kinds: {
    'function name': ({ name }) => ['1', '1.5', `'1'`, '1::bigint'].map((value) => `SELECT ${name('fee')}(${value})`),
    regproc: ({ name }) => [
      `SELECT to_regproc('${name('fee')}')::text`,
      `SELECT to_regprocedure('${name('fee')}(int)') IS NOT NULL AS found`,
      `SELECT '${name('fee')}(numeric)'::regprocedure::text`,
      `SELECT oid::regprocedure::text FROM pg_proc WHERE proname = 'fee' ORDER BY 1`,
    ],
    'object definition': ({ name }) => [`SELECT pg_get_functiondef(to_regproc('${name('fee')}'))`],
  },
};

const builtInNames: Feature = {
  name: 'built-in names',
  define: ({ prefix, label }) => `CREATE FUNCTION ${prefix}initcap(text) RETURNS text LANGUAGE sql RETURN ${label};`,
  kinds: { 'function like a built-in': ({ name }) => [`SELECT ${name('initcap')}('a')`, `SELECT initcap('a')`] },
};

const sequences: Feature = {
  name: 'sequences',
  define: ({ prefix, schema, schemas }) => `CREATE SEQUENCE ${prefix}numbers START ${schemas.indexOf(schema) + 1}000;
CREATE TABLE ${prefix}tickets (id serial, series bigint DEFAULT nextval('${prefix}numbers'::regclass) / 1000);`,
  kinds: {
    'sequence name': ({ name, schema, id }) => [
      `SELECT nextval('${name('numbers')}') / 1000 AS series`,
      `SELECT nextval('${name('numbers')}'::text) / 1000 AS series`,
      `SELECT nextval(format('%I.%I', '${schema}', 'numbers')) / 1000 AS series`,
      `INSERT INTO ${name('tickets')} (id) VALUES (${id}) RETURNING series`,
      `SELECT nextval(pg_get_serial_sequence('${name('tickets')}', 'id')) > 0 AS drawn`,
    ],
    'object definition': ({ name }) => [
      `SELECT pg_get_serial_sequence('${name('tickets')}', 'id')`,
      `SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = to_regclass('${name('tickets')}') ORDER BY adnum`,
    ],
  },
};

const enums: Feature = {
  name: 'enums',
  define: ({ prefix, label }) => `CREATE TYPE ${prefix}status AS ENUM ('new', ${label}, 'public.orders');
CREATE TABLE ${prefix}tasks (id int, state ${prefix}status DEFAULT 'new'::${prefix}status);`,
  kinds: {
    'type name': ({ name, id }) => [
      `SELECT enum_range(NULL::${name('status')})`,
      `SELECT CAST('public.orders' AS ${name('status')}) AS state`,
      `INSERT INTO ${name('tasks')} VALUES (${id}, 'new'::${name('status')})`,
    ],
    regtype: ({ name }) => [
      `SELECT '${name('status')}'::regtype::text`,
      `SELECT to_regtype('${name('status')}') IS NOT NULL AS found`,
      `SELECT enumlabel FROM pg_enum WHERE enumtypid = '${name('status')}'::regtype ORDER BY enumsortorder`,
      `SELECT format_type(atttypid, NULL) FROM pg_attribute WHERE attrelid = to_regclass('${name('tasks')}') AND attnum = 2`,
    ],
  },
};

const views: Feature = {
  name: 'views',
  // PostgreSQL 15 and 18 print a view alike only if it reads several tables.
  define: ({ prefix, label }) => `CREATE TABLE ${prefix}customers (id int PRIMARY KEY, origin text);
CREATE TABLE ${prefix}invoices (customer int REFERENCES ${prefix}customers);
INSERT INTO ${prefix}customers VALUES (0, ${label});
CREATE VIEW ${prefix}report AS SELECT c.origin, 'public.orders'::text AS topic
  FROM ${prefix}customers c LEFT JOIN ${prefix}invoices i ON i.customer = c.id;`,
  kinds: {
    'view name': ({ name }) => [`SELECT * FROM ${name('report')}`],
    'object definition': ({ name }) => [
      `SELECT pg_get_viewdef(to_regclass('${name('report')}'))`,
      `SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = to_regclass('${name('invoices')}')`,
    ],
  },
};

const triggers: Feature = {
  name: 'triggers',
  define: ({ prefix, schema, choices }) => {
    const log = qualify(schema, 'events_log');
    const body = choices.pick([
      `INSERT INTO ${log} VALUES (NEW.id, TG_TABLE_SCHEMA || '.' || TG_TABLE_NAME);`,
      `INSERT INTO ${log} VALUES (NEW.id, TG_RELID::regclass::text);`,
      `INSERT INTO ${log} VALUES (NEW.id, TG_ARGV[0]);`,
      `INSERT INTO events_log VALUES (NEW.id, 'bare');`,
      `IF TG_TABLE_SCHEMA = '${schema}' THEN INSERT INTO ${log} VALUES (NEW.id, 'matched'); END IF;`,
      `EXECUTE format('INSERT INTO %I.%I VALUES ($1)', TG_TABLE_SCHEMA, TG_TABLE_NAME || '_log') USING NEW.id;`,
    ]);
    return `CREATE TABLE ${prefix}events (id int);
CREATE TABLE ${prefix}events_log (id int, source text);
CREATE FUNCTION ${prefix}log_event() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  ${body} RETURN NEW; END $$;
CREATE TRIGGER logged AFTER INSERT ON ${prefix}events FOR EACH ROW EXECUTE FUNCTION ${prefix}log_event('${schema}.events');`;
  },
  kinds: {
    trigger: ({ name, id }) => [`INSERT INTO ${name('events')} VALUES (${id})`],
    'trigger with a qualified table': ({ schema, id }) => [`INSERT INTO ${qualify(schema, 'events')} VALUES (${id})`],
    'object definition': ({ name }) => [
      `SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE tgrelid = to_regclass('${name('events')}') AND tgname = 'logged'`,
    ],
  },
};

const functionPaths: Feature = {
  name: 'function paths',
  define: ({ prefix, schemas, choices }) => {
    const path = choices.sample(schemas, 2).map(quoteIdentifier);
    const setting = choices.pick([
      `= ${path.join(', ')}`,
      `TO '${choices.pick(schemas)}', 'pg_temp'`,
      `= pg_catalog, ${path[0]}`,
      `= ''`,
      'FROM CURRENT',
    ]);
    const header = `RETURNS text LANGUAGE plpgsql SET search_path ${setting}`;
    return `CREATE FUNCTION ${prefix}pinned_origin() ${header}
  AS $$ BEGIN RETURN (SELECT origin FROM orders WHERE id = 0); END $$;
CREATE FUNCTION ${prefix}pinned_path() ${header}
  AS $$ BEGIN RETURN current_schemas(false); END $$;`;
  },
  kinds: {
    'search path of a function': ({ schema }) => [
      { sql: `SELECT ${qualify(schema, 'pinned_origin')}()`, forbidsFallback: true },
      `SELECT ${qualify(schema, 'pinned_path')}()`,
    ],
    'object definition': ({ name }) => [
      `SELECT proconfig FROM pg_proc WHERE oid = to_regproc('${name('pinned_path')}')`,
    ],
  },
};

const dynamicSql: Feature = {
  name: 'dynamic SQL',
  define: ({ prefix, schema, choices }) => {
    const query = choices.pick([
      `format('SELECT origin FROM %I.%I WHERE id = 0', nsp, tbl)`,
      `format('SELECT origin FROM %I.%I WHERE id = 0', '${schema}', tbl)`,
      `format('SELECT origin FROM ${qualify(schema, '%I')} WHERE id = 0', tbl)`,
      `format('SELECT origin FROM %s WHERE id = 0', (quote_ident(nsp) || '.' || tbl)::regclass)`,
      `format('SELECT %L FROM %s WHERE id = 0', '${schema}.orders', tbl)`,
      `'SELECT origin FROM ${quoteIdentifier(schema)}.' || quote_ident(tbl) || ' WHERE id = 0'`,
      `'SELECT ''${schema}.orders'' FROM ' || tbl || ' WHERE id = 0'`,
    ]);
    return `CREATE FUNCTION ${prefix}look_up(nsp text, tbl text) RETURNS text LANGUAGE plpgsql AS $$
  DECLARE result text; BEGIN EXECUTE ${query} INTO result; RETURN result; END $$;`;
  },
  kinds: {
    'dynamic SQL in a function': ({ schema }) =>
      ['orders', 'orders', 'jobs'].map((table) => `SELECT ${qualify(schema, 'look_up')}('${schema}', '${table}')`),
  },
};

const catalogColumns = ['schemaname', 'table_schema', 'nspname', 'search_path'];

const tenants: Feature = {
  name: 'tenants',
  define: ({ prefix, schema }) => `CREATE TABLE ${prefix}tenants (id int,
  ${catalogColumns.map((column) => `${column} text DEFAULT '${schema}'`).join(', ')},
  topic text DEFAULT '${schema}.orders' CHECK (topic LIKE '${schema}.%'));
INSERT INTO ${prefix}tenants (id) VALUES (0);
COMMENT ON TABLE ${prefix}tenants IS 'See ${schema}.orders';`,
  kinds: {
    'column like a catalog column': ({ schema, id, choices }) => {
      const table = qualify(schema, 'tenants');
      const column = choices.pick(catalogColumns);
      return [
        `SELECT ${column}, topic FROM ${table} WHERE id = 0 AND ${column} = '${schema}'`,
        `SELECT count(*) FROM ${table} WHERE id = 0 AND ${column} IN ('${schema}') AND pg_try_advisory_xact_lock(1)`,
        `SELECT count(*) FROM ${table} t, pg_class c WHERE t.id = 0 AND c.relname = 'pg_class' AND t.${column} = '${schema}'`,
        `INSERT INTO ${table} (id, ${column}, topic) VALUES (${id}, 'public', '${schema}.jobs') RETURNING *`,
      ];
    },
    'string like a name': ({ schema }) => [`SELECT obj_description('${qualify(schema, 'tenants')}'::regclass)`],
  },
};

export const objectFeatures = [builtInNames, sequences, enums, views, triggers, functionPaths, dynamicSql, tenants];
