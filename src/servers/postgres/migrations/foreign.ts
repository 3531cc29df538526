// Running only the SQL files of a folder that also has other migrations would give a wrong schema.

import { migrationProblems } from './texts.ts';
import { baseName, type Folder, InvalidMigration, isSql } from './tool.ts';

/** A version, and then the extension of anything but plain SQL. */
const numberedScript = /^(?:V?\d|R__|Version\d)[^/]*\.(?:[cm]?[jt]s|go|java|kt|py|rb|php|cs|exs|sh|pg?sql|sql\.gz)$/;
const alembicRevision = /(?:^|\/)versions\/(?:.*\/)?(?!__init__)[^/]*\.py$/;

/** What the text of a migration says about its tool. */
const toolMarks: readonly (readonly [tool: string, mark: string])[] = [
  ['Django', 'django.db'],
  ['yoyo', 'yoyo'],
  ['Flyway', 'flywaydb'],
  ['goose', 'goose'],
  ['TypeORM', 'MigrationInterface'],
  ['Knex', 'knex'],
  ['Kysely', 'kysely'],
  ['Sequelize', 'queryInterface'],
  ['node-pg-migrate', 'pgm'],
  ['Active Record', 'ActiveRecord'],
  ['Ecto', 'Ecto.Migration'],
  ['Entity Framework', 'MigrationBuilder'],
  ['Doctrine', 'Doctrine'],
  ['Laravel', 'Illuminate'],
];

/** @throws InvalidMigration for the first file that is a migration, but not one in SQL. */
export function rejectForeignMigrations(folder: Folder): void {
  // Some tools keep a script next to the SQL of the same migration.
  const sqlVersions = new Set(folder.paths.filter(isSql).flatMap((path) => readVersion(path) ?? []));
  const isScript = (path: string) => numberedScript.test(baseName(path)) && !path.endsWith('_test.go');
  const isForeign = (path: string) =>
    alembicRevision.test(path) || (isScript(path) && !sqlVersions.has(readVersion(path) ?? ''));
  const path = folder.paths.find(isForeign);
  if (path === undefined) return;
  const [markedTool] = toolMarks.find(([, mark]) => folder.text(path).includes(mark)) ?? [];
  throw new InvalidMigration(migrationProblems.notSql(alembicRevision.test(path) ? 'Alembic' : markedTool), { path });
}

function readVersion(path: string): string | undefined {
  return /^V?\d+/.exec(baseName(path))?.[0];
}
