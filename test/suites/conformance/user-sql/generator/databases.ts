import { type DatabaseDefinition, ownerName, type SchemaBlock, schemaLabel } from '../workload.ts';
import type { Choices } from './choices.ts';
import { type Feature, qualify, quoteIdentifier } from './feature.ts';
import { guardedConstraint, migrationFeatures } from './migrations.ts';
import { objectFeatures, overloads } from './objects.ts';
import { parameters } from './parameters.ts';
import { defineTable, tables } from './tables.ts';

export interface GeneratedDatabase extends DatabaseDefinition {
  readonly schemas: readonly string[];
  /** The schemas that have the objects of each feature. */
  readonly homes: ReadonlyMap<Feature, readonly string[]>;
}

/** What the databases of a workload have in common, so that their names collide often. */
export interface Palette {
  readonly schemas: readonly string[];
  readonly features: readonly Feature[];
}

const dumpHeader = `SET statement_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET row_security = off;`;

const publicHeaders = [
  'CREATE SCHEMA IF NOT EXISTS public;',
  'DROP SCHEMA public CASCADE; CREATE SCHEMA public;',
  `COMMENT ON SCHEMA public IS 'standard public schema';`,
];

/** Few features are likely, because one that inbox-sim refuses hides the others. */
export function generatePalette(choices: Choices): Palette {
  return {
    schemas: choices.sample(['app', 'legacy', 'billing', 'shop', 'Sales'], 2),
    features: [
      ...[overloads, guardedConstraint].filter(() => choices.chance(50)),
      ...choices.sample([...objectFeatures, ...migrationFeatures], choices.pick([2, 3, 4, 7])),
    ],
  };
}

export function generateDatabase(name: string, palette: Palette, choices: Choices): GeneratedDatabase {
  const others = choices.sample(palette.schemas, choices.pick([0, 1, 1, 2, 2]));
  const schemas = ['public', ...others];
  const isDump = choices.chance(25);
  const place = (schema: string, define: Feature['define']): string => {
    const placement = { choices, schema, schemas, label: `'${schemaLabel(name, schema)}'` };
    if (isDump || choices.chance(40)) return define({ ...placement, prefix: qualify(schema, '') });
    const sql = define({ ...placement, prefix: '' });
    return schema === 'public' ? sql : `${setPath(schema, choices)}\n${sql}\nRESET search_path;`;
  };

  const headers = others.map((schema) => `CREATE SCHEMA ${quoteIdentifier(schema)};`);
  if (choices.chance(15)) headers.unshift(choices.pick(publicHeaders));
  if (isDump) headers.unshift(dumpHeader);
  const blocks: SchemaBlock[] = headers.map((sql) => ({ feature: null, sql }));
  const homes = new Map<Feature, readonly string[]>();
  const jobs = place(choices.pick(schemas), (placement) => defineTable('jobs', placement));
  blocks.push({ feature: tables.name, sql: jobs });
  for (const feature of [tables, parameters, ...palette.features]) {
    const count = feature === parameters ? 1 : choices.pick([1, 2, 3]);
    const featureSchemas = choices.sample(schemas, count);
    homes.set(feature, featureSchemas);
    for (const schema of featureSchemas) blocks.push({ feature: feature.name, sql: place(schema, feature.define) });
  }
  for (const sql of generateSettings(name, schemas, choices)) blocks.push({ feature: null, sql });
  return { name, blocks, schemas, homes };
}

function setPath(schema: string, choices: Choices): string {
  return choices.pick([
    `SET search_path TO ${quoteIdentifier(schema)};`,
    `SET search_path = ${quoteIdentifier(schema)}, public;`,
    `SELECT set_config('search_path', '${quoteIdentifier(schema)}, public', false);`,
  ]);
}

/** Statements that set the search path of later sessions, and a plain `SET`, which must not. */
function generateSettings(database: string, schemas: readonly string[], choices: Choices): string[] {
  const owner = ownerName(database);
  const forms = [
    (setting: string) => `ALTER DATABASE ${database} ${setting};`,
    (setting: string) => `ALTER DATABASE ${database} ${setting};`,
    (setting: string) => `ALTER ROLE ${owner} ${setting};`,
    (setting: string) => `ALTER ROLE CURRENT_USER ${setting};`,
    (setting: string) => `ALTER ROLE ${owner} IN DATABASE ${database} ${setting};`,
    (setting: string) => `DO $$ BEGIN EXECUTE format('ALTER DATABASE %I ${setting}', current_database()); END $$;`,
    (setting: string) => `${setting};`,
  ];
  return choices.sample(forms, choices.pick([0, 0, 1, 1, 2])).map((form) => {
    const path = choices.sample(schemas, choices.pick([1, 2, 3])).map(quoteIdentifier);
    if (choices.chance(20)) path.unshift(choices.pick(['"$user"', 'missing']));
    return form(`SET search_path ${choices.pick(['=', 'TO'])} ${path.join(', ')}`);
  });
}
