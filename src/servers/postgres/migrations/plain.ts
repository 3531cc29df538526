// Reads the SQL files that no known tool claims, by the conventions that many tools and people share.

import { isWord, splitStatements } from '../sql/split.ts';
import { withoutDownSections } from './down-sections.ts';
import { downName, type Folder, hasComment } from './tool.ts';
import { joinWholeFile } from './transactions.ts';

/** The comments of SQLx, Graphile Migrate and Atlas. */
const noTransaction = /^--(?:!?\s*no-transaction\s*$|\s*atlas:txmode\s+none\b)/m;

export const asksForNoTransaction = (sql: string): boolean => hasComment(sql, noTransaction);

export function readPlainFile(text: string): string {
  const sql = withoutDownSections(text);
  return asksForNoTransaction(sql) ? joinWholeFile(sql, { commitsEach: true }) : sql;
}

const endsWithDown = /(?:^|[\s._/-])(?:down|rollback)\.sql$|(?:^|\/)(?:down|rollback)\//i;
const upWords = ['up', 'do', 'apply', 'deploy'];
const downWords = ['down', 'undo', 'rollback', 'revert'];

/**
 * A word such as `down` may just be part of a description, as in `3_drill_down.sql`. It marks a down migration if
 * another file has the same name without it. Otherwise the file is classified by its statements.
 */
export function planByName(paths: readonly string[], folder: Folder): { applied: string[]; likelyDown: string[] } {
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
  const candidatePaths = candidates.map(({ path }) => path);
  const likelyDownPaths = new Set(
    candidatePaths.filter(
      (path) => endsWithDown.test(path) && removesSomething(withoutDownSections(folder.text(path))),
    ),
  );
  return {
    applied: candidatePaths.filter((path) => !likelyDownPaths.has(path)),
    likelyDown: [...likelyDownPaths],
  };
}

/** Whether the statements drop or delete something, and create nothing. */
function removesSomething(sql: string): boolean {
  const statements = splitStatements(sql);
  const hasAnyWord = (...words: string[]) =>
    statements.some(({ tokens }) => tokens.some((token) => isWord(token, ...words)));
  return hasAnyWord('drop', 'delete', 'truncate') && !hasAnyWord('create', 'add', 'insert');
}
