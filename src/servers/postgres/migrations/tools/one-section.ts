// The tools whose files have an up section, and may have a down section.

import { migrationProblems } from '../texts.ts';
import { anyOwnFileHas, type Folder, InvalidMigration, type Line, listLines, listOwnSql, type Tool } from '../tool.ts';
import { joinParts } from '../transactions.ts';
import { sortByVersion } from '../versions.ts';

const listNumbered = (folder: Folder) => listOwnSql(folder).filter((path) => /^\d+_/.test(path));

/** @throws InvalidMigration at the first match before the offset `end`. */
function rejectDirective({ name }: Tool, lines: readonly Line[], end: number, directive: RegExp): void {
  for (const { text, start, number } of lines) {
    const [found] = (start < end && directive.exec(text)) || [];
    if (found) throw new InvalidMigration(migrationProblems.unsupported(name, found), { line: number });
  }
}

const ternDown = '---- create above / drop below ----';

export const tern: Tool = {
  name: 'tern',
  recognizes: (folder) =>
    folder.paths.includes('tern.conf') ||
    anyOwnFileHas(folder, /^---- (?:create above \/ drop below|tern: disable-tx) ----/m),
  select: (folder) => sortByVersion(tern.name, listNumbered(folder)),
  read(text) {
    const end = text.includes(ternDown) ? text.indexOf(ternDown) : text.length;
    const lines = listLines(text.slice(0, end));
    rejectDirective(tern, lines, end, /\{\{.*?(?:\}\}|$)/);
    const commitsEach = lines.some((line) => line.text === '---- tern: disable-tx ----');
    return joinParts(text, [{ start: 0, end, transaction: commitsEach ? 'each' : 'new' }]);
  },
};

const myBatisDown = /^\s*--\s*\/\/\s*@undo\b/im;

export const myBatis: Tool = {
  name: 'MyBatis Migrations',
  recognizes: (folder) => anyOwnFileHas(folder, /^--\s*\/\/\s*@undo\b/im),
  select: (folder) => sortByVersion(myBatis.name, listNumbered(folder)),
  read(original) {
    // The first migration of every project creates this table.
    const text = original.replaceAll('${changelog}', 'CHANGELOG');
    const lines = listLines(text);
    const end = lines.find((line) => myBatisDown.test(line.text))?.start ?? text.length;
    rejectDirective(myBatis, lines, end, /(?<=^\s*(?:--|\/\/)\s*(?:\/\/)?\s*)@delimiter\b.*/i);
    return joinParts(text, [{ start: 0, end, transaction: 'new' }]);
  },
};

export const nodePgMigrate: Tool = {
  name: 'node-pg-migrate',
  recognizes: (folder) => anyOwnFileHas(folder, /^--[\s-]*up\s+migration/im),
  select: (folder) => listOwnSql(folder).filter((path) => /^\d/.test(path) && !/\.down\.sql$/.test(path)),
  read(text) {
    const lines = listLines(text);
    const up = lines.find((line) => /^\s*--[\s-]*up\s+migration/i.test(line.text));
    const down = lines.find((line) => /^\s*--[\s-]*down\s+migration/i.test(line.text));
    const end = up && down && down.start > up.start ? down.start : text.length;
    return joinParts(text, [{ start: up?.start ?? 0, end, transaction: 'new' }]);
  },
};
