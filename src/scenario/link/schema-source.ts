import { limits } from '../../base/limits.js';
import type { FileProblem } from '../../model/diagnostic.js';
import { pathBeside } from '../../model/file-line.js';
import { tokensOf } from '../../postgres/sql/lexer.js';
import { builtInSchemas } from '../../programs/schemas.js';
import type { SchemaFile, SchemaSource } from '../setup.js';
import type { Located, Reader } from '../yaml/reader.js';
import { inMigrationOrder, withoutDownSections } from './migrations.js';
import type { ReadFile } from './read-file.js';

/** The value of `schema`: a text, or a list of paths. */
export type WrittenSchema = Located<string | readonly Located<string>[]>;

/** Each migration commits, because the next may use an enum value that it added. */
const afterMigration = '\n;COMMIT;\n';

/** A single word is the name of a built-in schema, a path names a file or a folder, everything else is SQL. */
export function linkSchema(
  { value, span }: WrittenSchema,
  readFile: ReadFile,
  reader: Reader,
): SchemaSource | undefined {
  if (typeof value !== 'string')
    return joinFiles(
      value.map((path) => fromScenario(path, reader)),
      readFile,
      reader,
    );
  if (Object.hasOwn(builtInSchemas, value)) return { kind: 'built-in', name: value };
  const isWord = /^[\w-]+$/.test(value);
  if (!isWord && !isPath(value)) return { kind: 'custom', sql: value, from: null, files: [] };
  const path = fromScenario({ value, span }, reader).value;
  if (readFile.list?.(path)) return joinFiles([{ value: path, span }], readFile, reader);
  if (isWord) return reader.unknownName('schema', { value, span }, Object.keys(builtInSchemas));
  const file = readFile(path);
  if ('problem' in file) return reader.report('schema-file', span, { file: path, problem: file.problem });
  const sql = withoutDownSections(file.text);
  return { kind: 'custom', sql, from: path, files: [{ name: path, start: 0, end: sql.length }] };
}

/** A path in an included file starts at that file, but `readFile` starts at the scenario. */
function fromScenario({ value, span }: Located<string>, reader: Reader): Located<string> {
  const file = reader.fileAt(span.start);
  return { value: file ? pathBeside(file.name.value, value) : value, span };
}

function isPath(value: string): boolean {
  // No SQL statement starts with `./` or `../`, so such a path may contain spaces.
  if (/^\.{1,2}[/\\][^\n]*$/.test(value)) return true;
  return !/\s|;/.test(value) && /\.sql$|^(?!--)[\p{L}\w.-]*\/[^*]*$/iu.test(value);
}

function joinFiles(paths: readonly Located<string>[], readFile: ReadFile, reader: Reader): SchemaSource | undefined {
  const files: SchemaFile[] = [];
  const from = paths.map(({ value }) => value).join(', ');
  let sql = '';
  for (const { value, span } of paths) {
    const names = filesAt(value, readFile);
    if ('problem' in names) return reader.report('schema-file', span, names);
    for (const name of names) {
      const file = readFile(name);
      if ('problem' in file) return reader.report('schema-file', span, { file: name, problem: file.problem });
      if (sql.length + file.text.length > limits.scenarioBytes) {
        return reader.report('schema-file', span, { file: from, problem: 'too-large' });
      }
      const text = withoutDownSections(file.text).trimEnd();
      files.push({ name, start: sql.length, end: sql.length + text.length });
      sql += text;
      // A quote in a later file would close this one, and PostgreSQL would blame that file.
      if (tokensOf(text).at(-1)?.closed === false) return { kind: 'custom', sql, from, files };
      sql += afterMigration;
    }
  }
  return { kind: 'custom', sql, from, files };
}

/** The migrations in the folder `path` and its subfolders, or `path` itself if it is not a folder. */
function filesAt(path: string, readFile: ReadFile): string[] | { file: string; problem: FileProblem } {
  if (!readFile.list?.(path)) return [path];
  const found: string[] = [];
  const queue = [path.replace(/(?<=.)\/$/, '')];
  const visited = new Set<string>();
  for (const entry of queue) {
    const folder = readFile.list(entry);
    if (folder && 'problem' in folder) return { file: entry, problem: folder.problem };
    if (folder) {
      const { realPath = entry } = folder;
      const [start = ''] = visited;
      // Skip a symlink to a folder that was already read, or to one that contains the migrations folder.
      if (visited.has(realPath) || ['/', '\\'].some((separator) => start.startsWith(realPath + separator))) continue;
      visited.add(realPath);
    }
    if (!folder && /\.sql$/i.test(entry)) found.push(entry);
    const names = (folder?.names ?? []).filter((name) => !name.startsWith('.') && name !== 'node_modules');
    if (queue.length + names.length > limits.migrationFolderEntries) return { file: path, problem: 'too-many-files' };
    queue.push(...names.sort().map((name) => `${entry}/${name}`));
  }
  const migrations = inMigrationOrder(found);
  return migrations.length > 0 ? migrations : { file: path, problem: 'no-migrations' };
}

/** The file and the line of an offset in the schema's SQL, such as `./shop.sql:12`; null without files. */
export function locateInFiles(schema: SchemaSource, offset: number): string | null {
  if (schema.kind !== 'custom') return null;
  const file = schema.files.findLast(({ start }) => start <= offset);
  if (!file) return null;
  return `${file.name}:${schema.sql.slice(file.start, Math.min(offset, file.end)).split('\n').length}`;
}
