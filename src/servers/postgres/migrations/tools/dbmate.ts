import { splitStatements } from '../../sql/split.ts';
import { migrationProblems } from '../texts.ts';
import { anyOwnFileHas, InvalidMigration, listLines, listOwnSql, type Tool } from '../tool.ts';
import { joinParts, type Part } from '../transactions.ts';
import { sortByVersion } from '../versions.ts';

const name = 'dbmate';
const marker = /^--\s*migrate:(up|down)(?:\s|$)/;

export const dbmate: Tool = {
  name,
  recognizes: (folder) => anyOwnFileHas(folder, /^--\s*migrate:up(?:\s|$)/m),
  // It compares names and versions as text.
  select: (folder) =>
    sortByVersion(
      name,
      listOwnSql(folder).filter((path) => /^\d/.test(path)),
      (path) => /^\d+/.exec(path)?.[0] ?? '',
    ).sort(),
  read(text) {
    const markers = listLines(text).filter((line) => marker.test(line.text));
    // With `transaction:false`, a section is still one query, which PostgreSQL runs in one transaction.
    const parts = markers.flatMap((line, index): Part[] => {
      const end = markers[index + 1]?.start ?? text.length;
      return marker.exec(line.text)?.[1] === 'up' ? [{ start: line.start, end, transaction: 'new' }] : [];
    });
    const [first] = parts;
    if (!first || splitStatements(text.slice(0, first.start)).length > 0)
      throw new InvalidMigration(migrationProblems.missing(name, '-- migrate:up'), { line: 1 });
    return joinParts(text, parts);
  },
};
