// Liquibase's formatted SQL, as `update` runs it without a context or label filter.

import { blankOut } from '../../sql/blank-out.ts';
import { type Span, tokenize } from '../../sql/lexer.ts';
import { planByName } from '../plain.ts';
import { migrationProblems } from '../texts.ts';
import { baseName, downName, type Folder, InvalidMigration, isSql, type Line, listLines, type Tool } from '../tool.ts';
import { joinParts, joinWholeFile, type Part } from '../transactions.ts';

const name = 'Liquibase';
const header = /^\s*--\s*liquibase\s*formatted/i;
const changelogName = /change|master|liquibase|root|(?:^|\/)V?\d[^/]*$/i;
const beyondIncludeAll = /\b(?:changeSet|include|\w*[fF]ilter|m(?:in|ax)Depth|resourceComparator|ignore|property)\b/;
const changesetStart = /^\s*--\s*changeset\s/i;
const unsupportedDirective =
  /^--\s*(?:property(?=\s+\w+:)|precondition-\S+|include(?=\s+file:)|includeAll(?=\s+path:)|ignoreLines:(?!start$|end$|\d+$)\w+$)/i;
/** A context with `@` runs only if the user names it. */
const unsupportedAttribute =
  /\b(?:runWith:(?!jdbc\b)|failOnError:false|dbms:\$|(?:context(?:Filter)?|labels):(?:"[^"]*|\S*)@)\S*/i;

export const liquibase: Tool = {
  name,
  recognizes: hasFormattedSql,
  select(folder) {
    const { applied } = planByName(folder.paths.filter(isSql), folder);
    const [changelog, other] = listChangelogs(folder);
    if (changelog === undefined) return applied;
    const included = other === undefined ? findIncludedFolder(changelog, folder) : null;
    if (included === null) throw new InvalidMigration(migrationProblems.notSql(name), { path: changelog });
    // `includeAll` compares paths as text.
    return applied.filter((path) => path.startsWith(included)).sort();
  },
  read: (text) => (header.test(text) ? readChangelog(text) : joinWholeFile(text)),
};

/** A changelog decides what runs, whatever the SQL files are called. */
export const liquibaseChangelog: Tool = { ...liquibase, recognizes: (folder) => listChangelogs(folder).length > 0 };

function hasFormattedSql(folder: Folder): boolean {
  return folder.paths.some((path) => isSql(path) && !downName.test(path) && header.test(folder.text(path)));
}

/** The changelogs in other formats. A page embeds every file that is read, so only likely ones are. */
function listChangelogs(folder: Folder): string[] {
  const candidates = folder.paths.filter(
    (path) => /\.(?:xml|ya?ml|json)$/i.test(path) && !path.endsWith('_snapshot.json'),
  );
  const isLiquibaseFolder = candidates.length > 0 && hasFormattedSql(folder);
  return candidates.filter(
    (path) => (isLiquibaseFolder || changelogName.test(path)) && folder.text(path).includes('databaseChangeLog'),
  );
}

/** Returns the prefix of the files that a changelog includes, or null unless it only has one plain `includeAll`. */
function findIncludedFolder(changelog: string, folder: Folder): string | null {
  const text = folder.text(changelog);
  const [match, secondMatch] = text.matchAll(/\bpath["']?\s*[:=]\s*["']?(?:classpath\*?:)?([^\s"',}]+)/g);
  if (!match?.[1] || secondMatch || beyondIncludeAll.test(text)) return null;
  const base = changelog.slice(0, -baseName(changelog).length);
  const segments = match[1].split('/').filter((segment) => segment !== '' && segment !== '.');
  if (segments.length === 0) return base;
  // The path may start at the class path, which is somewhere above the folder.
  const prefixes = segments.map((_, index) => `${base}${segments.slice(index).join('/')}/`);
  return prefixes.find((prefix) => folder.paths.some((path) => path.startsWith(prefix))) ?? null;
}

function readChangelog(original: string): string {
  const text = blankOut(original, findIgnoredLines(listLines(original)));
  const lines = listLines(text);
  rejectUnsupported(lines);
  const changesets = lines.filter((line) => changesetStart.test(line.text));
  const parts = changesets.flatMap((line, index) => {
    const end = changesets[index + 1]?.start ?? text.length;
    return isEnabled(line) ? splitChangeset(text, { start: line.start, end }, line) : [];
  });
  return joinParts(text, parts);
}

/** A changeset that does not run may have anything, except for a property, which applies to the whole changelog. */
function rejectUnsupported(lines: readonly Line[]): void {
  let runs = true;
  for (const line of lines) {
    const isChangeset = changesetStart.test(line.text);
    if (isChangeset) runs = isEnabled(line);
    const [found] = (isChangeset ? unsupportedAttribute : unsupportedDirective).exec(line.text.trim()) ?? [];
    if (found && (runs || /property$/i.test(found)))
      throw new InvalidMigration(migrationProblems.unsupported(name, found), { line: line.number });
  }
}

const isEnabled = (changeset: Line) => isForPostgres(changeset) && readAttribute(changeset, 'ignore') !== 'true';

function findIgnoredLines(lines: readonly Line[]): Span[] {
  const ignored: Span[] = [];
  let remaining = 0;
  for (const line of lines) {
    const value = /^--\s*ignoreLines:(start|end|\d+)$/i.exec(line.text)?.[1];
    if (remaining > 0) {
      ignored.push(line);
      remaining = value === 'end' ? 0 : remaining - 1;
    } else if (value) remaining = value === 'start' ? Number.POSITIVE_INFINITY : Number(value);
  }
  return ignored;
}

/** Returns the value in lowercase. */
function readAttribute({ text }: Line, key: string): string | undefined {
  return new RegExp(`\\s${key}:\\s?(\\S*)`, 'i').exec(text)?.[1]?.toLowerCase();
}

function isForPostgres(line: Line): boolean {
  const names: string[] = readAttribute(line, 'dbms')?.match(/[\w!]+/g) ?? [];
  if (names.includes('all') || readAttribute(line, 'dbms')?.startsWith('$')) return true;
  if (names.includes('none') || names.includes('!postgresql')) return false;
  return names.includes('postgresql') || names.every((dbms) => dbms.startsWith('!'));
}

function splitChangeset(text: string, { start, end }: Span, line: Line): Part[] {
  const splits = readAttribute(line, 'splitStatements') !== 'false';
  const commitsEach = readAttribute(line, 'runInTransaction') === 'false';
  const delimiters = splits ? findDelimiters(text.slice(start, end), line) : [];
  // With a delimiter of its own, the text between two of them is one query, which is atomic.
  const splitsAtSemicolons = splits && (readAttribute(line, 'endDelimiter') || ';') === ';';
  const ownTransaction = commitsEach && splitsAtSemicolons ? 'each' : 'new';
  return [{ end: 0 }, ...delimiters].map((previous, index) => ({
    start: start + previous.end,
    end: start + (delimiters[index]?.start ?? end - start),
    transaction: index === 0 || commitsEach ? ownTransaction : 'same',
  }));
}

/** Finds the delimiters other than semicolons, outside quotes and comments. */
function findDelimiters(sql: string, line: Line): Span[] {
  const written = readAttribute(line, 'endDelimiter');
  const delimiter = written?.replace(/^\\n/, '');
  if (delimiter === ';') return [];
  // Liquibase also takes a longer delimiter for a regular expression.
  if (delimiter && /[\\$^*+?()[\]{}|.]/.test(delimiter))
    throw new InvalidMigration(migrationProblems.unsupported(name, `endDelimiter:${written}`), { line: line.number });
  let pattern = '^(?:go|/)(?=\\s*$)';
  if (delimiter) pattern = delimiter === '/' || written !== delimiter ? `^${delimiter}` : delimiter;
  if (delimiter && /^\w+$/.test(delimiter)) pattern = `\\b${pattern}\\b`;
  const quoted = tokenize(sql).filter(({ kind }) =>
    ['comment', 'string', 'dollar-string', 'identifier'].includes(kind),
  );
  return [...blankOut(sql, quoted).matchAll(new RegExp(pattern, 'gim'))].map(({ 0: match, index }) => ({
    start: index,
    end: index + match.length,
  }));
}
