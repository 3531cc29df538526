// @module-tag posix

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import pg from 'pg';
import { expect, test } from 'vitest';
import { findPackage } from '../../../../src/servers/local-postgres/embedded-package.ts';
import { startLocalServer } from '../../../../src/servers/local-postgres/local-server.ts';
import { pickServerUser } from '../../../../src/servers/local-postgres/server-user.ts';
import { bin } from '../../../support/built.ts';
import { cli, ended, inFolder } from '../../../support/cli.ts';
import { listCommandLines } from '../../../support/processes.ts';

const local = ['--postgres', 'local'];

/** A machine with its own temporary folder. `left` lists the files and processes of a server there. */
function onMachine(use: (machine: { folder: string; env: NodeJS.ProcessEnv; left(): string[] }) => Promise<void>) {
  return inFolder((folder) => {
    const temporary = join(folder, 'tmp with a blank');
    mkdirSync(temporary);
    for (const path of [folder, temporary]) chmodSync(path, 0o755);
    const left = () => [...readdirSync(temporary), ...listCommandLines().filter((line) => line.includes(temporary))];
    // `os.tmpdir()` reads the real environment, which `cli()` does not replace.
    const before = process.env.TMPDIR;
    process.env.TMPDIR = temporary;
    return use({ folder, env: { PATH: process.env.PATH, TMPDIR: temporary }, left }).finally(() => {
      if (before === undefined) delete process.env.TMPDIR;
      else process.env.TMPDIR = before;
    });
  });
}

test("a run prints the same, even if the environment describes the user's own server", () =>
  onMachine(async ({ env, left }) => {
    const own = { PGDATA: '/nowhere', PGPORT: '1', PGUSER: 'me', PGSSLMODE: 'require', LANG: 'xx_XX', STAGE: 'local' };
    const { code, out, err } = await cli(['run', 'duplicate-900', ...local], { env: { ...env, ...own } });
    expect([code, err, left()]).toEqual([0, '', []]);
    expect(out.replace(/on PostgreSQL .*\n/, '')).toBe(
      readFileSync('test/integration/simulator/report/transcripts/duplicate-900.en.txt', 'utf8').replace(
        /^ +inbox-sim .*/gm,
        '$& --postgres local',
      ),
    );
  }));

test('the server listens on loopback, needs its password, and compares text as the embedded one does', {
  tags: 'slow',
}, async () => {
  const user = pickServerUser();
  const server = await startLocalServer({ ...findPackage('.')!, needsCopy: true }, user);
  const ask = async (url: string, text: string) => {
    const client = new pg.Client({ connectionString: url });
    return client
      .connect()
      .then(async () => (await client.query({ text, rowMode: 'array' })).rows[0])
      .finally(() => client.end());
  };
  try {
    const { password } = new URL(server.url);
    const settings = "current_setting('listen_addresses'), current_setting('unix_socket_directories')";
    expect(await ask(server.url, `SELECT ${settings}, lower('Я'), 'a' < 'B'`)).toEqual(['127.0.0.1', '', 'я', false]);
    await expect(ask(server.url.replace(password, 'wrong'), 'SELECT 1')).rejects.toMatchObject({ code: '28P01' });
    expect(listCommandLines().filter((line) => line.includes(password))).toEqual([]);
    expect(readdirSync(dirname(server.data)).sort()).toEqual(['data', 'log', 'native']);
    expect(statSync(server.data).uid).toBe(user ? user.uid >>> 0 : process.getuid?.());
  } finally {
    await server.stop();
  }
  expect(existsSync(dirname(server.data))).toBe(false);
});

test('workers share the server, but not their locks or snapshots', { tags: 'slow' }, () =>
  onMachine(async ({ folder, env, left }) => {
    const holding = (id: string, sql: string) => {
      const steps = Array.from({ length: 30 }, () => `  - {A: "SELECT ${sql} AS ok", expect: {rows: [{ok: t}]}}`);
      const setup = 'databases: {shop: {schema: "CREATE TABLE t (a int)"}}\nactors: {A: {database: shop}}';
      const begin = '  - A: BEGIN\n  - A: INSERT INTO t VALUES (1)';
      writeFileSync(join(folder, `${id}.yaml`), `id: ${id}\n${setup}\nsteps:\n${begin}\n${steps.join('\n')}\n`);
    };
    for (const id of ['a', 'b', 'd']) holding(id, 'pg_try_advisory_xact_lock(1)');
    holding('c', 'pg_snapshot_xmin(pg_current_snapshot()) = pg_current_xact_id()');
    const { code, out } = await cli(['test', folder, '--no-snapshots', '--workers', '4', ...local], { env });
    expect([code, out, left()]).toEqual([0, '✓ a\n✓ b\n✓ c\n✓ d\n\n4 cases: 4 passed\n', []]);
  }),
);

test('the play command also accepts a server', { tags: 'slow' }, () =>
  onMachine(async ({ env, left }) => {
    const { code, out } = await cli(['play', ...local], { env, input: 'SELECT pg_try_advisory_lock(1) AS got\n' });
    expect([code, out, left()]).toEqual([0, expect.stringMatching(/got\s+t\n/), []]);
  }),
);

test('an invalid scenario leaves no files or processes behind', { tags: 'slow' }, () =>
  onMachine(async ({ folder, env, left }) => {
    writeFileSync(join(folder, 'bad.yaml'), 'id: bad\nstpes: []\n');
    const { code, err } = await cli(['run', join(folder, 'bad.yaml'), ...local], { env });
    expect([code, err, left()]).toEqual([2, expect.stringContaining('stpes'), []]);
  }),
);

/** An installation whose `initdb` is this shell script. */
function withInitdb(folder: string, script: string): string {
  const scripts = { initdb: script, pg_ctl: 'exit 1', postgres: 'echo "postgres (PostgreSQL) 17.0"' };
  for (const [name, text] of Object.entries(scripts)) {
    writeFileSync(join(folder, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  }
  return `${folder}:${process.env.PATH}`;
}

test('a failed server startup reports the reason and cleans up', () =>
  onMachine(async ({ folder, env, left }) => {
    const PATH = withInitdb(folder, 'echo 12:00 [7] FATAL: No space left on device; echo initdb: removing; exit 1');
    const { code, err } = await cli(['run', 'duplicate-900', ...local], { env: { ...env, PATH } });
    expect([code, left()]).toEqual([2, []]);
    expect(err).toMatch(/^inbox-sim: --postgres local could not start PostgreSQL from \S+: FATAL: No space.*device\n$/);
  }));

test('Ctrl-C aborts a hung startup', { tags: 'slow' }, () =>
  onMachine(async ({ folder, env, left }) => {
    const PATH = withInitdb(folder, 'while :; do sleep 1; done');
    const child = spawn(process.execPath, [bin, 'play', ...local], { env: { ...env, PATH } });
    const result = ended(child);
    await expect.poll(() => left().join(), { timeout: 30_000 }).toContain('--pgdata');
    child.kill('SIGINT');
    expect(await result).toEqual({ code: 130, signal: null, out: '', err: '' });
    await expect.poll(left, { timeout: 30_000 }).toEqual([]);
  }),
);

test.each([
  ['SIGINT', 130],
  ['SIGTERM', 143],
  ['SIGKILL', null],
] as const)('sending %s to the process group leaves nothing behind', { tags: 'slow' }, (signal, code) =>
  onMachine(async ({ env, left }) => {
    const child = spawn(process.execPath, [bin, 'play', ...local], { env, detached: true });
    const result = ended(child);
    await once(child.stdout, 'data');
    expect(left()).not.toEqual([]);
    process.kill(-child.pid!, signal);
    expect(await result).toMatchObject({ code, err: '' });
    await expect.poll(left, { timeout: 30_000 }).toEqual([]);
  }),
);
