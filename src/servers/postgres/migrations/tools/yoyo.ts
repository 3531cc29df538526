import { migrationProblems } from '../texts.ts';
import { type Folder, InvalidMigration, listOwnSql, listOwnUpSql, type Tool } from '../tool.ts';
import { joinWholeFile } from '../transactions.ts';

const rollbackSuffix = '.rollback.sql';

/** Returns the words of a directive among the comments before the first statement. */
function readDirective(sql: string, name: 'depends' | 'transactional'): string[] | null {
  const header = sql.slice(0, /^[ \t]*(?!--)\S/m.exec(sql)?.index);
  const values = [...header.matchAll(new RegExp(`^[ \\t]*--[ \\t]*${name}[ \\t]*:(.*)`, 'gm'))];
  return values.length === 0 ? null : values.flatMap(([, words = '']) => words.match(/\S+/g) ?? []);
}

export const yoyo: Tool = {
  name: 'yoyo',
  recognizes: (folder) =>
    listOwnSql(folder).some((path) => path.endsWith(rollbackSuffix)) ||
    listOwnUpSql(folder).some((path) => {
      const text = folder.text(path);
      return readDirective(text, 'depends') || readDirective(text, 'transactional');
    }),
  select(folder) {
    const paths = listOwnSql(folder)
      .filter((path) => !path.endsWith(rollbackSuffix))
      .sort();
    const hooks = paths.filter((path) => path.startsWith('post-apply'));
    const migrations = paths.filter((path) => !hooks.includes(path));
    return [...sortByDependencies(migrations, folder), ...hooks];
  },
  read: (text) =>
    joinWholeFile(text, { commitsEach: /^false$/i.test(readDirective(text, 'transactional')?.join() ?? '') }),
};

/** The next file is always the first whose dependencies have run. */
function sortByDependencies(paths: readonly string[], folder: Folder): string[] {
  const waiting = new Map(paths.map((path) => [path, readDirective(folder.text(path), 'depends') ?? []]));
  const sorted: string[] = [];
  while (waiting.size > 0) {
    const [path] = [...waiting].find(([, ids]) => ids.every((id) => !waiting.has(`${id}.sql`))) ?? [];
    if (path === undefined) {
      const [first = ''] = waiting.keys();
      throw new InvalidMigration(migrationProblems.circularDependency, { path: first });
    }
    waiting.delete(path);
    sorted.push(path);
  }
  return sorted;
}
