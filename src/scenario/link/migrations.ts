// The file conventions of migration tools: Flyway, golang-migrate, goose, dbmate and Prisma.

import { blankOut } from '../../postgres/sql/blank-out.js';
import { type Span, tokensOf } from '../../postgres/sql/lexer.js';

/** Of the SQL files in a folder, returns those that build a new database, in the order in which they run. */
export function inMigrationOrder(paths: readonly string[]): string[] {
  const sorted = sortBy(paths.toSorted(), padNumbers);
  const flyway = sorted.flatMap((path) => {
    const [, kind, version = '', description = ''] = /(?:^|\/)([VBR])(\d[\d._]*?)?__([^/]*)\.sql$/.exec(path) ?? [];
    return kind ? [{ path, kind, version: padNumbers(version.replaceAll('_', '.')), description }] : [];
  });
  if (flyway.length === 0) return sorted.filter((path) => !/(?:^|[./])down\.sql$/i.test(path));
  const byVersion = sortBy(flyway, ({ version }) => version);
  // A baseline replaces all versions up to its own.
  const baseline = byVersion.findLast(({ kind }) => kind === 'B');
  const repeatable = flyway.filter(({ kind }) => kind === 'R');
  return [
    ...(baseline ? [baseline] : []),
    ...byVersion.filter(({ kind, version }) => kind === 'V' && version > (baseline?.version ?? '')),
    ...sortBy(repeatable, ({ description }) => description.replaceAll('_', ' ')),
  ].map(({ path }) => path);
}

/** Makes 2 sort before 10. */
function padNumbers(text: string): string {
  return text.replace(/\d+/g, (digits) => digits.padStart(30, '0'));
}

function sortBy<T>(items: readonly T[], keyOf: (item: T) => string): T[] {
  const keyed = items.map((item) => ({ item, key: keyOf(item) }));
  return keyed.sort((one, other) => Number(one.key > other.key) - Number(one.key < other.key)).map(({ item }) => item);
}

/** Blanks the sections after `-- +goose Down` and `-- migrate:down`. Line numbers stay the same. */
export function withoutDownSections(sql: string): string {
  const markers = tokensOf(sql).flatMap(({ kind, text, start }) => {
    const direction = kind === 'comment' ? /^--\s*(?:\+goose\s+|migrate:)(up|down)\b/i.exec(text)?.[1] : undefined;
    return direction ? [{ start, isDown: direction.toLowerCase() === 'down' }] : [];
  });
  const sections = markers.flatMap(({ start, isDown }, index): Span[] =>
    isDown ? [{ start, end: markers[index + 1]?.start ?? sql.length }] : [],
  );
  return blankOut(sql, sections);
}
