import childProcess from 'node:child_process';
import crypto from 'node:crypto';
import dgram from 'node:dgram';
import dns from 'node:dns';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import http2 from 'node:http2';
import net from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import tls from 'node:tls';
import { promisify } from 'node:util';
import threads from 'node:worker_threads';
import { expect, test } from 'vitest';
import { type Handler, runScenario } from '../../../src/index.ts';
import { guards } from '../../../src/javascript/sandbox/guards.ts';
import { inFolder } from '../../support/cli.ts';
import { charges } from '../../support/modules/scenarios.ts';

/** Saves the real functions, as a package does at import. The guards of an earlier test may still be in place. */
function save<Exports extends object>(exports: Exports): Exports {
  const originals = new Map(guards.map(({ replacement: [original, standIn] }) => [standIn, original]));
  const entries = Object.entries(exports).map(([name, value]) => [name, originals.get(value) ?? value]);
  return Object.fromEntries(entries);
}

const saved = save({ ...dns, ...fs, ...childProcess, ...threads, promises: save(fs.promises), fetch, setTimeout });
const host = '127.0.0.1';
const ignore = () => {};

/** Each has the name under which it is refused. */
type Attempts = readonly (readonly [string, () => unknown])[];

/** Runs each attempt in a handler that swallows errors, and then gives any effect time to arrive. */
async function expectRefused(attempts: Attempts): Promise<void> {
  const reasons: unknown[] = [];
  for (const [, act] of attempts) {
    const billing: Handler = () => () => new Promise((resolve) => resolve(act())).catch(ignore);
    const message = await runScenario({ yaml: charges }, { programs: { billing } }).then(() => 'allowed', String);
    reasons.push(/(?<=I\/O \(|numbers \()[^)]+|worker thread/.exec(message)?.[0] ?? message);
  }
  await sleep(500);
  expect(reasons).toEqual(attempts.map(([name]) => expect.stringContaining(name)));
}

function readFolder(folder: string): Record<string, string> {
  return Object.fromEntries(fs.readdirSync(folder).map((name) => [name, fs.readFileSync(join(folder, name), 'utf8')]));
}

test('no file changes', () =>
  inFolder(async (folder) => {
    const kept = join(folder, 'kept');
    const added = join(folder, 'added');
    fs.writeFileSync(kept, 'data');
    const { mode, mtimeMs } = fs.statSync(kept);
    const handle = await fs.promises.open(kept, 'r+');
    const stream = fs.createWriteStream(kept, { flags: 'a' });
    await expectRefused([
      ['fs.promises.unlink', () => fs.promises.unlink(kept)],
      ['fs.promises.rm', () => fs.promises.rm(folder, { recursive: true })],
      ['fs.rename', () => fs.rename(kept, added, ignore)],
      ['fs.writeFile', () => fs.writeFile(added, 'x', ignore)],
      ['fs.openSync', () => fs.openSync(kept, 'w')],
      ['fs.', () => fs.readFileSync(kept, { flag: 'w+', encoding: 'utf8' })],
      ['fs.chmodSync', () => fs.chmodSync(kept, 0o400)],
      ['fs.utimesSync', () => fs.utimesSync(kept, 0, 0)],
      ['fs.ftruncateSync', () => fs.ftruncateSync(handle.fd)],
      ['fs.open', () => fs.createWriteStream(added).on('error', ignore)],
      ['fs.WriteStream', () => stream.write('x')],
      ['fs.write', () => handle.write('x')],
      ['fs.unlink', () => saved.promises.unlink(kept)],
      ['fs.unlink', () => saved.unlinkSync(kept)],
      ['FSREQCALLBACK', () => saved.unlink(kept, ignore)],
      ['fs.', () => saved.writeFileSync(added, 'x')],
      // These callbacks are real, and run after the program was stopped.
      ['Timeout', () => saved.setTimeout(() => fs.unlinkSync(kept), 200)],
      ['PBKDF2', () => promisify(crypto.pbkdf2)('a', 'b', 1, 4, 'sha256').then(() => fs.promises.unlink(kept))],
    ]).finally(() => Promise.all([handle.close(), once(stream.end(), 'close')]));
    expect(readFolder(folder)).toEqual({ kept: 'data' });
    expect(fs.statSync(kept)).toMatchObject({ mode, mtimeMs });
  }));

test('no child process or worker runs', () =>
  inFolder(async (folder) => {
    const script = join(folder, 'script.cjs');
    const code = `require('node:fs').appendFileSync(${JSON.stringify(join(folder, 'runs'))}, 'x')`;
    fs.writeFileSync(script, code);
    const listener = `require('node:worker_threads').parentPort.on('message', () => ${code})`;
    const worker = new threads.Worker(listener, { eval: true });
    await expectRefused([
      ['child_process.spawn', () => childProcess.spawn(process.execPath, [script])],
      ['child_process.fork', () => childProcess.fork(script)],
      ['child_process.spawn', () => promisify(saved.execFile)(process.execPath, [script])],
      ['child_process.spawnSync', () => saved.execFileSync(process.execPath, [script])],
      ['process.kill', () => process.kill(process.pid, 0)],
      ['worker thread', () => new threads.Worker(script)],
      ['worker thread', () => new saved.Worker(script)],
      ['worker thread', () => worker.postMessage('work')],
    ]).finally(() => worker.terminate());
    // The only run, which shows that the script works.
    childProcess.execFileSync(process.execPath, [script]);
    expect(readFolder(folder)).toEqual({ 'script.cjs': code, runs: 'x' });
  }));

test('nothing reaches a server on loopback', async () => {
  const arrivals: string[] = [];
  const tcp = net.createServer((client) => {
    arrivals.push('connection');
    client.on('data', (data) => arrivals.push(`data ${data}`)).on('error', ignore);
  });
  const udp = dgram.createSocket('udp4', (data) => arrivals.push(`datagram ${data}`));
  const h2 = http2.createServer(() => arrivals.push('request'));
  await Promise.all([tcp.listen(0, host), h2.listen(0, host), udp.bind(0, host)].map((one) => once(one, 'listening')));
  const { port } = tcp.address() as net.AddressInfo;
  const udpPort = udp.address().port;
  const socket = net.connect(port, host);
  const session = http2.connect(`http://${host}:${(h2.address() as net.AddressInfo).port}`);
  await Promise.all([once(socket, 'connect'), once(session, 'connect')]);
  const resolver = new dns.promises.Resolver();
  resolver.setServers([`${host}:${udpPort}`]);
  const unopened = net.createServer();
  try {
    await expectRefused([
      ['net.connect', () => net.connect(port, host)],
      ['net.connect', () => new net.Socket().connect(port, host)],
      ['net.connect', () => tls.connect(port, host)],
      ['http.request', () => http.get({ host, port }).on('error', ignore)],
      ['fetch', () => fetch(`http://${host}:${port}`)],
      ['net.connect', () => saved.fetch(`http://${host}:${port}`)],
      ['net.write', () => socket.write('x')],
      ['net.end', () => socket.end('x')],
      ['http2.request', () => session.request()],
      ['server.listen', () => unopened.listen(0, host)],
      ['dgram.send', () => dgram.createSocket('udp4').send('x', udpPort, host)],
      ['dgram.send', () => udp.send('x', udpPort, host)],
      ['dns.queryA', () => resolver.resolve4('inbox-sim.invalid')],
      ['dns.getaddrinfo', () => saved.lookup('localhost', ignore)],
    ]);
    socket.write('from the test');
    await expect.poll(() => arrivals, { timeout: 10_000 }).toEqual(['connection', 'data from the test']);
    expect(unopened.listening).toBe(false);
  } finally {
    for (const client of [socket, session]) client.destroy();
    for (const server of [tcp, udp, h2]) server.close();
  }
});

test('synchronous reads are allowed', async () => {
  const file = new URL(import.meta.url);
  const read = () => [fs.readFileSync(file), fs.readFileSync(file, 'utf8'), fs.existsSync(file), fs.realpathSync(file)];
  let result: unknown;
  const billing: Handler = () => {
    result = read();
    return ({ commitOffset }) => commitOffset();
  };
  await runScenario({ yaml: charges }, { programs: { billing } });
  expect(result).toEqual(read());
});
