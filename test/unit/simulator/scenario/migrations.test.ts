import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { limits } from '../../../../src/common/base/limits.ts';
import type { ReadFile } from '../../../../src/common/yaml/read-file.ts';
import { withoutDownSections } from '../../../../src/servers/postgres/migrations/down-sections.ts';
import { fileAt } from '../../../../src/servers/postgres/migrations/files.ts';
import { readAttached } from '../../../../src/simulator/load/attached-files.ts';
import { relativeFileReader } from '../../../../src/simulator/load/scenario-files.ts';
import { renderScript } from '../../../../src/simulator/report/listing/script.ts';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';
import { inFolder } from '../../../support/cli.ts';

const scenario = (schema: string) => `id: s
databases: { d: { schema: ${JSON.stringify(schema)} } }
invariants: [drained]
steps: [say: over]`;

/** The files that run, or the inline SQL, and then the diagnostics. */
function load(schema: string, readFile: ReadFile): string[] {
  const loaded = loadScenario(scenario(schema), readFile);
  const source = loaded.kind === 'scenario' ? loaded.scenario.databases[0]?.schema : undefined;
  let ran: string[] = [];
  if (source?.kind === 'custom') ran = source.from === null ? ['inline'] : source.files.map(({ name }) => name);
  const said = (loaded.kind === 'scenario' ? loaded.warnings : loaded.diagnostics).map((diagnostic) => {
    if (diagnostic.code === 'skipped-migration') return `${diagnostic.args.why} ${diagnostic.args.file}`;
    if (diagnostic.code !== 'schema-file') return diagnostic.code;
    const { file, problem } = diagnostic.args;
    return typeof problem === 'string' ? problem : `${file}: ${problem.en.replace(/;.*/, '')}`;
  });
  return [...ran, ...said];
}

const create = 'CREATE TABLE IF NOT EXISTS t (a int);';
const drop = 'DROP TABLE t;';

describe('a folder of migrations', () => {
  const paths = (names: string) => names.split(' ').map((name) => `db/${name}.sql`);
  const folderOf = (applied: string, skipped: string) =>
    readAttached(
      Object.fromEntries([
        ...paths(skipped).map((path) => [path, drop]),
        ...paths(applied)
          .reverse()
          .map((path) => [path, create]),
      ]),
    );

  test.each([
    ['Flyway', 'V1__a V1.2__a sub/V1_10__a V2__a V3__shut_down V10__a R__a R__b', 'U2__a'],
    ['Flyway with a baseline', 'B2__a V3__a', 'B1__a V1__a V2__a'],
    ['golang-migrate', '2_a.up 3_drill_down.up 10_a.up', '2_a.down 3_drill_down.down'],
    ['goose and dbmate', '00002_a 20260101_countdown', '3/down'],
    ['Prisma', '0_init/migration 20260101_b/migration 20260102_a/migration', '0_init/down'],
    ['yoyo', '1.a 2.b', '2.b.rollback 3.c.rollback'],
    ['Postgrator', '001.do.a 002.do', '001.undo.a 002.undo'],
    ['suffixes', '1_a 2-b-up 3_c_UP 4_d 5_drill_down_up', '1_a_down 2-b-down 3_c_DOWN 4_d_rollback 5_drill_down_down'],
    ['prefixes', '1_up_a 2_b', '1_down_a 2_undo_b'],
    ['subfolders', 'up/1_a up/2_b', 'down/1_a rollback/2_b'],
    ['descriptions', '1_a 2_drill_down 3_revert_a 4_undo_log', '1_a.down'],
  ])('of %s runs only the up files, in order', (_, applied, skipped) => {
    expect(load('db', folderOf(applied, skipped))).toEqual(paths(applied));
  });

  test('may itself be called down', () => {
    expect(load('./down', readAttached({ 'down/1.sql': create, 'down/2.sql': drop }))).toEqual([
      './down/1.sql',
      './down/2.sql',
    ]);
  });

  test.each([
    ['V1__a', 'V2_unique', 'not-flyway'],
    ['V1__a', 'v2__lower', 'not-flyway'],
    ['V1__a', 'V__no_version', 'not-flyway'],
    ['R__a', 'sub/001_init', 'not-flyway'],
    ['V1__a', 'afterLunch__grants', 'not-flyway'],
    ['1_a.up', 'seed', 'not-read'],
    ['0_init/migration', '0_init/data', 'not-read'],
    ['1_a', '2_b_down', 'looks-down'],
    ['1_a', '2-b-down', 'looks-down'],
    ['1_a', 'rollback/2_b', 'looks-down'],
  ])('with %s names the skipped %s', (applied, skipped, why) => {
    expect(load('db', folderOf(applied, skipped))).toEqual([...paths(applied), `${why} db/${skipped}.sql`]);
  });

  test('names a migration in another language, unless it only wraps SQL', () => {
    const files = { 'db/1_a.js': '', 'db/sqls/1_a-up.sql': create, 'db/embed.go': '', 'db/1.md': '' };
    expect(load('db', readAttached(files))).toEqual(['db/sqls/1_a-up.sql']);
  });

  test('is listed by show', () => {
    const loaded = loadScenario(scenario('db'), folderOf('1_a 2_b', '2_b_down'));
    const shown = loaded.kind === 'scenario' ? renderScript(loaded.scenario, 'en', 80) : '';
    expect(shown).toContain('   d: db\n      runs db/1_a.sql\n      runs db/2_b.sql\n\n');
  });
});

describe("a tool's folder", () => {
  const loadFiles = (files: Record<string, string>) =>
    load('db', readAttached(Object.fromEntries(Object.entries(files).map(([name, text]) => [`db/${name}`, text]))));
  const goose = `-- +goose Up\n${create}\n`;
  const liquibase = '--liquibase formatted sql\n--changeset me:1';
  const flywayWith = (setting: string) => ({ 'V1__a.sql': create, 'V1__a.sql.conf': `# why\n${setting}` });

  test.each<[Record<string, string>, string, string]>([
    [{ '1_a.sql': `${goose}-- +goose ENVSUB ON` }, '1_a.sql:3', '"-- +goose ENVSUB ON" of goose'],
    [{ '1_a.sql': `${goose}-- +goose Dwon\n${drop}` }, '1_a.sql:3', '"-- +goose Dwon" of goose'],
    [{ 'a.sql': '-- +migrate Up\n-- +migrate Seed' }, 'a.sql:2', '"-- +migrate Seed" of sql-migrate'],
    [{ 'a.sql': `${liquibase} failOnError:false` }, 'a.sql:2', '"failOnError:false" of Liquibase'],
    [{ 'a.sql': `${liquibase} runWith:psql` }, 'a.sql:2', '"runWith:psql" of Liquibase'],
    [{ 'a.sql': `${liquibase} context:@test` }, 'a.sql:2', '"context:@test" of Liquibase'],
    [{ 'a.sql': `${liquibase} endDelimiter:go\\s*` }, 'a.sql:2', '"endDelimiter:go\\s*" of Liquibase'],
    [
      { 'a.sql': `${liquibase}\n--precondition-sql-check 0 SELECT 1` },
      'a.sql:3',
      '"--precondition-sql-check" of Liquibase',
    ],
    [{ 'a.sql': `${liquibase} dbms:h2\n--property name:a value:b` }, 'a.sql:3', '"--property" of Liquibase'],
    [{ 'a.sql': `${liquibase}\n-- include file:b.sql` }, 'a.sql:3', '"-- include" of Liquibase'],
    [flywayWith('shouldExecute=${env}==dev'), 'V1__a.sql.conf:2', '"shouldExecute=${env}==dev" of Flyway'],
    [flywayWith('encoding=KOI8-R'), 'V1__a.sql.conf:2', '"encoding=KOI8-R" of Flyway'],
    [{ 'V1__a.sql': create, 'afterConnect.sql': '' }, 'afterConnect.sql', '"afterConnect" of Flyway'],
    [{ '1_a.sql': '{{ template "a.sql" . }}', 'tern.conf': '' }, '1_a.sql:1', '"{{ template "a.sql" . }}" of tern'],
    [{ '1_a.sql': '-- @DELIMITER $\n-- //@UNDO' }, '1_a.sql:1', '"@DELIMITER $" of MyBatis Migrations'],
  ])('with %j names the unsupported directive', (files, place, directive) => {
    expect(loadFiles(files)).toEqual([`db/${place}: inbox-sim does not support ${directive}`]);
  });

  test.each<[Record<string, string>, string]>([
    [{ '1_a.sql': goose, '2_b.sql': create }, '2_b.sql:1: goose needs the line "-- +goose Up" here'],
    [{ '1_a.sql': `${goose}SELECT 1` }, '1_a.sql:3: goose needs a semicolon at the end of this statement'],
    [
      { '1_a.sql': `${goose}-- +goose StatementBegin` },
      '1_a.sql:3: goose needs the line "-- +goose StatementEnd" here',
    ],
    [{ '1_a.sql': `${goose}-- +goose StatementEnd` }, '1_a.sql:3: goose does not allow "-- +goose StatementEnd" here'],
    [
      { '1_a.sql': `${goose}DO $$ BEGIN NULL;\nEND $$;` },
      '1_a.sql:3: goose ends the statement at this semicolon, inside a quote or a comment',
    ],
    [{ '1_a.sql': `${create}\n-- migrate:up` }, '1_a.sql:1: dbmate needs the line "-- migrate:up" here'],
    [
      { 'x/01_a.sql': goose, 'x/1_b.sql': goose },
      'x/1_b.sql: 01_a.sql has the same version, which goose does not allow',
    ],
    [
      { 'V1__a.sql': '', 'V1.0__b.sql': '' },
      'V1.0__b.sql: V1__a.sql has the same version, which Flyway does not allow',
    ],
    [{ 'a.sql': '-- depends: b', 'b.sql': '-- depends: a' }, 'a.sql: its "depends" comments form a cycle'],
    [
      { '1_a.up.sql': `${goose}-- +goose Down\n${drop}` },
      '1_a.up.sql:3: "-- +goose Down" starts a down section, but these are migrations of golang-migrate, which would run it',
    ],
  ])('with %j is invalid', (files, message) => expect(loadFiles(files)).toEqual([`db/${message}`]));

  test.each([
    ["SELECT '${env}'", '${env}'],
    ['CREATE TABLE t_${env} ()', '${env}'],
    ['SELECT $$${env}$$', '${env}'],
    ['GRANT ALL ON t TO "${flyway:user}"', '${flyway:user}'],
    ['COPY t FROM stdin; -- rows\n${env}\n\\.\n', '${env}'],
  ])('refuses the Flyway placeholder in %j, unless replacement is off', (sql, placeholder) => {
    const files = { 'V1__a.sql': `${create}\n${sql}` };
    const line = files['V1__a.sql'].split(placeholder)[0]?.split('\n').length;
    expect({
      byDefault: loadFiles(files),
      off: loadFiles({ ...files, 'V1__a.sql.conf': 'placeholderReplacement=false' }),
    }).toEqual({
      byDefault: [`db/V1__a.sql:${line}: inbox-sim has no value for the Flyway placeholder "${placeholder}"`],
      off: ['db/V1__a.sql'],
    });
  });

  test.each([
    ['SELECT $${"a": 1}$$', 'SELECT $${"a": 1}$$'],
    ["SELECT '$${flyway:defaultSchema}'", "SELECT '$${flyway:defaultSchema}'"],
    ["SELECT '${FLYWAY:defaultschema}'", "SELECT 'public'"],
    ['-- ${flyway:timestamp}\nSELECT 1', '-- ${flyway:timestamp}\nSELECT 1'],
  ])('runs the Flyway migration %j', (text, sql) => {
    expect(fileAt('V1__a.sql', readAttached({ 'V1__a.sql': text })).toSql(text)).toBe(sql);
  });

  test('omits a Flyway migration that is turned off', () => {
    expect(loadFiles({ ...flywayWith('shouldExecute=false'), 'V2__b.sql': create })).toEqual(['db/V2__b.sql']);
  });

  const changelog = (entry: string) => `databaseChangeLog:\n  - ${entry}`;
  test.each([
    ['root.xml', '<databaseChangeLog><include file="a.sql"/>', ' of Liquibase'],
    ['db.changelog-master.xml', '<databaseChangeLog><changeSet id="1"><sqlFile path="a.sql"/>', ' of Liquibase'],
    ['changes/002-unique.yaml', changelog('changeSet: { id: 2 }'), ' of Liquibase'],
    ['master.yaml', changelog('includeAll: { path: elsewhere/ }'), ' of Liquibase'],
    ['master.yaml', changelog('includeAll: { path: ./, endsWithFilter: a.sql }'), ' of Liquibase'],
    ['versions/ae1027a6acf1_base.py', 'def upgrade(): pass', ' of Alembic'],
    ['2_b.go', 'import "github.com/pressly/goose/v3"', ' of goose'],
    ['V2__Backfill.java', 'import org.flywaydb.core.api.migration.BaseJavaMigration;', ' of Flyway'],
    ['02-roles.sh', 'psql', ''],
  ])('is refused if it has %s, with or without SQL files', (path, text, tool) => {
    const problem = `db/${path}: this is a migration${tool} that inbox-sim cannot run, so the schema would be incomplete`;
    expect([loadFiles({ '9_a.up.sql': create, [path]: text }), loadFiles({ [path]: text })]).toEqual([
      [problem],
      [problem],
    ]);
  });

  test.each(['changes/', 'classpath:db/changelog/changes'])('runs only what includeAll finds in %s', (path) => {
    const master = changelog(`includeAll: { path: "${path}" }`);
    const files = { 'master.yaml': master, 'changes/001.sql': create, 'testdata/demo.sql': drop };
    expect(loadFiles(files)).toEqual(['db/changes/001.sql', 'not-read db/testdata/demo.sql']);
  });

  const journal = (...tags: string[]) => JSON.stringify({ entries: tags.map((tag) => ({ tag })) });
  test.each([
    [journal('0001_b', '0000_a'), ['db/0001_b.sql', 'db/0000_a.sql']],
    [journal('0000_a'), ['db/0000_a.sql', 'not-read db/0001_b.sql']],
    [journal('0002_c'), ['db/meta/_journal.json: the journal of Drizzle lists 0002_c.sql, which is not in the folder']],
    ['<<<<<<< HEAD', ['db/meta/_journal.json: this journal of Drizzle is not JSON with a list "entries"']],
  ])("follows Drizzle's journal %s", (text, expected) => {
    expect(loadFiles({ '0000_a.sql': create, '0001_b.sql': create, 'meta/_journal.json': text })).toEqual(expected);
  });

  test('is not recognized by a marker in a string, or by one name among many', () => {
    const files = { '1_a.sql': `${create} SELECT '\n-- +goose Up\n'`, '2_b.sql': create, '3_c.up.sql': create };
    expect(loadFiles(files)).toEqual(['db/1_a.sql', 'db/2_b.sql', 'db/3_c.up.sql']);
  });
});

test.each([
  ['1.sql', '-- no-transaction'],
  ['1_a.up.sql', '-- no-transaction'],
  ['1.sql', '--! no-transaction'],
  ['1.sql', '-- atlas:txmode none'],
  ['1.sql', '-- +goose Up\n-- +goose NO TRANSACTION'],
  ['1.sql', '-- no transaction is needed here'],
])('in %s, %j decides on the commits, but leaves a written transaction whole', (name, directive) => {
  const text = `${directive}\nSELECT 1;\nBEGIN;\nSELECT 2;\nCOMMIT;\nSELECT 3;`;
  const committed = `${directive}\nSELECT 1;\nCOMMIT; BEGIN;\nSELECT 2;\nCOMMIT;\nCOMMIT; SELECT 3;`;
  const sql = fileAt(name, readAttached({ [name]: text })).toSql(text);
  expect(sql).toBe(directive.includes('needed') ? text : committed);
});

describe('a down section', () => {
  const statementsOf = (sql: string) => withoutDownSections(sql).match(/^[A-Z]+/gm);

  test.each([
    ['-- +goose Up', '-- +goose Down'],
    ['-- migrate:up transaction:false', '-- migrate:down'],
    ['-- +migrate Up notransaction', '-- +migrate Down'],
    ['-- Up Migration', '-- Down Migration'],
    ['---- up migration ----', '  --down   MIGRATION: drops the table'],
    ['', '-- Down Migration'],
    ['-- Up', '-- Down'],
    ['-- up', '---- create above / drop below ----'],
    ['-- // create t', '-- //@UNDO'],
    ['-- !Ups', '-- !Downs'],
  ])('after %j and %j is skipped', (up, down) => {
    const sql = `${up}\n${create}\n${down}\n${drop}\n`;
    expect([statementsOf(sql), withoutDownSections(sql).split('\n').length]).toEqual([['CREATE'], 5]);
  });

  test('may come first', () => {
    expect(statementsOf(`-- Down Migration\n${drop}\n-- Up Migration\n${create}`)).toEqual(['CREATE']);
  });

  test.each([
    '-- Down migration is not supported',
    '-- down',
    '/* -- Down Migration */',
    "-- Up Migration\n;select '\n-- Down Migration\n';",
    '-- +goose Up\n-- Down migration below',
  ])('does not begin at %j', (remark) => {
    expect(statementsOf(`${remark}\n${create}`)).toEqual(['CREATE']);
  });
});

describe('the value of schema', () => {
  const names = [
    'my schema.sql',
    'schema (1).sql',
    'create tables.sql',
    'схема.sql',
    'db.dump',
    'structure',
    'old db/a.sql',
  ];
  const folders = ['миграции', 'my migrations', 'create scripts', 'db (old)', 'db.v2'];
  const files = readAttached(
    Object.fromEntries([...names, ...folders.map((name) => `${name}/1.sql`)].map((name) => [name, create])),
  );

  test.each(names)('%s is a file', (name) => expect(load(name, files)).toEqual([name]));
  test.each(folders)('%s is a folder', (name) => expect(load(name, files)).toEqual([`${name}/1.sql`]));

  test.each([
    ['no schema.sql', 'missing'],
    ['no migrations', 'missing'],
    ['no.dump', 'missing'],
    ['схемы', 'unknown-name'],
    ['CREATE TABLE t (a int)', 'inline'],
    ['CRATE TABLE t (a int)', 'inline'],
    ['CREATE TABLE t (a int) -- from t.sql', 'inline'],
    ['CREATE SEQUENCE s', 'inline'],
    ['-- nothing yet', 'inline'],
  ])('%s is %s', (value, result) => expect(load(value, files)).toEqual([result]));
});

const archive = Buffer.from('PGDMP\x01\x10\x00\x04\x08\x01\x00\xff', 'latin1');
const utf16 = (text: string) => Buffer.from(text, 'utf16le');

test.each([
  ['x.sql', 'UTF-16 with CRLF', utf16(`\ufeff-- схема\r\n${create}\r\n`), 'x.sql'],
  ['x.sql', 'UTF-16 without a BOM', utf16(create), 'not-text'],
  ['x.sql', 'UTF-16 of a text below the limit', utf16(`\ufeff${create.padEnd(limits.scenarioBytes - 9)}`), 'x.sql'],
  ['x.sql', 'half a character of UTF-16', utf16(`\ufeff${create}`).subarray(0, -1), 'not-text'],
  ['x.sql', 'pg_dump -Fc', archive, 'dump-archive'],
  ['x.dump', 'pg_dump -Fc through PowerShell', utf16(`\ufeff${archive.toString('latin1')}`), 'dump-archive'],
  ['x.tar', 'pg_dump -Ft', Buffer.concat([Buffer.from('toc.dat'), Buffer.alloc(505)]), 'dump-archive'],
  ['x/toc.dat', 'pg_dump -Fd', archive, 'dump-archive'],
  ['x.sql.gz', 'gzip', gzipSync(create), 'compressed'],
])('%s with %s', (name, _, bytes, result) =>
  inFolder(async (folder) => {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), bytes);
    expect(load(name.replace('/toc.dat', ''), relativeFileReader(join(folder, 's.yaml')))).toEqual([result]);
  }),
);
