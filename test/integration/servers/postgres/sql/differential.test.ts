// Compares what the SQL module says with PostgreSQL's own parser, and the columns that it finds with a catalog.

import { PGlite } from '@electric-sql/pglite';
import { loadModule, parseSync } from 'libpg-query';
import { globSync } from 'tinyglobby';
import { beforeAll, expect, test } from 'vitest';
import { parseAllDocuments, visit } from 'yaml';
import { seededRandom } from '../../../../../src/common/base/random.ts';
import { findDefinedTables } from '../../../../../src/servers/postgres/sql/defined-tables.ts';
import { splitStatements } from '../../../../../src/servers/postgres/sql/split.ts';
import { findLockingClause, summarizeSql } from '../../../../../src/servers/postgres/sql/summary.ts';
import { isQuery, listSqlWrites } from '../../../../../src/servers/postgres/sql/writes.ts';
import { StatementTracker } from '../../../../../src/servers/wire/postgres-proxy/statements.ts';
import { readText, root } from '../../../../support/pages.ts';

beforeAll(() => loadModule());

// biome-ignore lint/suspicious/noExplicitAny: the test walks the parser's JSON, which has hundreds of node types.
type Ast = Record<string, any>;

function parse(sql: string): Ast[] | null {
  try {
    return (parseSync(sql).stmts ?? []).map(({ stmt }: Ast) => stmt);
  } catch {
    return null;
  }
}

const verbs: Record<string, string> = {
  InsertStmt: 'insert',
  UpdateStmt: 'update',
  DeleteStmt: 'delete',
  MergeStmt: 'merge',
  TruncateStmt: 'truncate',
};

function listKinds(verb: string, node: Ast): string[] {
  if (verb === 'insert' && node.onConflictClause?.action === 'ONCONFLICT_UPDATE') return ['insert', 'update'];
  const commands = node.mergeWhenClauses?.map((clause: Ast) => clause.MergeWhenClause.commandType);
  return commands
    ? ['insert', 'update', 'delete'].filter((kind) => commands.includes(`CMD_${kind.toUpperCase()}`))
    : [verb];
}

function listWrites(statement: Ast): Ast[] {
  const [[type = '', node = {}] = []] = Object.entries(statement);
  const verb = verbs[type];
  if (!verb && type !== 'SelectStmt') return [];
  const inner = (node.withClause?.ctes ?? []).flatMap((query: Ast) => listWrites(query.CommonTableExpr.ctequery));
  const targets: Ast[] = node.relations?.map((target: Ast) => target.RangeVar) ?? (verb ? [node.relation] : []);
  const own = targets.map(({ schemaname = 'public', relname }) => ({
    verb,
    schema: schemaname,
    table: relname,
    kinds: listKinds(verb ?? '', node),
  }));
  return [...inner, ...own];
}

function listColumns({ CreateStmt: node }: Ast): string[] | undefined {
  const isPlain = node?.tableElts?.every((element: Ast) => !element.TableLikeClause) && !node.inhRelations;
  if (!isPlain || node.ofTypename || node.relation.relpersistence === 't') return undefined;
  return node.tableElts.flatMap((element: Ast) => element.ColumnDef?.colname ?? []);
}

/** Only the answers that the parser's tree determines. */
function judge(statements: readonly Ast[]): Ast {
  const [first = {}] = statements;
  if (statements.length !== 1 || first.DoStmt) return { count: statements.length };
  const writes = listWrites(first);
  const [[type = '', node = {}] = []] = Object.entries(first);
  const isData = type === 'SelectStmt' || (type in verbs && type !== 'TruncateStmt');
  return {
    count: 1,
    writes,
    isQuery: type === 'SelectStmt' && writes.length === 0,
    ...(isData && { locksRows: JSON.stringify(first).includes('"LockingClause"'), isWriteForProxy: writes.length > 0 }),
    ...(isData && verbs[type] && type !== 'MergeStmt' && !node.withClause && { table: node.relation.relname }),
    ...(listColumns(first) && { columns: listColumns(first) }),
  };
}

function answer(sql: string): Ast {
  const request = Buffer.from('Q\0\0\0\0');
  return {
    count: splitStatements(sql).length,
    writes: listSqlWrites(sql),
    isQuery: isQuery(sql),
    locksRows: findLockingClause(sql) !== null,
    isWriteForProxy: new StatementTracker().read(request, sql)?.kind === 'write',
    table: summarizeSql(sql).table,
    columns: findDefinedTables(sql).tables[0]?.columns?.map(({ name }) => name),
  };
}

/** Returns how many texts the parser accepts, and the answers that differ. */
function compare(texts: Iterable<string>): { parsedCount: number; mismatches: Ast[] } {
  const judged = [...new Set(texts)].flatMap((sql) => {
    const statements = parse(sql);
    return statements?.length ? { sql, expected: judge(statements) } : [];
  });
  const mismatches = judged.flatMap(({ sql, expected }) => {
    const found = answer(sql);
    const keys = Object.keys(expected).filter((key) => JSON.stringify(found[key]) !== JSON.stringify(expected[key]));
    return keys.map((key) => ({ sql: sql.slice(0, 300), key, found: found[key], expected: expected[key] }));
  });
  return { parsedCount: judged.length, mismatches: mismatches.slice(0, 20) };
}

const random = seededRandom(1);
const pick = (...choices: string[]) => choices[random(choices.length)] ?? '';
const maybe = (text: string) => pick('', text);

function generateStatement(depth: number): string {
  const table = () => pick('t', 'T', 'shop.t', '"order items"', 'shop."Set"', 'update', 'merge', 'delete');
  const value = () =>
    pick(
      '1',
      '$1',
      "'insert into x (a'",
      '$$delete from y]$$',
      "E'\\') for update'",
      'ARRAY[1, (2)]',
      'f(a, b)',
      'x.for',
    );
  const query = () => {
    const lock = pick('', ' FOR UPDATE', ' FOR NO KEY UPDATE SKIP LOCKED', ' FOR KEY SHARE');
    return `SELECT ${value()} FROM ${table()} WHERE a IS DISTINCT FROM ${value()}${lock}`;
  };
  const action = () => pick('DELETE', `UPDATE SET a = ${value()}`, 'DO NOTHING');
  const main = pick(
    query(),
    `(${query()})`,
    `VALUES (${value()})`,
    `INSERT INTO ${table()}${maybe(' AS x')}${maybe(' (a)')} ${pick(`VALUES (${value()})`, query())}` +
      pick('', ' ON CONFLICT DO NOTHING', ' ON CONFLICT (a) DO UPDATE SET a = 1'),
    `UPDATE ${maybe('ONLY ')}${table()}${pick('', ' x', ' AS x')} SET a = ${pick(value(), `(${query()})`)}`,
    `DELETE FROM ${maybe('ONLY ')}${table()}${maybe(' USING u')}${maybe(' RETURNING *')}`,
    `MERGE INTO ${table()} x USING u ON true WHEN MATCHED THEN ${action()}${maybe(' WHEN NOT MATCHED THEN INSERT DEFAULT VALUES')}`,
  );
  if (depth === 0 || random(3) === 0) return main;
  const withQuery = () =>
    `${pick('s', 'update', 'insert', '"select"')}${maybe(' (a, b)')} AS ${pick('', 'MATERIALIZED ', 'NOT MATERIALIZED ')}` +
    `(${generateStatement(depth - 1)})${pick('', '', ' CYCLE a, update SET delete USING merge')}`;
  return `WITH ${maybe('RECURSIVE ')}${withQuery()}${maybe(`, ${withQuery()}`)} ${main}`;
}

test('generated statements get the answers of the parser', () => {
  const texts = Array.from({ length: 2000 }, () => {
    const text = generateStatement(2).replace(/ (?=[A-Z]{3})/g, () =>
      pick(' ', ' ', '\n', ' /* ( update */ ', ' -- )\n'),
    );
    return maybe('/* delete from z */ ') + text + maybe(';');
  });
  const { parsedCount, mismatches } = compare(texts);
  expect(mismatches).toEqual([]);
  expect(parsedCount).toBeGreaterThan(1500);
});

const sqlStart = /^\s*(?:--|(?:select|insert|update|delete|merge|with|create|alter|truncate|values|do)\s)/i;
const stringInCode = /`[^`]*`|"""[\s\S]*?"""|'(?:\\.|[^\\'\n])*'|"(?:\\.|[^\\"\n])*"/g;

function listStrings(path: string): string[] {
  const text = readText(path);
  if (path.endsWith('.sql')) return [text];
  if (!path.endsWith('.yaml'))
    return (text.match(stringInCode) ?? []).map((quoted) => quoted.replace(/^("""|.)(.*)\1$/s, '$2'));
  const strings: string[] = [];
  for (const document of parseAllDocuments(text))
    visit(document, { Scalar: (_, { value }) => void strings.push(`${value}`) });
  // Inline code has a statement on each line, with named parameters.
  return strings.flatMap((value) => [value, ...value.replace(/(?<!:):[a-z_]+/g, '$$1').split('\n')]);
}

test('the SQL in the repository gets the answers of the parser', { timeout: 120_000 }, () => {
  const patterns = '{src,test,scenarios,examples}/**/*.{sql,yaml,ts,mjs,js,py,go,java}';
  const paths = globSync(patterns, { cwd: root, ignore: '**/node_modules/**' });
  const texts = paths.flatMap(listStrings).filter((text) => sqlStart.test(text));
  const statements = texts.flatMap((text) => splitStatements(text).map(({ start, end }) => text.slice(start, end)));
  const { parsedCount, mismatches } = compare([...texts, ...statements]);
  expect(mismatches).toEqual([]);
  expect(parsedCount).toBeGreaterThan(3000);
});

function generateTable(name: string): string[] {
  const column = () => pick('a', 'b', 'c', '"A b"', 'exclude', 'type');
  const definition = (columnName: string) =>
    `${columnName} ${pick(
      'int',
      'serial',
      'numeric(10, 2) DEFAULT NULL',
      "text[] DEFAULT ARRAY['a','b'] NOT NULL",
      'timestamptz[] DEFAULT ARRAY[now(), now()]',
      'int GENERATED BY DEFAULT AS IDENTITY',
      'int CHECK (1 IS NOT NULL)',
      'int DEFAULT (1 + 2) UNIQUE',
    )}`;
  const change = () =>
    pick(
      `ADD ${maybe('COLUMN ')}IF NOT EXISTS ${definition(column())}`,
      `DROP ${maybe('COLUMN ')}${column()}`,
      `RENAME ${maybe('COLUMN ')}${column()} TO ${column()}`,
      `ALTER ${maybe('COLUMN ')}${column()} ${pick('SET NOT NULL', 'DROP NOT NULL', 'DROP DEFAULT', "SET DEFAULT '1'")}`,
      `ADD ${maybe(`CONSTRAINT ${name}_key `)}PRIMARY KEY (${column()})`,
      `ADD d int, ADD UNIQUE (${column()})`,
    );
  const columns = [...new Set(['a', column(), column()])].map(definition);
  const create = `CREATE TABLE ${maybe('IF NOT EXISTS ')}${name} (${columns.join(', ')}${maybe(', PRIMARY KEY (a)')})`;
  return [create, ...Array.from({ length: 4 }, () => `ALTER TABLE ${maybe('ONLY ')}${name} ${change()}`)];
}

test('generated tables have the columns that the catalog lists', { timeout: 120_000 }, async () => {
  await using database = await PGlite.create();
  const accepted: string[] = [];
  for (const sql of Array.from({ length: 80 }, (_, index) => generateTable(`t${index}`)).flat()) {
    const hasRun = await database.exec(sql).then(Boolean, () => false);
    if (hasRun) accepted.push(sql);
  }
  const { rows } = await database.query(`SELECT relname AS table, attname AS name, attnotnull AS "isNotNull",
      coalesce(pg_get_expr(adbin, adrelid), 'NULL') NOT LIKE 'NULL%' OR attidentity <> '' AS "getsValue"
    FROM pg_attribute JOIN pg_class ON pg_class.oid = attrelid LEFT JOIN pg_attrdef ON (adrelid, adnum) = (attrelid, attnum)
    WHERE relname ~ '^t\\d+$' AND attnum > 0 AND NOT attisdropped ORDER BY pg_class.oid, attnum`);
  const found = findDefinedTables(accepted.join(';\n')).tables.flatMap(({ name: table, columns }) =>
    (columns ?? []).map(({ name, isNotNull, defaultValue, isGenerated }) => ({
      table,
      name,
      isNotNull,
      getsValue: isGenerated || defaultValue.length > 0,
    })),
  );
  expect(found).toEqual(rows);
  expect(accepted.length).toBeGreaterThan(200);
});
