import { casesPerWorkload, type SqlCase, type Workload } from '../workload.ts';
import { Choices } from './choices.ts';
import { type GeneratedDatabase, generateDatabase, generatePalette, type Palette } from './databases.ts';
import { qualify } from './feature.ts';
import { parameters } from './parameters.ts';
import { tables } from './tables.ts';

/** An odd seed gives one database, and an even seed two. */
export function generateWorkload(seed: number): Workload {
  const choices = new Choices(seed);
  const palette = generatePalette(choices);
  const names = seed % 2 === 1 ? ['shop'] : ['shop', 'billing'];
  // Services often apply the same migrations.
  const isShared = choices.chance(40);
  const databases = names.map((name) => generateDatabase(name, palette, isShared ? new Choices(-seed) : choices));
  const cases: SqlCase[] = [];
  while (cases.length < casesPerWorkload) {
    const next = generateCase(cases.length + 1, choices.pick(databases), palette, choices);
    const isRepeated = cases.some(
      (other) => other.database === next.database && other.referenceSql === next.referenceSql,
    );
    if (!isRepeated) cases.push(next);
  }
  return { seed, databases, cases };
}

function generateCase(id: number, database: GeneratedDatabase, palette: Palette, choices: Choices): SqlCase {
  const feature = choices.pick(choices.pick([[tables], [tables], [parameters], palette.features, palette.features]));
  const isAnywhere = feature !== parameters && choices.chance(15);
  const schema = choices.pick(isAnywhere ? database.schemas : database.homes.get(feature)!);
  const name = (object: string) =>
    choices.pick([
      object,
      object,
      object,
      qualify(schema, object),
      qualify(schema, object),
      `"${schema}"."${object}"`,
      schema === 'public' ? `PUBLIC.${object.toUpperCase()}` : qualify(schema, object.toUpperCase()),
    ]);
  const kinds = Object.entries(feature.kinds);
  const [kind, listStatements] = choices.chance(30) ? kinds[0]! : choices.pick(kinds);
  const picked = choices.pick(listStatements({ choices, database: database.name, schema, id, name }));
  const statement = typeof picked === 'string' ? { sql: picked } : picked;
  return {
    kind,
    feature: feature.name,
    database: database.name,
    route: choices.chance(20) ? 'request' : 'actor',
    input: '{"a": 0}',
    referenceSql: statement.sql,
    ...statement,
  };
}
