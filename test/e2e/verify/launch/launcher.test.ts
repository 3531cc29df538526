// @module-tag posix

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { nonEphemeralRange, PortPool } from '../../../../src/verify/launch/ports.ts';
import type { ServiceInstance } from '../../../../src/verify/launch/service-instance.ts';
import { openServiceLauncher } from '../../../../src/verify/launch/service-launcher.ts';
import { CannotVerify } from '../../../../src/verify/model/setup-error.ts';
import type { Service } from '../../../../src/verify/service-file/service.ts';
import { stateOf } from '../../../support/processes.ts';
import { addresses, eventually, ports, processOf, serviceWith } from '../../../support/verify/launch.ts';

const isLinux = process.platform === 'linux';
const scratch = realpathSync(mkdtempSync(join(tmpdir(), 'inbox-sim-')));
const userEnv = {
  PATH: process.env.PATH,
  HOME: '/home/anna',
  LC_TIME: 'C',
  JAVA_HOME: '/jdk',
  GOPROXY: 'https://anna:secret@proxy.example',
  HTTPS_PROXY: 'http://proxy.example',
  AWS_SECRET_ACCESS_KEY: 'secret',
  PGHOST: 'production.example',
  PGSERVICE: 'production',
  KAFKA_BOOTSTRAP_SERVERS: 'production.example',
  SPRING_PROFILES_ACTIVE: 'production',
  JAVA_TOOL_OPTIONS: '-Dspring.profiles.active=production',
  NODE_OPTIONS: '--env-file=production',
  WANTED: 'yes',
};
const launcher = await openServiceLauncher({ ports, env: userEnv });
afterAll(async () => {
  await launcher.close();
  rmSync(scratch, { recursive: true });
});

async function started(service: Service) {
  const exits: string[] = [];
  const copy = await launcher.prepare(service, addresses, {
    onExit: (name, status) => exits.push(`${name} ${status}`),
  });
  for (const { name } of service.processes) copy.start(name);
  return { copy, exits };
}

const running = (run: string) => started(serviceWith({ processes: [processOf('one', run)] }));

/** The log of a service whose processes end by themselves. */
async function outputOf(parts: Partial<Service>): Promise<string[]> {
  const service = serviceWith(parts);
  const { copy, exits } = await started(service);
  await eventually(() => expect(exits).toHaveLength(service.processes.length));
  return copy.log(100);
}

async function linesOf(copy: ServiceInstance, count: number): Promise<string[]> {
  await eventually(() => expect(copy.log(count)).toHaveLength(count));
  return copy.log(count);
}

/** Prints the id of each process: a worker, an orphan and, on Linux, three that leave the process group. */
const worker = `sh -c 'echo $$; exec sleep 600'`;
const strays = [`setsid ${worker} &`, `(setsid ${worker} &)`, `env -i setsid ${worker} &`];
const family = ['echo $$', `${worker} &`, `(${worker} &)`, ...(isLinux ? strays : [])];
const script = [...family, 'wait'].join('\n');
const all = (state: string) => family.map(() => state);

describe('the processes of a script', () => {
  test('are all frozen, resumed and killed, and a kill is not reported as an exit', async () => {
    const { copy, exits } = await running(script);
    const pids = await linesOf(copy, family.length);
    copy.freeze();
    await eventually(() => expect(pids.map(stateOf)).toEqual(all('frozen')));
    copy.thaw();
    await eventually(() => expect(pids.map(stateOf)).toEqual(all('running')));
    copy.freeze();
    await copy.kill();
    expect({ states: pids.map(stateOf), exits, isRunning: copy.isRunning('one') }).toEqual({
      states: all('gone'),
      exits: [],
      isRunning: false,
    });
  });

  test('are gone when its exit is reported, and it can start again', async () => {
    const { copy, exits } = await running('sleep 600 & printf $!; exit 3');
    await eventually(() => expect(exits).toEqual(['one exit 3']));
    expect(copy.log(9).map(stateOf)).toEqual(['gone']);
    copy.start('one');
    await eventually(() => expect(exits).toEqual(['one exit 3', 'one exit 3']));
    expect(copy.log(9).map(stateOf)).toEqual(['gone', 'gone']);
  });

  test('get their grace period after SIGTERM kills the script, even if they were frozen', async () => {
    const { copy, exits } = await running(
      `(trap 'sleep 0.1; echo flushed; exit' TERM; sh -c 'echo ready; exec sleep 600' & wait) & wait`,
    );
    await linesOf(copy, 1);
    copy.freeze();
    await copy.stop(600_000);
    expect({ log: copy.log(9), exits }).toEqual({ log: ['ready', 'flushed'], exits: [] });
  });

  test.each(['grace time', 'kill'])('that ignore SIGTERM end with the %s', async (end) => {
    const { copy } = await running(`trap '' TERM; ${worker} & wait`);
    const pids = await linesOf(copy, 1);
    await (end === 'kill' ? Promise.all([copy.stop(600_000), copy.kill()]) : copy.stop(20));
    expect(pids.map(stateOf)).toEqual(['gone']);
  });

  test('of another instance are not affected', async () => {
    const first = await running(script);
    const second = await running(script);
    const pids = await linesOf(second.copy, family.length);
    await first.copy.close();
    first.copy.start('one');
    expect([first.copy.isRunning('one'), pids.map(stateOf)]).toEqual([false, all('running')]);
    await second.copy.close();
  });
});

test.each([
  ['SIGKILL', ''],
  ['SIGKILL while the service is frozen', 'copy.freeze();'],
  ['exit', "process.stdin.on('data', () => process.exit());"],
  ['close', "process.stdin.once('data', () => launcher.close().then(() => process.stdin.destroy()));"],
])('no process or file is left after %s', async (end, then) => {
  const module = new URL('../../../../src/verify/launch/service-launcher.ts', import.meta.url);
  const service = serviceWith({ processes: [processOf('one', `echo $TMPDIR; touch "$TMPDIR/file"\n${script}`)] });
  const text = `import { openServiceLauncher } from '${module}';
    const launcher = await openServiceLauncher(${JSON.stringify({ ports })});
    const copy = await launcher.prepare(${JSON.stringify(service)}, ${JSON.stringify(addresses)}, {});
    copy.start('one');
    while (copy.log(99).length <= ${family.length}) await new Promise((done) => setTimeout(done, 5));
    ${then}
    console.log(JSON.stringify(copy.log(99)));`;
  const child = spawn(process.execPath, ['--input-type=module', '--eval', text], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const [temporary = '', ...pids]: string[] = JSON.parse(String(await once(child.stdout, 'data')));
  const left = () => ({ states: pids.map(stateOf), folder: existsSync(dirname(dirname(temporary))) });
  expect([pids.map(stateOf).includes('gone'), existsSync(join(temporary, 'file'))]).toEqual([false, true]);
  if (end.startsWith('SIGKILL')) child.kill('SIGKILL');
  else child.stdin.write('\n');
  await once(child, 'exit');
  await eventually(() => expect(left()).toEqual({ states: all('gone'), folder: false }));
});

test("the environment contains paths, toolchains, test server addresses and the service file's variables", async () => {
  const env = { A: '${env.WANTED} $${port}', B: 'top', KAFKA_BROKERS: 'own', JAVA_TOOL_OPTIONS: '-Xmx1g' };
  const { copy, exits } = await started(
    serviceWith({ env, processes: [{ ...processOf('one', 'env'), env: { B: '${port}' } }] }),
  );
  await eventually(() => expect(exits).toEqual(['one exit 0']));
  const lines = copy.log(99).filter((line) => !/^(?:PATH|PWD|OLDPWD|SHLVL|_|INBOX_SIM_PROCESS)=/.test(line));
  const found = Object.fromEntries(lines.map((line) => line.split(/=(.*)/)));
  expect(found).toEqual({
    HOME: '/home/anna',
    LC_TIME: 'C',
    JAVA_HOME: '/jdk',
    A: 'yes ${port}',
    B: String(copy.portOf('one')),
    PORT: String(copy.portOf('one')),
    DATABASE_URL: 'postgresql://inbox_sim:inbox_sim@127.0.0.1:1/inbox_sim',
    PGHOST: '127.0.0.1',
    PGPORT: '1',
    PGUSER: 'inbox_sim',
    PGPASSWORD: 'inbox_sim',
    PGDATABASE: 'inbox_sim',
    PGSSLMODE: 'disable',
    KAFKA_BROKERS: 'own',
    TMPDIR: expect.stringContaining('inbox-sim-run-'),
    npm_config_logs_dir: expect.stringContaining('inbox-sim-run-'),
    npm_config_update_notifier: 'false',
    PYTHONUNBUFFERED: '1',
    MSBUILDDISABLENODEREUSE: '1',
    GRADLE_OPTS: '-Dorg.gradle.daemon=false',
    JAVA_TOOL_OPTIONS: `-Djava.io.tmpdir="${found.TMPDIR}" -XX:+PerfDisableSharedMem -Xmx1g`,
  });
});

test('a process that fails to spawn is treated as exited', async () => {
  const { exits } = await started(serviceWith({ env: { HUGE: 'x'.repeat(2_000_000) } }));
  await eventually(() => expect(exits).toEqual(['one E2BIG']));
});

test("config files contain their instance's addresses", async () => {
  const text = '${postgres.jdbc} ${postgres.address} ${kafka.brokers} ${stubs.pay.url}\n${postgres.dsn}\n';
  const processes = [{ ...processOf('one', 'cat config/app.txt'), cwd: '${files}' }];
  expect(await outputOf({ files: [{ path: 'config/app.txt', text }], processes })).toEqual([
    'jdbc:postgresql://127.0.0.1:1/inbox_sim 127.0.0.1:1 127.0.0.1:2 http://127.0.0.1:3',
    'host=127.0.0.1 port=1 user=inbox_sim password=inbox_sim dbname=inbox_sim sslmode=disable',
  ]);
});

test('a value remains a single argument with any quoting style', async () => {
  const folder = join(scratch, `мой проект 'a' "b" $(echo c) \`echo d\` * ; \\ #`);
  mkdirSync(folder);
  const words = [
    '${folder}',
    '"${folder}"',
    "'${folder}'",
    '"$(printf %s ${folder})"',
    '"`printf %s ${folder}`"',
    '\\${folder}',
    '"$PWD"',
  ];
  const run = `# It's a comment.\n: "'" \\" $(: ")")\nprintf '%s\\n' ${words.join(' ')}`;
  expect(await outputOf({ folder, processes: [processOf('one', run)] })).toEqual(words.map(() => folder));
});

describe('the log', () => {
  test('contains stdout and stderr in order, with the process name and without color codes', async () => {
    const run = String.raw`echo a; echo b >&2; echo c >/dev/stdout; printf '\033[31md\033[0m\r\n\ne'`;
    const processes = [processOf('api', run), processOf('relay', 'true')];
    expect(await outputOf({ processes })).toEqual(['api: a', 'api: b', 'api: c', 'api: d', 'api: e']);
  });

  test('keeps only the last lines, and truncates long lines', async () => {
    const { copy, exits } = await running(`seq 100000; head -c 3000000 /dev/zero | tr '\\0' x`);
    await eventually(() => expect(exits).toHaveLength(1));
    expect([copy.log(1e6).length, copy.log(2), copy.log(0)]).toEqual([500, ['100000', `${'x'.repeat(1000)}…`], []]);
  });

  test('reports a missing folder', async () => {
    const processes = [{ ...processOf('one', 'echo started'), cwd: 'missing' }];
    expect(await outputOf({ folder: scratch, processes })).toEqual([expect.stringContaining(join(scratch, 'missing'))]);
  });
});

describe('a setup command', () => {
  const prepared = () => launcher.prepare(serviceWith({ folder: scratch }), addresses, { onExit: () => {} });
  const step = (run: string) => ({ run, cwd: '.', env: {} });

  test('runs to completion, or fails with its log', async () => {
    const copy = await prepared();
    await copy.runSetup(step('echo $PGPORT > made'), new AbortController().signal);
    expect(readFileSync(join(scratch, 'made'), 'utf8')).toBe('1\n');
    const error = await copy
      .runSetup(step('echo no >&2; exit 2'), new AbortController().signal)
      .catch((thrown) => thrown);
    expect(error).toBeInstanceOf(CannotVerify);
    expect([error.setupError, error.log]).toEqual([
      { kind: 'setup-failed', step: 'echo no >&2; exit 2', detail: 'exit 2' },
      ['no'],
    ]);
  });

  test('is killed when the run is aborted', async () => {
    const copy = await prepared();
    const abort = new AbortController();
    const ended = copy.runSetup(step(worker), abort.signal).catch((reason) => reason);
    const pids = await linesOf(copy, 1);
    abort.abort(130);
    expect([await ended, pids.map(stateOf)]).toEqual([130, ['gone']]);
  });
});

describe('ports', () => {
  test('are free again as soon as a kill has resolved', async () => {
    const listen = `node -e "require('net').createServer().listen(\${port}, '127.0.0.1', () => console.log('up'))"; true`;
    const { copy } = await running(listen);
    await linesOf(copy, 1);
    const fixed = serviceWith({ processes: [{ ...processOf('one', 'true'), port: copy.portOf('one') }] });
    const prepare = () => launcher.prepare(fixed, addresses, { onExit: () => {} });
    await expect(prepare()).rejects.toMatchObject({ setupError: { kind: 'port-taken', port: copy.portOf('one') } });
    await copy.kill();
    expect((await prepare()).portOf('one')).toBe(copy.portOf('one'));
  });

  test('are allocated to one process at a time, across runs, and never while in use', async () => {
    const first = ports.last + 1;
    const range = { first, last: first + 2 };
    const server = createServer().listen(first, '127.0.0.1');
    await once(server, 'listening');
    const one = new PortPool(range);
    const other = new PortPool(range);
    const reserved = [await one.reserve(), await other.reserve()];
    expect(reserved.map(({ port }) => port).sort()).toEqual([first + 1, first + 2]);
    await expect(one.reserve()).rejects.toBeInstanceOf(CannotVerify);
    for (const port of reserved) port.release();
    await once(server.close(), 'close');
  });

  test.each([
    [32_768, 60_999, 12_000, 19_999],
    [15_000, 65_000, 12_000, 14_999],
    [1024, 60_999, 61_000, 65_535],
    [10_000, 65_535, 1024, 9999],
  ])('are outside the ephemeral port range %i to %i', (first, last, from, to) => {
    expect(nonEphemeralRange({ first, last })).toEqual({ first: from, last: to });
  });
});
