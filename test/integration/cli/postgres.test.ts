import { spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { bin } from '../../support/built.ts';
import { cli, ended, inFolder } from '../../support/cli.ts';
import { type EmbeddedServer, sharedServer, startServer } from '../../support/embedded-server.ts';

let embedded: EmbeddedServer;
beforeAll(async () => {
  embedded = await sharedServer();
});

const root = new URL('../../../', import.meta.url);
const transcript = (name: string) =>
  readFileSync(new URL(`../simulator/report/transcripts/${name}`, import.meta.url), 'utf8');

/** What a run may leave on a server: its schemas, roles and sessions. */
async function left(server = embedded): Promise<string[][]> {
  return server.ask(`SELECT 'schema', nspname FROM pg_namespace WHERE nspname LIKE 'inbox_sim%'
    UNION ALL SELECT 'role', rolname FROM pg_roles WHERE rolname LIKE 'inbox_sim%'
    UNION ALL SELECT 'session', application_name FROM pg_stat_activity WHERE application_name LIKE 'inbox_sim%'`);
}

function untilCounting(server: EmbeddedServer): Promise<void> {
  const counting = `SELECT 1 FROM pg_stat_activity WHERE application_name LIKE 'inbox_sim%' AND query LIKE '%count(*) FROM generate_series%'`;
  return expect.poll(() => server.ask(counting), { timeout: 30_000 }).toHaveLength(1);
}

/** Two transactions on one table; a third session then waits forever. */
const waiting = `id: waiting
title: waiting
teaches: waiting
databases: {shop: {schema: "CREATE TABLE t(id text PRIMARY KEY)"}}
actors: {A: {database: shop}, B: {database: shop}}
steps:
  - A: BEGIN
  - A: INSERT INTO t VALUES ('x')
  - B: INSERT INTO t VALUES ('x') ON CONFLICT DO NOTHING
    expect: {blocked: A}
  - B: SELECT 1
`;

test.each([['run'], ['compare', 'inbox', 'no-inbox']])(
  '%s closes its connection if the scenario is invalid',
  async (command, ...rest) => {
    await inFolder(async (cwd) => {
      writeFileSync(join(cwd, 'bad.yaml'), 'id: bad\nstpes: []\n');
      const { code, err } = await cli([command, 'bad.yaml', ...rest, '--postgres', embedded.url], { cwd });
      expect({ code, err }).toEqual({ code: 2, err: expect.stringContaining('stpes') });
    });
    // Another run gives any pending connection time to open.
    await cli(['run', 'duplicate-900', '--postgres', embedded.url]);
    expect(await left()).toEqual([]);
  },
);

test('a run on a server prints the same output, except that the report and its hints name the server', async () => {
  const { code, out, err } = await cli(['run', 'duplicate-900', '--postgres', embedded.url]);
  expect([code, err]).toEqual([0, '']);
  expect(out).toMatch(/\non PostgreSQL \d+\.\d+ \(--postgres\)\n/);
  const url = embedded.url.replace(/:\w+@/, '@');
  const advised = `$& --postgres ${process.platform === 'win32' ? `"${url}"` : url}`;
  expect(out.replace(/on PostgreSQL .*\n/, '')).toBe(
    transcript('duplicate-900.en.txt').replace(/^ +inbox-sim .*/gm, advised),
  );
  const json = await cli(['run', 'duplicate-900', '--format', 'json', '--postgres', embedded.url]);
  const expected = (await cli(['run', 'duplicate-900', '--format', 'json'])).out.replace(
    '"server": null',
    '"server": "PostgreSQL 18.4"',
  );
  expect(json.out.replace(/"PostgreSQL [\d.]+"/, '"PostgreSQL 18.4"')).toBe(expected);
  expect(await left()).toEqual([]);
});

test('a suite on a server passes with the snapshots of the embedded PostgreSQL', { tags: 'slow' }, async () => {
  // The full set of scenarios runs in test/integration/simulator/engine/server-parity.test.ts.
  const args = ['test', 'scenarios', '--filter', 'duplicate-900', '--postgres', embedded.url];
  const { code, out } = await cli(args, {
    cwd: root,
    env: { PATH: process.env.PATH, HOME: process.env.HOME, CI: '1' },
  });
  expect([code, out.split('\n').at(-2)]).toEqual([0, expect.stringMatching(/^(\d+) cases: \1 passed$/)]);
  expect(await left()).toEqual([]);
});

test('a suite on a server runs one case at a time', async () => {
  const { code, out, err } = await cli(['test', 'scenarios', '--workers', '2', '--postgres', embedded.url]);
  expect([code, out]).toEqual([2, '']);
  expect(err).toContain('scenarios run one at a time on a server');
});

test('the report shows the blocked sessions, also at the end', async () => {
  await inFolder(async (folder) => {
    writeFileSync(join(folder, 'waiting.yaml'), waiting);
    const run = (...args: string[]) =>
      cli(['run', 'waiting.yaml', '--tables', 'none', '--postgres', embedded.url, ...args], { cwd: folder });
    const { code, out } = await run();
    expect(code).toBe(3);
    expect(out).toContain(
      " waits\n   INSERT INTO t VALUES ('x') ON CONFLICT DO NOTHING\n   … INSERT INTO t waits for A\n",
    );
    expect(out).toContain('\n   still blocked: B\n');
    expect((await run('--lang', 'ru')).out).toContain('INSERT INTO t ждёт A\n');
    const json = JSON.parse((await run('--format', 'json')).out) as {
      steps: { operations: { blockedBy: string[] | null; server: string }[] }[];
      final: { blocked: string[] };
    };
    expect(json.steps[2]?.operations[0]).toMatchObject({ blockedBy: ['A'], server: 'blocked', client: 'waiting' });
    expect(json.final.blocked).toEqual(['B']);
    expect(await left()).toEqual([]);
  });
});

describe('a server that cannot be used', () => {
  const at = (change: (url: URL) => void) => {
    const url = new URL(embedded.url);
    change(url);
    return url.href;
  };
  test.each([
    ['no URL', () => 'localhost', 'the --postgres URL: invalid URL; expected postgres://'],
    ['a closed port', () => at((url) => (url.port = '1')), '127.0.0.1:1/postgres: connection refused'],
    ['no such host', () => at((url) => (url.hostname = 'no.such.host.invalid')), 'host not found'],
    [
      'a wrong password',
      () => at((url) => (url.password = 'wrong-one')),
      'authentication failed; check the user and password',
    ],
    ['no such database', () => at((url) => (url.pathname = '/nope')), '/nope: there is no such database'],
  ])('%s: exits with 2, gives the reason and hides the credentials', async (_, url, message) => {
    for (const command of ['run', 'test']) {
      const { code, out, err } = await cli([command, 'duplicate-900', '--postgres', url()]);
      expect([code, out]).toEqual([2, '']);
      expect(err).toContain(message);
      expect(err).not.toMatch(new RegExp(`wrong-one|${new URL(embedded.url).password}`));
    }
  });

  test('in Russian', async () => {
    const { err } = await cli(['run', 'duplicate-900', '--lang', 'ru', '--postgres', 'postgres://a:b@127.0.0.1:1/x']);
    expect(err).toBe('inbox-sim: 127.0.0.1:1/x: соединение отклонено; сервер запущен?\n');
  });
});

test('Ctrl-C leaves nothing on the server', { tags: ['slow', 'posix'] }, async () => {
  await inFolder(async (folder) => {
    writeFileSync(
      join(folder, 'waiting.yaml'),
      waiting.replace('- B: SELECT 1', '- A: SELECT count(*) FROM generate_series(1, 1000000000)'),
    );
    const args = [bin, 'run', 'waiting.yaml', '--statement-timeout', '60s', '--postgres', embedded.url];
    const child = spawn(process.execPath, args, { cwd: folder, stdio: ['ignore', 'pipe', 'pipe'] });
    const end = ended(child);
    await untilCounting(embedded);
    child.kill('SIGINT');
    expect(await end).toMatchObject({ code: 130, out: expect.stringContaining('waits for A'), err: '' });
    expect(await left()).toEqual([]);
  });
});

test('a server that stops during a run: names the step, exits with 3 and shows the earlier steps', {
  tags: 'slow',
}, async () => {
  const lost = await startServer();
  await inFolder(async (folder) => {
    const slow = waiting.replace('- B: SELECT 1', '- A: SELECT count(*) FROM generate_series(1, 100000000)');
    writeFileSync(join(folder, 'waiting.yaml'), slow);
    const args = [bin, 'run', 'waiting.yaml', '--statement-timeout', '60s', '--postgres', lost.url];
    const child = spawn(process.execPath, args, { cwd: folder, stdio: ['ignore', 'pipe', 'pipe'] });
    const end = ended(child);
    await untilCounting(lost);
    await lost.stop();
    const { code, out, err } = await end;
    expect([code, err]).toEqual([3, '']);
    expect(out).toContain('INSERT INTO t waits for A');
    expect(out).toContain('line 11: step 4 was stopped: the connection to the server was lost\n');
  });
});
