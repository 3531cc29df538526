import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { findUp } from '../../../../src/common/platform/node/files.ts';
import { relativeFileReader } from '../../../../src/simulator/load/scenario-files.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { sharedServer } from '../../../support/embedded-server.ts';
import { withSlowRows } from '../../../support/slow.ts';
import { SimulatedTerminal } from '../../../support/terminal.ts';

function inProject(files: Record<string, string>, use: (cwd: string) => Promise<void>): Promise<void> {
  return inFolder((cwd) => {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(cwd, name)), { recursive: true });
      writeFileSync(join(cwd, name), text);
    }
    return use(cwd);
  });
}

function scenario(schema: string, rows = '[]'): string {
  return `id: s\ntitle: T\nteaches: S\ndatabases: { d: { schema: ${schema} } }\nactors: { A: { database: d } }
steps:\n  - A: SELECT 1\nend: { tables: { d.t: ${rows} } }\n`;
}

// The SQL files are the unedited output of `pg_dump --schema-only` 18.6.
withSlowRows(test, { except: ['shop'] }).each(['shop', 'queue', 'outbox'])(
  'the dump "%s" produces the same run in both engines',
  async (name) => {
    const cwd = new URL('dumps/', import.meta.url);
    const args = ['run', `${name}.yaml`];
    const embedded = await cli(args, { cwd });
    expect([embedded.code, embedded.err], embedded.out).toEqual([0, '']);
    const real = await cli([...args, '--postgres', (await sharedServer()).url], { cwd });
    expect({ ...real, out: real.out.replace(/^on PostgreSQL .*\n| --postgres \S+/gm, '') }).toEqual(embedded);
  },
);

const migrations = {
  '.git': '',
  'db/1_goose/1_a.sql': `\ufeff-- +goose Up\r\nCREATE TYPE e AS ENUM ('a'); CREATE TABLE gone ();
    CREATE TABLE old (owner e, at timestamp(3) DEFAULT CURRENT_TIMESTAMP);\r\n-- +goose Down\r\nDROP TABLE old;`,
  'db/2_prisma/2_b/migration.sql': "ALTER TYPE e ADD VALUE 'b' -- no semicolon",
  'db/3_migrate/3_c.up.sql':
    'BEGIN; ALTER TABLE old RENAME TO t; ALTER TABLE t RENAME owner TO k; DROP TABLE gone; COMMIT;',
  'db/3_migrate/3_c.down.sql': 'DROP TABLE t',
  'db/10_dbmate/10_d.sql':
    "-- migrate:up transaction:false\nCREATE INDEX CONCURRENTLY ON t (k) WHERE k = 'b';\n-- migrate:down\nDROP TABLE t",
  'db/2_prisma/migration_lock.toml': 'provider = "postgresql"',
  'seed.sql': "INSERT INTO t VALUES ('b'); DELETE FROM t WHERE at <> now(); ALTER TABLE t DROP at; ANALYZE t",
};

test('the folders of several tools and a file run in order, in both engines', () =>
  inProject({ ...migrations, 'sim/s.yaml': scenario('[../db, ../seed.sql]', '[[b]]') }, async (cwd) => {
    for (const flags of [[], ['--postgres', (await sharedServer()).url]]) {
      const { code, err, out } = await cli(['run', 'sim/s.yaml', ...flags], { cwd });
      expect([code, err], out).toEqual([0, '']);
    }
  }));

test('a saved counterexample runs without the migration files', () => {
  const text = scenario('[db, seed.sql]')
    .replace('SELECT 1', "INSERT INTO t VALUES ('a')")
    .replace(/end:.*/, `invariants: [{ name: no-a, sql: "SELECT k FROM t WHERE k = 'a'", message: found }]`);
  return inProject({ ...migrations, 's.yaml': text }, async (cwd) => {
    const explored = await cli(['explore', 's.yaml', '--quick', '--save', 'saved.yaml'], { cwd });
    expect(explored.err).toContain('Saved as saved.yaml');
    rmSync(join(cwd, 'db'), { recursive: true });
    expect(readFileSync(join(cwd, 'saved.yaml'), 'utf8')).toContain('RENAME TO t');
    expect(await cli(['run', 'saved.yaml'], { cwd })).toMatchObject({ code: 0, err: '' });
  });
});

test.each([
  [
    'CREATE TABLE public.u (\n  a int,\n  b itn)',
    'db/2.sql:4: PostgreSQL says: type "itn" does not exist\n  CREATE TABLE public.u (\n    ...\n    b itn)\n      ^\n',
  ],
  ['DROP TABLE nope', 'db/2.sql:2: PostgreSQL says: table "nope" does not exist\n  DROP TABLE nope\n'],
  ["SELECT 'a", 'db/2.sql:2: PostgreSQL says: unterminated quoted string'],
  ['CREATE EXTENSION postgis', 'db/2.sql:2: CREATE EXTENSION postgis is not allowed'],
  [
    "SELECT has_table_privilege('public' || '.b', 'SELECT')",
    'db/2.sql:2: PostgreSQL says: relation "public.b" does not',
  ],
  ['COPY a FROM stdin;\n(1\n', 'db/2.sql:2: COPY is not allowed'],
])('%j is one error, with its file and line', (sql, message) => {
  const files = {
    'db/1.sql': 'CREATE TABLE a ();\n',
    'db/2.sql': `-- two\n${sql}`,
    'db/3.sql': "CREATE TABLE t (a text DEFAULT '')",
  };
  return inProject({ ...files, 's.yaml': scenario('db') }, async (cwd) => {
    const { code, err } = await cli(['run', 's.yaml'], { cwd });
    expect(code).toBe(2);
    expect(err).toContain(message);
    expect(err).not.toMatch(/\d errors/);
  });
});

const isTempInProject = ['.git', 'package.json'].some((marker) => findUp(marker, tmpdir()));

test.each([
  [
    ['a/.git', 'a/b/package.json'],
    ['b', 'a'],
  ],
  [['.git/HEAD', 'a/b/.git'], ['b']],
  [['a/package.json', 'a/b/package.json'], ['b']],
  [isTempInProject ? ['a/b/c/.git'] : [], []],
])('with %j, the project has the files %j, also through links', (markers, readable) => {
  const files = { 'x.sql': 'top', 'a/x.sql': 'a', 'a/b/x.sql': 'b', 'a/b/c/s.yaml': '' };
  return inProject({ ...files, ...Object.fromEntries(markers.map((name) => [name, ''])) }, async (cwd) => {
    const read = relativeFileReader(join(cwd, 'a/b/c/s.yaml'));
    for (const [text, folder] of Object.entries({ b: '..', a: '../..', top: '../../..' })) {
      symlinkSync(folder, join(cwd, 'a/b/c', text), 'junction');
      const expected = readable.some((candidate) => candidate === text) ? { text } : { problem: 'outside' };
      expect([read(`${folder}/x.sql`), read(`${text}/x.sql`)]).toEqual([expected, expected]);
      if ('problem' in expected) expect(read.list?.(text)).toEqual(expected);
    }
  });
});

test('--watch tracks migrations elsewhere in the project, even while they are invalid', () =>
  inProject({ '.git': '', 'db/1.sql': 'CREATE TABLE t ()', 'sim/s.yaml': scenario('../db') }, async (cwd) => {
    const terminal = new SimulatedTerminal(['test', 'sim', '--watch', '--lang', 'en'], { cwd });
    const next = () => terminal.shown(/q quits\.\s*$/);
    expect(await next()).toContain('1 passed');
    writeFileSync(join(cwd, 'db/2.sql'), 'CREATE EXTENSION postgis');
    expect(await next()).toContain('../db/2.sql:1');
    rmSync(join(cwd, 'db/2.sql'));
    expect(await next()).toContain('1 passed');
    terminal.press('q');
    await terminal.ended;
  }));
