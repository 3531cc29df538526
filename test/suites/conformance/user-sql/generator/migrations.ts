import { type Feature, qualify, quoteIdentifier } from './feature.ts';

const unlessExists = (query: string, ddl: string): string => `DO $$ BEGIN
  IF NOT EXISTS (${query}) THEN
    ${ddl};
  END IF;
END $$;`;

export const guardedConstraint: Feature = {
  name: 'guarded constraint',
  define: ({ prefix, schema, choices }) => {
    const guard = choices.pick([
      `SELECT FROM pg_constraint WHERE conname = 'inbox_once'`,
      `SELECT FROM pg_constraint WHERE conname = 'inbox_once' AND conrelid = '${prefix}inbox'::regclass`,
      `SELECT FROM pg_class WHERE relname = 'inbox_once'`,
      `SELECT FROM pg_indexes WHERE schemaname = '${schema}' AND indexname = 'inbox_once'`,
      `SELECT FROM information_schema.table_constraints WHERE constraint_name = 'inbox_once'`,
      `SELECT WHERE to_regclass('${prefix}inbox_once') IS NOT NULL`,
    ]);
    const migration = unlessExists(guard, `ALTER TABLE ${prefix}inbox ADD CONSTRAINT inbox_once UNIQUE (id)`);
    const repeated = choices.chance(30) ? `\n${migration}` : '';
    return `CREATE TABLE IF NOT EXISTS ${prefix}inbox (id int);\n${migration}${repeated}`;
  },
  kinds: {
    'idempotent migration': ({ schema, id }) => [
      `INSERT INTO ${qualify(schema, 'inbox')} VALUES (${id}), (${id}) ON CONFLICT DO NOTHING`,
      `INSERT INTO ${qualify(schema, 'inbox')} VALUES (${id}), (${id})`,
    ],
  },
};

const guardedType: Feature = {
  name: 'guarded type',
  define: ({ prefix, schema, label, choices }) => {
    const ddl = `CREATE TYPE ${prefix}priority AS ENUM ('low', ${label})`;
    const joined = 'pg_type t JOIN pg_namespace n ON n.oid = t.typnamespace';
    return choices.pick([
      unlessExists(`SELECT FROM pg_type WHERE typname = 'priority'`, ddl),
      unlessExists(`SELECT FROM ${joined} WHERE t.typname = 'priority' AND n.nspname = '${schema}'`, ddl),
      unlessExists(`SELECT WHERE to_regtype('${prefix}priority') IS NOT NULL`, ddl),
      `DO $$ BEGIN ${ddl}; EXCEPTION WHEN duplicate_object THEN NULL; END $$;`,
    ]);
  },
  kinds: { 'idempotent migration': ({ schema }) => [`SELECT enum_range(NULL::${qualify(schema, 'priority')})`] },
};

const guardedColumn: Feature = {
  name: 'guarded column',
  define: ({ prefix, schema, choices }) => {
    const filter = choices.pick([
      '',
      ` AND table_schema = '${schema}'`,
      ' AND table_schema = current_schema()',
      ' AND table_schema = ANY (current_schemas(false))',
    ]);
    const guard = `SELECT FROM information_schema.columns WHERE table_name = 'outbox' AND column_name = 'attempts'`;
    return `CREATE TABLE ${prefix}outbox (id int);
${unlessExists(guard + filter, `ALTER TABLE ${prefix}outbox ADD attempts int DEFAULT 0`)}`;
  },
  kinds: {
    'idempotent migration': ({ schema, id }) => [`INSERT INTO ${qualify(schema, 'outbox')} VALUES (${id}) RETURNING *`],
  },
};

const catalogLoop: Feature = {
  name: 'catalog loop',
  define: ({ prefix, schema, choices }) => {
    const filter = choices.pick([
      `schemaname = '${schema}'`,
      'schemaname = current_schema()',
      `schemaname NOT IN ('pg_catalog', 'information_schema')`,
      `schemaname || '.' || tablename = '${schema}.shard'`,
    ]);
    return `CREATE TABLE ${prefix}shard (migrations int);
INSERT INTO ${prefix}shard VALUES (0);
DO $$ DECLARE t record; BEGIN
  FOR t IN SELECT * FROM pg_tables WHERE tablename = 'shard' AND ${filter} LOOP
    EXECUTE format('UPDATE %I.%I SET migrations = migrations + 1', t.schemaname, t.tablename);
  END LOOP;
END $$;`;
  },
  kinds: { 'migration over the catalog': ({ schema }) => [`SELECT migrations FROM ${qualify(schema, 'shard')}`] },
};

const recordedValue: Feature = {
  name: 'recorded value',
  define: ({ prefix, schema, choices }) => {
    const value = choices.pick([
      'current_schema()',
      `current_setting('search_path')`,
      `'${prefix}history'::regclass::text`,
      `to_regclass('jobs') IS NULL`,
      `to_regclass('${qualify(schema, 'orders')}') IS NULL`,
      `EXISTS (SELECT FROM pg_namespace WHERE nspname = '${choices.pick(['app', 'billing', 'shop'])}')`,
      `'${schema}.orders'`,
    ]);
    return `CREATE TABLE ${prefix}history (value text);\nINSERT INTO ${prefix}history SELECT ${value};`;
  },
  kinds: { 'value stored by a migration': ({ schema }) => [`SELECT value FROM ${qualify(schema, 'history')}`] },
};

const movedTable: Feature = {
  name: 'moved table',
  define: ({ prefix, schema, label }) => `CREATE SCHEMA staging CREATE TABLE archive (origin text);
INSERT INTO staging.archive VALUES (${label});
ALTER TABLE staging.archive SET SCHEMA ${quoteIdentifier(schema)};
ALTER TABLE ${prefix}archive ADD note text;
DROP SCHEMA staging;`,
  kinds: { 'moved table': ({ name }) => [`SELECT * FROM ${name('archive')}`] },
};

export const migrationFeatures = [guardedType, guardedColumn, catalogLoop, recordedValue, movedTable];
