import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdirSync, readdirSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { Namespace } from '../../../../src/common/launch/isolation/namespace.ts';
import { findPrograms } from '../../../../src/common/launch/isolation/programs.ts';
import { sendRequest } from '../../../../src/verify/harness/http-input.ts';
import { bridge } from '../../../../src/verify/launch/bridge.ts';
import { planRoutes } from '../../../../src/verify/launch/routes.ts';
import { openServiceLauncher } from '../../../../src/verify/launch/service-launcher.ts';
import { instancesSharePort, schedulesSharePort } from '../../../../src/verify/service-file/fixed-ports.ts';
import type { Service } from '../../../../src/verify/service-file/service.ts';
import { bin } from '../../../support/built.ts';
import { cli, ended, inFolder, pathWithInboxSim, program } from '../../../support/cli.ts';
import { sharedServer } from '../../../support/embedded-server.ts';
import { skipWithoutNamespaces } from '../../../support/namespaces.ts';
import { childrenOf, stateOf } from '../../../support/processes.ts';
import { addresses, eventually, ports, processOf, serviceWith } from '../../../support/verify/launch.ts';
import { writeFiles } from '../../../support/write-files.ts';
import { timeout } from '../own-server.ts';

const closers: (() => unknown)[] = [];
afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close();
});

async function listening(onConnection?: (socket: Socket) => void, path?: string): Promise<Server> {
  const server = createServer({ allowHalfOpen: true }, onConnection);
  await once(path ? server.listen(path) : server.listen(0, '127.0.0.1'), 'listening');
  closers.push(() => void server.close());
  return server;
}

const addressOf = (server: Server) => ({ host: '127.0.0.1', port: (server.address() as AddressInfo).port });

test.each<[string, (socket: Socket) => void]>([
  ['closes', (socket) => socket.destroy()],
  ['resets', (socket) => socket.resetAndDestroy()],
  ['answers and closes', (socket) => socket.end('bye')],
  ['answers after the client has finished', (socket) => socket.on('end', () => socket.end('late')).write('finish')],
])('a server that %s looks the same through the bridge', async (_, act) => {
  const server = await listening((socket) => socket.once('data', () => act(socket)));
  const front = await listening();
  closers.push(bridge(front, addressOf(server)));
  const seenAt = async (at: Server) => {
    const seen: string[] = [];
    const client = connect(addressOf(at));
    client.on('data', (data) => (seen.push(`${data}`) && `${data}` === 'finish' ? client.end() : null));
    client.on('end', () => seen.push('end')).on('error', ({ code }: NodeJS.ErrnoException) => seen.push(`${code}`));
    await new Promise((resolve) => client.on('close', resolve).write('hello'));
    return seen;
  };
  expect(await seenAt(front)).toEqual(await seenAt(server));
});

test('a fixed port exists only inside the namespace, so it does not prevent parallel runs', () => {
  const fixed = { kafka: { port: 21_092 }, processes: [{ ...processOf('one', 'true'), port: 21_080 }] };
  const open = serviceWith(fixed);
  const isolated = serviceWith({ ...fixed, isolate: true });
  expect(schedulesSharePort(open), 'schedules without isolation').toBe(true);
  expect(instancesSharePort(open), 'instances without isolation').toBe(true);
  expect(schedulesSharePort(isolated), 'isolated schedules').toBe(false);
  expect(instancesSharePort(isolated), 'isolated instances').toBe(false);
  const { routes, inside } = planRoutes(isolated, addresses);
  expect([inside.kafka.port, Object.fromEntries([...routes].map(([port, to]) => [port, to.port]))]).toEqual([
    21_092,
    { 1: 1, 2: 2, 3: 3, 21092: 2 },
  ]);
});

test('reports a missing program by name', () => {
  expect(() => findPrograms([])).toThrow(
    expect.objectContaining({ problem: { reason: 'no-program', program: 'unshare' } }),
  );
});

test('where the system forbids namespaces, the run stops before any command and says why', { tags: 'posix' }, () =>
  inFolder(async (cwd) => {
    const refusing = '#!/bin/sh\necho "unshare failed: Operation not permitted" >&2; exit 1\n';
    writeFiles(cwd, { 'e.jsonl': '{}\n' });
    for (const name of ['unshare', 'nsenter', 'mount']) writeFileSync(join(cwd, name), refusing, { mode: 0o755 });
    const args = ['verify', 'touch ran', '--send', 'a=e.jsonl', '--isolate', '--yes'];
    const { code, out, err } = await cli(args, { cwd, env: { PATH: cwd } });
    expect([code, out, readdirSync(cwd).includes('ran')]).toEqual([2, '', false]);
    expect(err).toMatch(process.platform === 'linux' ? /Operation not permitted.*user namespaces/s : /needs Linux/);
  }),
);

/** Prints whether each argument, a port or the path of a socket, accepts a connection. */
const probe = `import { connect } from 'node:net';
const reach = (to) => new Promise((done) => (to.startsWith('/') ? connect(to) : connect(+to, '127.0.0.1'))
  .on('connect', () => done('open')).on('error', () => done('closed')));
console.log(process.getuid(), ...(await Promise.all(process.argv.slice(2).map(reach))));
process.exit();`;

/** Prints the holder's process id, and dies when a listener arrives, before Node acknowledges it to the holder. */
const dyingParent = `import { subscribe } from 'node:diagnostics_channel';
import { Namespace } from ${JSON.stringify(new URL('../../../../src/common/launch/isolation/namespace.ts', import.meta.url))};
subscribe('child_process', ({ process: holder }) => holder.on('internalMessage', () => {
  console.log(holder.pid);
  process.kill(process.pid, 'SIGKILL');
}));
await (await Namespace.open(process.cwd(), { folders: [], keptPaths: [] })).listen(21001);`;

const noFiles = { folders: [], keptPaths: [] };

const node = `"${process.execPath}"`;

/** The processes that are in the network namespace of this name. */
function processesIn(namespace: string): string[] {
  return readdirSync('/proc').filter((pid) => {
    try {
      return /^\d+$/.test(pid) && readlinkSync(`/proc/${pid}/ns/net`) === namespace;
    } catch {
      return false;
    }
  });
}

async function prepared(parts: Partial<Service>, servers = addresses) {
  const launcher = await openServiceLauncher({ ports });
  closers.push(() => launcher.close());
  return launcher.prepare(serviceWith({ isolate: true, ...parts }), servers, { onExit() {} });
}

/** Returns a function that runs Node in a new namespace, and resolves to its output. */
async function openNamespace(folder: string) {
  const namespace = await Namespace.open(folder, noFiles);
  closers.push(() => namespace.close());
  const [command, ...prefix] = namespace.commandPrefix;
  return async (...args: string[]) => {
    const child = spawn(command, [...prefix, process.execPath, ...args]);
    closers.push(() => child.kill('SIGKILL'));
    return (await ended(child)).out.trim();
  };
}

describe('in a namespace', { tags: ['slow', 'linux'] }, () => {
  beforeEach(skipWithoutNamespaces);

  test('commands can reach the test servers, but no other port or Unix socket', () =>
    inFolder(async (folder) => {
      writeFiles(folder, { 'probe.mjs': probe });
      const hangUp = (socket: Socket) => socket.on('error', () => {}).end();
      const ours = addressOf(await listening(hangUp));
      const other = addressOf(await listening(hangUp));
      const sockets = ['.s.PGSQL.21432', 'with blank.sock'].map((name) => join(folder, name));
      for (const path of sockets) await listening(hangUp, path);
      const run = `${node} probe.mjs $PGPORT ${other.port} "${sockets.join('" "')}"`;
      const seen = async (isolate: boolean) => {
        const one = processOf('one', run);
        const copy = await prepared({ folder, isolate, processes: [one] }, { ...addresses, postgres: ours });
        await copy.runSetup(one, new AbortController().signal);
        copy.start('one');
        await eventually(() => expect(copy.log(9)).toHaveLength(2));
        return [...new Set(copy.log(9))];
      };
      expect([await seen(false), await seen(true)]).toEqual([
        [`${process.getuid?.()} open open open open`],
        [`${process.getuid?.()} open closed closed closed`],
      ]);
    }));

  test.each([
    { place: 'its own folder', isShared: false },
    { place: 'a shared folder', isShared: true },
  ])('a PostgreSQL socket in $place is hidden after a restart', ({ isShared }) =>
    inFolder(async (folder) => {
      writeFiles(folder, { 'probe.mjs': probe });
      for (const name of ['sockets', 'before', 'during']) mkdirSync(join(folder, name));
      const path = join(folder, isShared ? '' : 'sockets', '.s.PGSQL.21432');
      const startServer = () => listening((socket) => socket.on('error', () => {}).end(), path);
      const server = await startServer();
      const before = await openNamespace(join(folder, 'before'));
      await once(server.close(), 'close');
      const during = await openNamespace(join(folder, 'during'));
      await startServer();
      for (const runNode of [before, during]) {
        const check = async () => expect(await runNode(join(folder, 'probe.mjs'), path)).toMatch(/ closed$/);
        await (isShared ? vi.waitFor(check, 30_000) : check());
      }
    }),
  );

  test("the service's own PostgreSQL socket stays visible in a shared folder", () =>
    inFolder(async (folder) => {
      const [first, own, later] = [1, 2, 3].map((port) => join(folder, `.s.PGSQL.${port}`)) as [string, string, string];
      // Once the later socket is hidden, the holder has also seen the service's socket.
      const script = `const [own, later] = process.argv.slice(1);
        net.createServer().listen(own);
        setInterval(() => {
          if (!fs.existsSync(later) || fs.statSync(later).isSocket()) return;
          console.log(fs.statSync(own).isSocket());
          process.exit();
        }, 10);`;
      writeFiles(folder, { 'other.txt': '' });
      await listening(undefined, first);
      const isVisible = (await openNamespace(folder))('-e', script, own, later);
      await eventually(() => expect(readdirSync(folder)).toContain('.s.PGSQL.2'));
      await listening(undefined, later);
      expect(await isVisible).toBe('true');
    }));

  test('the loopback interface comes up without the ip command', () =>
    inFolder(async (folder) => {
      const namespace = await Namespace.open(folder, noFiles, { ...findPrograms(), ip: null });
      closers.push(() => namespace.close());
      closers.push(bridge(await namespace.listen(21_001), addressOf(await listening((socket) => socket.pipe(socket)))));
      const socket = (await namespace.connect(21_001)) as Socket;
      socket.write('hello');
      closers.push(() => socket.destroy());
      expect(`${await once(socket, 'data')}`).toBe('hello');
    }));

  test('a connection keeps the bytes that arrive while the holder hands it over', () =>
    inFolder(async (folder) => {
      const greeter = `net.createServer((socket) => socket.end('hello', () => fs.writeFileSync(process.argv[1], '')))
        .listen(21001, '127.0.0.1', () => console.log('listening'))`;
      const namespace = await Namespace.open(folder, noFiles);
      closers.push(() => namespace.close());
      const [command, ...prefix] = namespace.commandPrefix;
      const server = spawn(command, [...prefix, process.execPath, '-e', greeter, join(folder, 'sent')]);
      closers.push(() => server.kill('SIGKILL'));
      await once(server.stdout, 'data');
      const connected = namespace.connect(21_001);
      // While this process is blocked, it cannot take the socket.
      execFileSync('sh', ['-c', 'until [ -e sent ]; do sleep 0.1; done; sleep 0.2'], { cwd: folder, timeout });
      expect(await text((await connected) as Socket)).toBe('hello');
    }));

  test('localhost resolves for a client that requests only configured address families', async () => {
    const lookUp = `dns.lookup('localhost', { family: 4, hints: dns.ADDRCONFIG }, (error, to) => console.log(to))`;
    const copy = await prepared({ processes: [processOf('one', `${node} -e "${lookUp}"`)] });
    copy.start('one');
    await eventually(() => expect(copy.log(1)).toHaveLength(1));
    expect(copy.log(1)).toEqual([findPrograms().ip === null ? expect.any(String) : '127.0.0.1']);
  });

  test('two instances use the same fixed port, and can be frozen and killed', async () => {
    const serve = `require('http').createServer((_, to) => to.end(process.pid + ' ' + require('fs').readlinkSync('/proc/self/ns/net'))).listen(process.env.PORT, 'localhost')`;
    const processes = [{ ...processOf('one', `${node} -e "${serve}"`), port: 21_080 }];
    const get = {
      kind: 'http',
      to: 'one',
      method: 'GET',
      path: '/',
      headers: {},
      body: null,
      idempotent: false,
    } as const;
    const started = async () => {
      const copy = await prepared({ processes });
      const ask = () => sendRequest(get, copy, new AbortController().signal).then(({ reply }) => reply);
      expect((await ask()).status).toBe(null);
      copy.start('one');
      await expect.poll(async () => (await ask()).status, { timeout: 30_000 }).toBe(200);
      const [pid = '', namespace = ''] = (await ask()).body.split(' ');
      return { copy, pid, namespace };
    };
    const first = await started();
    const second = await started();
    first.copy.freeze();
    await eventually(() => expect([stateOf(first.pid), stateOf(second.pid)]).toEqual(['frozen', 'running']));
    await second.copy.kill();
    expect([stateOf(second.pid), await second.copy.connect('one')]).toEqual(['gone', null]);
    await Promise.all([first.copy.close(), second.copy.close()]);
    expect([first, second].flatMap(({ namespace }) => processesIn(namespace))).toEqual([]);
  });

  test.each(['SIGINT', 'SIGKILL'] as const)('sending %s to inbox-sim leaves no processes or files behind', (signal) =>
    inFolder(async (cwd) => {
      // The two baseline runs start in parallel, so neither may truncate the file.
      const run = 'readlink /proc/self/ns/net >> net; setsid sleep 600 & sleep 600';
      writeFiles(cwd, {
        'service.yaml': `isolate: true\nkeep-writes: net\npostgres: none\nprocesses: {one: "${run}"}\ninput: [{http: {get: /}}]\n`,
        net: '',
        'tmp/kept': '',
      });
      const env = { PATH: pathWithInboxSim, TMPDIR: join(cwd, 'tmp') };
      const child = spawn(process.execPath, [bin, 'verify', 'service.yaml'], { cwd, env });
      closers.push(() => child.kill('SIGKILL'));
      const inside = () => readFileSync(join(cwd, 'net'), 'utf8').split('\n').flatMap(processesIn);
      await eventually(() => expect(inside().length).toBeGreaterThanOrEqual(3));
      const pids = [...inside(), ...childrenOf(child.pid!)];
      child.kill(signal);
      await ended(child);
      await eventually(() =>
        expect([...new Set(pids.map(stateOf)), ...readdirSync(env.TMPDIR)]).toEqual(['gone', 'kept']),
      );
    }),
  );

  test('the holder exits if inbox-sim dies while receiving a listener from it', () =>
    inFolder(async (cwd) => {
      writeFiles(cwd, { 'parent.mjs': dyingParent });
      const { signal, out } = await ended(spawn(process.execPath, ['parent.mjs'], { cwd }));
      const holder = out.trim();
      closers.push(() => stateOf(holder) === 'gone' || process.kill(Number(holder), 'SIGKILL'));
      await eventually(() => expect([signal, stateOf(holder)]).toEqual(['SIGKILL', 'gone']));
    }));

  test('a non-root user keeps their uid, and also cannot reach any socket', () =>
    inFolder(async (cwd) => {
      const user = process.getuid?.() === 0 ? { uid: 21_000, gid: 21_000 } : {};
      const socket = join(cwd, 'own.sock');
      await listening((accepted) => accepted.on('error', () => {}).end(), socket);
      writeFiles(cwd, {
        'probe.mjs': probe,
        'service.yaml': `postgres: none\nsetup: [{run: '${node} probe.mjs ${socket}; false'}]\nprocesses: {one: "true"}\ninput: [{http: {get: /}}]\n`,
      });
      for (const path of [cwd, socket]) chmodSync(path, 0o777);
      const seen = async (...flags: string[]) =>
        /│ (.*)/.exec((await program(['verify', 'service.yaml', ...flags], { cwd, ...user })).out)?.[1];
      const uid = user.uid ?? process.getuid?.();
      expect([await seen('--no-isolate', '--yes'), await seen()]).toEqual([`${uid} open`, `${uid} closed`]);
    }));

  test(
    'a service with fixed ports and a .env passes two schedules without a question',
    () =>
      inFolder(async (cwd) => {
        const shop = fileURLToPath(new URL('../../../support/services/shop.mjs', import.meta.url));
        const send = (event: string) => `{send: {topic: orders, value: {id: ${event}, product: tea, amount: 2}}}`;
        writeFiles(cwd, {
          '.env': 'A=1\n',
          'service.yaml': `postgres: {port: 21432}\nkafka: {port: 21092}
processes: {shop: {run: '${node} "${shop}" right', port: 21080}}\ninput: [${send('e1')}, ${send('e2')}]\n`,
        });
        const args = [
          'service.yaml',
          '--isolate',
          '--replay',
          'two-copies-1,1c',
          '--postgres',
          (await sharedServer()).url,
        ];
        const { code, out, err } = await program(['verify', ...args, '--reporter', 'json'], { cwd });
        expect({ code, err, report: JSON.parse(out || '{}') }).toMatchObject({
          code: 0,
          report: { totals: { passed: 2, skipped: 0 } },
        });
      }),
    timeout,
  );
});
