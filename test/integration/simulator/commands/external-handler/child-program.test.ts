import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { HostSession, SqlHost } from '../../../../../src/common/model/external-handler.ts';
import { childProgram } from '../../../../../src/simulator/commands/external-handler/child-program.ts';
import {
  programEnvironment,
  serializeRecord,
} from '../../../../../src/simulator/commands/external-handler/contract.ts';
import { WatchedHost } from '../../../../../src/simulator/commands/external-handler/watched-host.ts';
import { programFailureText } from '../../../../../src/simulator/messages/program-failure.ts';
import { wordings } from '../../../../../src/simulator/messages/wordings.ts';
import { stateOf } from '../../../../support/processes.ts';

const record = { topic: 't', partition: 1, offset: 0, key: 'k', value: '{}' };
const host: SqlHost = { database: 'history', connect: () => expect.unreachable() };
const applied = { kind: 'answer', outcome: 'applied', reason: null };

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

  test('prevents inherited environment variables from redirecting the driver', () => {
    const inherited = { HOME: '/h', PGHOSTADDR: 'x', PGSERVICE: 'x', PGOPTIONS: 'x', DATABASE_URL: 'x' };
    expect(programEnvironment(inherited, { port: 5, user: 'u', password: 'p', database: 'd' })).toEqual({
      HOME: '/h',
      DATABASE_URL: 'postgresql://u:p@127.0.0.1:5/d?sslmode=disable',
      PGHOST: '127.0.0.1',
      PGPORT: '5',
      PGUSER: 'u',
      PGPASSWORD: 'p',
      PGDATABASE: 'd',
      PGSSLMODE: 'disable',
      PYTHONUNBUFFERED: '1',
    });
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

  test('kill ends a grandchild and closes the port', async () => {
    const running = start(`${withGrandchild}; printf '0x%x\\n' $PGPORT; read r; echo applied; wait`);
    await running.handle(record);
    const [pid, port] = running.log();
    await running.kill();
    await expectToEnd(pid);
    await expect(once(connect(Number(port), '127.0.0.1'), 'connect')).rejects.toThrow('ECONNREFUSED');
  });

  test('kill removes the build folder of go run', async () => {
    const running = start(
      'go() { set -u; cd "$GOTMPDIR" && mkdir go-build && pwd; read r; echo applied; read r; }; go run .',
    );
    expect(await running.handle(record)).toEqual(applied);
    const [folder = ''] = running.log();
    expect(existsSync(folder)).toBe(true);
    await running.kill();
    expect(existsSync(folder)).toBe(false);
  });

  test('the children of a program end when it exits', async () => {
    const running = start(`${withGrandchild}; exit 1`);
    expect(await running.handle(record)).toEqual({ kind: 'exited', code: 1, signal: null });
    await expectToEnd(running.log()[0]);
  });

  test.each(['SIGINT', 'SIGKILL'] as const)('%s to the simulator ends a grandchild', async (signal) => {
    const module = new URL('../../../../../src/simulator/commands/external-handler/process-group.ts', import.meta.url);
    const script = `import { ProcessGroup } from '${module}';
      process.on('SIGINT', () => process.exit(130));
      new ProcessGroup('${withGrandchild}; wait', process.env).child.stdout.pipe(process.stdout);`;
    const parent = spawn(process.execPath, ['--input-type=module', '--eval', script]);
    const [pid] = await once(parent.stdout, 'data');
    parent.kill(signal);
    await expectToEnd(String(pid).trim());
  });

  test('SIGKILL to the simulator ends a frozen program, and removes the build folder of go run', {
    tags: 'slow',
  }, async () => {
    const module = new URL('../../../../../src/simulator/commands/external-handler/process-group.ts', import.meta.url);
    const script = `import { ProcessGroup } from '${module}';
      new ProcessGroup('echo $$ $GOTMPDIR; sleep 600 # go run', process.env).child.stdout.pipe(process.stdout);`;
    const parent = spawn(process.execPath, ['--input-type=module', '--eval', script]);
    const [, pid, folder = ''] = /^(\d+) (.*)/.exec(String(await once(parent.stdout, 'data'))) ?? [];
    process.kill(-Number(pid), 'SIGSTOP');
    expect(existsSync(folder)).toBe(true);
    parent.kill('SIGKILL');
    await expectToEnd(pid);
    await expect.poll(() => existsSync(folder), { timeout: 30_000 }).toBe(false);
  });
});
