import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import type { HostSession, SqlHost } from '../../../../../src/common/model/external-handler.ts';
import { childProgram } from '../../../../../src/simulator/commands/external-handler/child-program.ts';
import { serializeRecord } from '../../../../../src/simulator/commands/external-handler/contract.ts';
import { closeHandlerLauncher } from '../../../../../src/simulator/commands/external-handler/handler-launcher.ts';
import { WatchedHost } from '../../../../../src/simulator/commands/external-handler/watched-host.ts';
import { programFailureText } from '../../../../../src/simulator/messages/program-failure.ts';
import { wordings } from '../../../../../src/simulator/messages/wordings.ts';
import { bin } from '../../../../support/built.ts';
import { inFolder } from '../../../../support/cli.ts';
import { stateOf } from '../../../../support/processes.ts';

const record = { topic: 't', partition: 1, offset: 0, key: 'k', value: '{}' };
const host: SqlHost = { database: 'history', connect: () => expect.unreachable() };
const applied = { kind: 'answer', outcome: 'applied', reason: null };

afterAll(closeHandlerLauncher);

function start(command: string, programTimeout?: number) {
  const running = childProgram(command, { programTimeout }).start(host);
  onTestFinished(() => running.kill());
  return running;
}

async function expectToEnd(pid = ''): Promise<void> {
  while (stateOf(pid) !== 'gone') await sleep(10);
}

describe('the contract', () => {
  test.each([
    ['{"id":\r\n 12345678901234567890.10}', '{"id": 12345678901234567890.10}'],
    ['"я\u2028"', '"\\u044f\\u2028"'],
    ['{broken\n', '"{broken\\n"'],
    ['', '""'],
    [null, 'null'],
  ])('passes the value %j on one line', (value, json) => {
    expect(serializeRecord({ ...record, value })).toBe(
      `{"topic":"t","partition":1,"offset":0,"key":"k","value":${json}}\n`,
    );
  });

  test('prevents inherited environment variables from redirecting the driver', { tags: 'posix' }, async () => {
    for (const name of ['PGHOSTADDR', 'PGSERVICE', 'PGOPTIONS', 'DATABASE_URL']) vi.stubEnv(name, 'x');
    onTestFinished(() => void vi.unstubAllEnvs());
    const running = start("env | grep -E '^(PG|DATABASE)' | sort; read r; echo applied");
    await running.handle(record);
    expect(running.log()).toEqual([
      'DATABASE_URL=postgresql://inbox_sim:PASSWORD@127.0.0.1:PORT/history?sslmode=disable',
      'PGDATABASE=history',
      'PGHOST=127.0.0.1',
      'PGPASSWORD=PASSWORD',
      'PGPORT=PORT',
      'PGSSLMODE=disable',
      'PGUSER=inbox_sim',
    ]);
  });

  test('reads answers with a BOM and CRLF, and hides the port and the password', { tags: 'posix' }, async () => {
    const running = start(
      String.raw`read r; printf '\357\273\277applied\r\n'; read r; echo $PGPASSWORD >&2; echo hi; echo "unknown: 127.0.0.1:50001 to port $PGPORT"`,
    );
    expect(await running.handle(record)).toEqual(applied);
    expect(await running.handle(record)).toEqual({
      kind: 'answer',
      outcome: 'unknown',
      reason: '127.0.0.1:PORT to port PORT',
    });
    expect(running.log()).toEqual(['hi', 'PASSWORD']);
  });

  test('keeps the message above a stack trace', { tags: 'posix' }, async () => {
    const running = start('(echo no such table; seq 40) >&2; exit 1');
    await running.handle(record);
    expect(running.log()[0]).toBe('no such table');
  });

  test('keeps the end of a long log', { tags: 'posix' }, async () => {
    const running = start(String.raw`read r; seq 100; printf '%0200000d\n' 0; echo applied`);
    expect(await running.handle(record)).toEqual(applied);
    expect(running.log()).toEqual([...Array.from({ length: 19 }, (_, at) => String(82 + at)), `${'0'.repeat(999)}…`]);
  });
});

test('suggests a fix if the handler does not reply', { tags: 'posix' }, async () => {
  const advice = {
    'exit 3': 'exited with code 3',
    true: 'keep reading its standard input',
    './no-such-program': 'was not found',
    'kill -s TERM $$': 'killed by SIGTERM',
    'sleep 60': 'did not answer within 500ms. Flush',
    'echo ok; sleep 60': 'printed "ok" but no answer',
    'echo hi; echo Applied; echo bye; sleep 60': '"Applied", but the answer must be exactly "applied"',
    'echo already_applied; sleep 60': 'exactly "already-applied"',
    'echo unknown; sleep 60': 'exactly "unknown: TEXT"',
    'printf applied; sleep 60': 'end it with a line break',
    'echo applied >&2; sleep 60': 'on standard output',
  };
  await Promise.all(
    Object.entries(advice).map(async ([command, text]) => {
      const reply = await start(command, command.endsWith('60') ? 500 : undefined).handle(record);
      expect(reply.kind === 'answer' ? '' : programFailureText({ problem: reply, log: [] }, wordings.en)).toContain(
        text,
      );
    }),
  );
});

test('a second reply is not attributed to the next record', { tags: 'posix' }, async () => {
  const running = start(String.raw`read r; printf 'applied\napplied\n'; sleep 60`);
  expect(await running.handle(record)).toEqual(applied);
  expect(await running.handle(record)).toEqual({ kind: 'garbage', line: 'applied' });
});

test('a program counts as waiting until its statement returns or it disconnects', async () => {
  const session = { execute: () => new Promise(() => {}), abort: async () => {}, close: () => {} };
  const watched = new WatchedHost(
    { ...host, connect: () => session as unknown as HostSession },
    { onConnect() {}, onError() {} },
  );
  const connection = watched.connect();
  await connection.abort();
  expect(watched.isBusy).toBe(false);
  void connection.execute({ statement: 'COMMIT', parameters: [], parameterTypes: [] });
  expect(watched.isBusy).toBe(true);
  connection.close();
  expect(watched.isBusy).toBe(false);
});

describe('nothing outlives the run', { tags: 'posix' }, () => {
  const withGrandchild = 'trap "" TERM INT HUP; sleep 600 & echo $!';

  test.each(['', 'setsid'])('kill ends a grandchild that is started with "%s"', async (prefix) => {
    const running = start(`trap "" TERM INT HUP; ${prefix} sleep 600 & echo $!; read r; echo applied; wait`);
    await running.handle(record);
    await running.kill();
    await expectToEnd(running.log()[0]);
  });

  test('kill closes the port', async () => {
    await closeHandlerLauncher();
    onTestFinished(closeHandlerLauncher);
    const running = childProgram("printf '0x%x\\n' $PGPORT; read r; echo applied; read r", { isolate: false }).start(
      host,
    );
    await running.handle(record);
    await running.kill();
    await expect(once(connect(Number(running.log()[0]), '127.0.0.1'), 'connect')).rejects.toThrow('ECONNREFUSED');
  });

  test('the children of a program end when it exits', async () => {
    const running = start(`${withGrandchild}; exit 1`);
    expect(await running.handle(record)).toEqual({ kind: 'exited', code: 1, signal: null });
    await expectToEnd(running.log()[0]);
  });

  test.each(['SIGINT', 'SIGKILL'] as const)(
    '%s to the simulator ends a frozen program, and removes its temporary files',
    (signal) =>
      inFolder(async (cwd) => {
        const command = `${withGrandchild} $$ $TMPDIR > started; mv started ids; wait`;
        const args = [bin, 'run', 'duplicate-900', '--program', command, '--keep-writes', '.'];
        const parent = spawn(process.execPath, args, { cwd });
        onTestFinished(() => void parent.kill('SIGKILL'));
        await expect.poll(() => existsSync(join(cwd, 'ids')), { timeout: 60_000 }).toBe(true);
        const [grandchild, pid, folder = ''] = readFileSync(join(cwd, 'ids'), 'utf8').trim().split(' ');
        process.kill(-Number(pid), 'SIGSTOP');
        expect(existsSync(folder)).toBe(true);
        parent.kill(signal);
        await Promise.all([grandchild, pid].map(expectToEnd));
        await expect.poll(() => existsSync(folder), { timeout: 30_000 }).toBe(false);
      }),
  );
});
