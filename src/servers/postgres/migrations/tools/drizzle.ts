// Drizzle runs the files that its journal lists, in that order.

import { migrationProblems } from '../texts.ts';
import { type Folder, InvalidMigration, type Tool } from '../tool.ts';
import { joinWholeFile } from '../transactions.ts';

const name = 'Drizzle';
const journalPath = 'meta/_journal.json';

export const drizzle: Tool = {
  name,
  recognizes: ({ paths }) => paths.includes(journalPath),
  select(folder) {
    const paths = readTags(folder).map((tag) => `${tag}.sql`);
    const missing = paths.find((path) => !folder.paths.includes(path));
    if (missing) throw new InvalidMigration(migrationProblems.notInFolder(name, missing), { path: journalPath });
    return paths;
  },
  // A breakpoint ends a statement, even without a semicolon.
  read: (text) => joinWholeFile(text.replaceAll('--> statement-breakpoint', (mark) => ';'.padEnd(mark.length))),
};

function readTags(folder: Folder): string[] {
  try {
    const { entries } = JSON.parse(folder.text(journalPath)) as { entries: { tag: string }[] };
    return entries.map(({ tag }) => tag);
  } catch {
    throw new InvalidMigration(migrationProblems.unreadableJournal(name), { path: journalPath });
  }
}
