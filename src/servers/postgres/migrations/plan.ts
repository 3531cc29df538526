// Decides which files in a migrations directory run, and in what order, following the conventions of migration tools.

import type { SkipReason } from '../../../common/model/diagnostic.js';
import { isWord, splitStatements } from '../sql/split.js';

export interface MigrationPlan {
  /** The files that build a new database, in the order in which they run. */
  readonly applied: readonly string[];
  /** The skipped files, except those that are clearly not meant to run. */
  readonly skipped: readonly { readonly file: string; readonly why: SkipReason }[];
}

/**
 * `paths` are relative to the migrations directory. `readText` is called for a file whose name does not show whether it
 * is an up or down migration.
 */
export function planMigrations(paths: readonly string[], readText: (path: string) => string): MigrationPlan {
  const sorted = sortBy(paths.toSorted(), padNumbers);
  const sqlPaths = sorted.filter((path) => /\.sql$/i.test(path));
  const { applied, skipped } = planFlyway(sqlPaths) ?? planByName(sqlPaths, readText);
  // Some tools keep a script next to the SQL of the same migration.
  const versions = new Set(sqlPaths.map(parseVersion));
  const scriptPaths = sorted.filter((path) => codePattern.test(path) && !versions.has(parseVersion(path)));
  return { applied, skipped: [...skipped, ...scriptPaths.map((file) => ({ file, why: 'not-sql' as const }))] };
}

/** A numbered migration that is not a plain `.sql` file. */
const codePattern = /(?:^|\/)V?\d[^/]*\.(?:[cm]?[jt]s|go|java|kt|py|rb|php|cs|exs|sh|xml|pg?sql|sql\.gz)$/i;

/** Captures the number at the start of the file name. */
const versionPattern = /(?:^|\/)(V?\d+)[^/]*$/;

function parseVersion(path: string): string | undefined {
  return versionPattern.exec(path)?.[1];
}

/** Captures the kind (Versioned, Baseline or Repeatable), the version and the description. */
const flywayName = /(?:^|\/)([VBR])(\d[\d._]*?)?__([^/]*)\.sql$/;
const flywayUndoName = /(?:^|\/)U\d[\d._]*__/;

/** Orders the migrations as Flyway does. Returns null if no file follows Flyway's naming convention. */
function planFlyway(paths: readonly string[]): MigrationPlan | null {
  const migrations = paths.flatMap((path) => {
    const [, kind, version = '', description = ''] = flywayName.exec(path) ?? [];
    return kind ? [{ path, kind, version: padNumbers(version.replaceAll('_', '.')), description }] : [];
  });
  if (migrations.length === 0) return null;
  const byVersion = sortBy(migrations, ({ version }) => version);
  // A baseline replaces all versions up to its own.
  const baseline = byVersion.findLast(({ kind }) => kind === 'B');
  const repeatable = migrations.filter(({ kind }) => kind === 'R');
  const applied = [
    ...(baseline ? [baseline] : []),
    ...byVersion.filter(({ kind, version }) => kind === 'V' && version > (baseline?.version ?? '')),
    ...sortBy(repeatable, ({ description }) => description.replaceAll('_', ' ')),
  ].map(({ path }) => path);
  const wellNamed = migrations.filter(({ kind, version }) => kind !== 'V' || version !== '');
  const recognizedPaths = new Set(wellNamed.map(({ path }) => path));
  const unrecognizedPaths = paths.filter(
    (path) => !recognizedPaths.has(path) && !flywayUndoName.test(path) && !downName.test(path),
  );
  const isCallback = (path: string) => /(?:^|\/)(?:before|after)[A-Z][^/]*$/.test(path);
  return {
    applied,
    skipped: unrecognizedPaths.map((file) => ({ file, why: isCallback(file) ? 'callback' : 'not-flyway' })),
  };
}

/** Unambiguous down migration names, as used by golang-migrate, Prisma, Diesel, yoyo and Postgrator. */
const downName = /(?:^|[./])down\.sql$|\.rollback\.sql$|(?:^|\/)\d+\.undo\.[^/]*$/i;
const upWords = ['up', 'do', 'apply', 'deploy'];
const downWords = ['down', 'undo', 'rollback', 'revert'];

/**
 * A word such as `down` may just be part of a description, as in `3_drill_down.sql`. It marks a down migration if
 * another file has the same name without it. Otherwise the file is classified by its statements.
 */
function planByName(paths: readonly string[], readText: (path: string) => string): MigrationPlan {
  const parsedNames = paths.map((path) => {
    const words = path.toLowerCase().split(/[\s._/-]+/);
    const stem = words.filter((word) => !upWords.includes(word) && !downWords.includes(word)).join(' ');
    const hasUpSuffix = /[\s._/-]up\.sql$/i.test(path);
    return { path, stem, hasDownWord: !hasUpSuffix && words.some((word) => downWords.includes(word)) };
  });
  const upNames = parsedNames.filter(({ path, hasDownWord }) => !hasDownWord && !downName.test(path));
  const upStems = new Set(upNames.map(({ stem }) => stem));
  const candidates = parsedNames.filter(
    ({ path, stem, hasDownWord }) => !downName.test(path) && !(hasDownWord && upStems.has(stem)),
  );
  const endsWithDown = /(?:^|[\s._/-])(?:down|rollback)\.sql$|(?:^|\/)(?:down|rollback)\//i;
  const candidatePaths = candidates.map(({ path }) => path);
  const likelyDownPaths = new Set(
    candidatePaths.filter((path) => endsWithDown.test(path) && removesSomething(readText(path))),
  );
  return {
    applied: candidatePaths.filter((path) => !likelyDownPaths.has(path)),
    skipped: [...likelyDownPaths].map((file) => ({ file, why: 'looks-down' })),
  };
}

/** Whether the statements drop or delete something, and create nothing. */
function removesSomething(sql: string): boolean {
  const statements = splitStatements(sql);
  const hasAnyWord = (...words: string[]) =>
    statements.some(({ tokens }) => tokens.some((token) => isWord(token, ...words)));
  return hasAnyWord('drop', 'delete', 'truncate') && !hasAnyWord('create', 'add', 'insert');
}

/** Makes 2 sort before 10. */
function padNumbers(text: string): string {
  return text.replace(/\d+/g, (digits) => digits.padStart(30, '0'));
}

function sortBy<T>(items: readonly T[], keyOf: (item: T) => string): T[] {
  const keyed = items.map((item) => ({ item, key: keyOf(item) }));
  return keyed.sort((one, other) => compareKeys(one.key, other.key)).map(({ item }) => item);
}

function compareKeys(one: string, other: string): number {
  if (one === other) return 0;
  return one < other ? -1 : 1;
}
