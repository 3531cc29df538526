import { limits } from '../../../common/base/limits.ts';
import { pathBeside } from '../../../common/model/file-line.ts';
import type { ReadFile } from '../../../common/yaml/read-file.ts';
import type { Located, Reader } from '../../../common/yaml/reader.ts';
import { fileAt, filesAt, plainPath } from '../../../servers/postgres/migrations/files.ts';
import { tokenize } from '../../../servers/postgres/sql/lexer.ts';
import { builtInSchemas } from '../../programs/schemas.ts';
import type { SchemaFile, SchemaSource } from '../setup.ts';

/** The value of `schema`: a text, or a list of paths. */
export type WrittenSchema = Located<string | readonly Located<string>[]>;

const singleWordPattern = /^[\p{L}\w-]+$/u;

/** Each migration commits separately, because the next one may use an enum value that it added. */
const afterMigration = '\n;COMMIT;\n';

/**
 * Resolves a `schema` value, which is a built-in schema name (a single word), a file or directory path, or inline SQL.
 */
export function linkSchema(
  { value, span }: WrittenSchema,
  readFile: ReadFile,
  reader: Reader,
): SchemaSource | undefined {
  if (typeof value !== 'string')
    return joinFiles(
      value.map((path) => relativeToScenario(path, reader)),
      readFile,
      reader,
    );
  if (Object.hasOwn(builtInSchemas, value)) return { kind: 'built-in', name: value };
  const inline = { kind: 'custom', sql: value, from: null, files: [] } as const;
  const isWord = singleWordPattern.test(value);
  const kind = isWord ? 'path' : classifySource(value);
  if (kind === 'sql') return inline;
  const path = relativeToScenario({ value, span }, reader).value;
  const folder = readFile.list?.(path);
  if (folder && (kind === 'path' || 'names' in folder)) return joinFiles([{ value: path, span }], readFile, reader);
  const file = readFile(path);
  if ('problem' in file) {
    if (kind === 'either') return inline;
    const isMisspelledBuiltIn = isWord && ['missing', 'not-available'].includes(file.problem);
    if (isMisspelledBuiltIn) return reader.unknownName('schema', { value, span }, Object.keys(builtInSchemas));
    return reader.report('schema-file', span, { file: path, problem: file.problem });
  }
  const sql = fileAt(path, readFile).toSql(file.text);
  if (typeof sql !== 'string') return reader.report('schema-file', span, sql);
  return { kind: 'custom', sql, from: path, files: [{ name: path, start: 0, end: sql.length }] };
}

/**
 * Makes a path relative to the scenario, as `readFile` expects. A path in an included file is written relative to that
 * file.
 */
function relativeToScenario({ value, span }: Located<string>, reader: Reader): Located<string> {
  const file = reader.fileAt(span.start);
  return { value: file ? pathBeside(file.name.value, value) : value, span };
}

/** The first words of the statements that need no parentheses. */
const statementStart =
  /^(?:--|\/\*|\\|(?:abort|alter|analy[sz]e|begin|call|checkpoint|cluster|comment|commit|copy|create|declare|delete|discard|do|drop|end|explain|grant|import|insert|listen|load|lock|merge|notify|prepare|reassign|refresh|reindex|reset|revoke|rollback|savepoint|security|select|set|show|start|table|truncate|update|vacuum|with)[\s'"$*])/i;

const dotRelativePathPattern = /^\.{1,2}[/\\][^\n]*$/;
/** A line break, a semicolon or leading whitespace. */
const neverInPathPattern = /[\n;]|^\s/;
const sqlCommentPattern = /\s--|^--\s|\/\*/;

/**
 * Classifies a value as a path or SQL. An ambiguous value (`either`), such as `create tables`, is a path only if that
 * file or directory exists.
 */
function classifySource(value: string): 'path' | 'sql' | 'either' {
  // No SQL statement starts with `./` or `../`, so such a path may contain anything.
  if (dotRelativePathPattern.test(value)) return 'path';
  if (neverInPathPattern.test(value)) return 'sql';
  if (/\.sql$/i.test(value)) return sqlCommentPattern.test(value) ? 'either' : 'path';
  if (value.includes('(')) return statementStart.test(value) ? 'sql' : 'either';
  return statementStart.test(value) ? 'either' : 'path';
}

function joinFiles(paths: readonly Located<string>[], readFile: ReadFile, reader: Reader): SchemaSource | undefined {
  const files: SchemaFile[] = [];
  const from = paths.map(({ value }) => value).join(', ');
  const listed = new Set(paths.map(({ value }) => plainPath(value)));
  let sql = '';
  for (const { value, span } of paths) {
    const plan = filesAt(value, readFile);
    if ('problem' in plan) return reader.report('schema-file', span, plan);
    for (const skipped of plan.skipped) {
      if (!listed.has(plainPath(skipped.file))) reader.report('skipped-migration', span, skipped);
    }
    if (plan.applied.length === 0) return reader.report('schema-file', span, { file: value, problem: 'no-migrations' });
    for (const { name, toSql } of plan.applied) {
      const file = readFile(name);
      if ('problem' in file) return reader.report('schema-file', span, { file: name, problem: file.problem });
      if (sql.length + file.text.length > limits.scenarioBytes) {
        return reader.report('schema-file', span, { file: from, problem: 'too-large' });
      }
      const converted = toSql(file.text);
      if (typeof converted !== 'string') return reader.report('schema-file', span, converted);
      const text = converted.trimEnd();
      files.push({ name, start: sql.length, end: sql.length + text.length });
      sql += text;
      // Stop at an unclosed quote. A quote in a later file would close it, and PostgreSQL would report the error in the
      // wrong file.
      if (tokenize(text).at(-1)?.closed === false) return { kind: 'custom', sql, from, files };
      sql += afterMigration;
    }
  }
  return { kind: 'custom', sql, from, files };
}

/** The file and the line of an offset in the schema's SQL, such as `./shop.sql:12`; null without files. */
export function locateInFiles(schema: SchemaSource, offset: number): string | null {
  if (schema.kind !== 'custom') return null;
  const file = schema.files.findLast(({ start }) => start <= offset);
  if (!file) return null;
  const textBeforeOffset = schema.sql.slice(file.start, Math.min(offset, file.end));
  const line = textBeforeOffset.split('\n').length;
  return `${file.name}:${line}`;
}
