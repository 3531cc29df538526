// The tools that tell an up migration by its name, and run all of it.

import { compareStrings } from '../../../../common/base/compare.ts';
import { isWord, splitStatements } from '../../sql/split.ts';
import { asksForNoTransaction } from '../plain.ts';
import { type Folder, listOwnSql, type Tool } from '../tool.ts';
import { joinWholeFile } from '../transactions.ts';
import { sortByVersion } from '../versions.ts';

/** One such name among many numbered files is a coincidence. */
function isMostlyNamed(folder: Folder, upName: RegExp, downName: RegExp): boolean {
  const candidates = listOwnSql(folder).filter((path) => /^\d/.test(path) && !downName.test(path));
  const count = candidates.filter((path) => upName.test(path)).length;
  return count > 0 && 2 * count >= candidates.length;
}

const migrateName = /^\d+_.*\.up\.sql$/i;

export const golangMigrate: Tool = {
  name: 'golang-migrate',
  recognizes: (folder) => isMostlyNamed(folder, migrateName, /\.down\.sql$/i),
  select: (folder) =>
    sortByVersion(
      golangMigrate.name,
      listOwnSql(folder).filter((path) => migrateName.test(path)),
    ),
  // SQLx has the same file names.
  read: (text) => joinWholeFile(text, { commitsEach: asksForNoTransaction(text) }),
};

const postgratorName = /^\d+\.do\./;

export const postgrator: Tool = {
  name: 'Postgrator',
  recognizes: (folder) => isMostlyNamed(folder, postgratorName, /^\d+\.undo\./),
  select: (folder) =>
    sortByVersion(
      postgrator.name,
      listOwnSql(folder).filter((path) => postgratorName.test(path)),
    ),
  read: (text) => joinWholeFile(text),
};

const prismaName = /^[^/]+\/migration\.sql$/;
const folderName = (path: string) => path.slice(0, path.indexOf('/'));

export const prisma: Tool = {
  name: 'Prisma',
  recognizes: (folder) =>
    folder.paths.some((path) => prismaName.test(path)) &&
    (folder.paths.includes('migration_lock.toml') || !listOwnSql(folder).some((path) => /^\d/.test(path))),
  select: ({ paths }) =>
    paths
      .filter((path) => prismaName.test(path))
      .sort((one, other) => compareStrings(folderName(one), folderName(other))),
  omits: (path) => /\/[^/]*(?:down|undo|rollback|revert)[^/]*$/i.test(path),
  // Prisma commits each statement since 7.4, and each file before that. Only a new enum value needs the former.
  read: (text) => joinWholeFile(text, { commitsEach: addsEnumValue(text) }),
};

function addsEnumValue(sql: string): boolean {
  return splitStatements(sql).some(
    ({ tokens }) =>
      isWord(tokens[1], 'type') &&
      tokens.some((token, index) => isWord(token, 'add') && isWord(tokens[index + 1], 'value')),
  );
}
