import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { decodeBatches } from '../../../../src/servers/wire/kafka/codec/batches.ts';
import { cli, inFolder, program, shell } from '../../../support/cli.ts';
import { rawClient } from '../../../support/kafka/scripted-cluster.ts';
import { clientOf, linesOf, served } from '../../../support/kafka/served.ts';

const small = fileURLToPath(new URL('small.yaml', import.meta.url));
const opening = [
  'KAFKA_BROKERS=127.0.0.1:PORT',
  'KAFKA_USERNAME=inbox_sim',
  'KAFKA_PASSWORD=inbox_sim',
  'A simulated Kafka broker is listening at this address. SASL and TLS are optional. For a certificate file to trust, add --tls. Ctrl-C stops it.',
];

async function listenOn(port: number): Promise<number> {
  const server = createServer().listen(port, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return (server.address() as AddressInfo).port;
}

test('reads faults from flags and stdin, keeps running after EOF, and frees the port on Ctrl-C', {
  tags: 'posix',
}, async () => {
  const { address, child, command, shown, stop } = await served([
    ...['--topic', 'orders:3', '--fault', 'commit-offset past 1: lost-reply'],
    ...['--fault', 'produce to orders: error NOT_ENOUGH_REPLICAS'],
  ]);
  const app = clientOf(address);
  expect([await app.produce('orders', 'a'), await app.produce('orders', 'a')]).toEqual(['NOT_ENOUGH_REPLICAS', null]);
  const commits = [await app.commit('g', 'orders', 1), await app.commit('g', 'orders', 1)];
  expect([...commits, await app.commit('g', 'orders', 2)]).toEqual([null, null, 'lost']);
  await shown(/has stored offset 2\n/);
  await command('produce: delay 2 times');
  const held = app.produce('orders', 'b');
  await shown(/has not seen the request yet\n/);
  await command('release');
  expect(await held).toBe(null);
  await app.join('billing');
  await shown(/joins group billing\n/);
  await command('expire nobody');
  child.stdin.write('expire app\n');
  await shown(/is out of group/);
  await command('hello');
  child.stdin.end('\n# a comment\njoin: lost-request');
  await shown(/armed: join/);
  expect(await app.commit('g', 'orders', 0)).toBe(null);
  const { code, out, err } = await stop();
  expect({ code, err, lines: linesOf(out) }).toEqual({
    code: 130,
    err: '',
    lines: [
      ...opening,
      '+ topic orders is created, with 3 partitions',
      '» armed: commit-offset past 1: lost-reply',
      '» armed: produce to orders: error NOT_ENOUGH_REPLICAS',
      '✗ produce by app (orders [0]): the reply is an error',
      '▶ the client gets NOT_ENOUGH_REPLICAS; the broker rejected the request',
      '+ record 0 of orders partition 0 from app: no key, value a',
      '✓ group g: offset 1 of orders partition 0 is committed by app',
      '✓ group g: offset 2 of orders partition 0 is committed by app',
      '✗ commit-offset by app (offset 2 of orders partition 0): the reply is lost in the network',
      '▶ the client knows nothing; the broker has stored offset 2',
      '» armed: produce: delay 2 times',
      '… produce by app (orders [0]): the request is delayed in the network until you release it',
      '▶ the client has no reply yet; the broker has not seen the request yet',
      '» released: 1 message',
      '+ record 1 of orders partition 0 from app: no key, value b',
      '… produce by app (orders [0]): the request is released',
      '▶ the client finally gets the reply; the broker stored the record',
      '· app joins group billing',
      '✗ not expired: there is no member nobody; the members are app',
      '» expiring: app in group billing, as if its session had timed out',
      '- app is out of group billing: no heartbeat within session.timeout.ms',
      '✗ not understood: "hello". Write a rule such as "commit-offset past 1: lost-reply", or release, disarm, expire CLIENT, time-out CLIENT, or stall, catch-up, stop or start with a broker\'s number.',
      '» armed: join: lost-request',
      '✓ group g: offset 0 of orders partition 0 is committed by app, back from 2',
      'This fault fired fewer times than you asked for. Still armed: produce: delay',
      'This fault never fired: join: lost-request',
    ],
  });
  expect(await listenOn(address.port)).toBe(address.port);
});

test('a scenario branch seeds the broker, using the current time', { tags: 'posix' }, async () => {
  const before = Date.now();
  const { address, stop } = await served([small, '--branch', 'two']);
  const topics = [{ topic: 't', partitions: [{ partition: 0, fetchOffset: 1, partitionMaxBytes: 1000 }] }];
  const reply = await (await rawClient(address)).ask('Fetch', { topics }, 12);
  const [batch] = await decodeBatches(reply!.responses[0]!.partitions[0]!.records!, 1000);
  expect(batch!.records[0]!.timestamp).toSatisfy((stamp) => stamp >= before && stamp <= Date.now());
  const { code, out, err } = await stop('SIGTERM');
  expect({ code, err, lines: linesOf(out) }).toEqual({
    code: 143,
    err: '',
    lines: [
      ...opening,
      'From small, branch two: 1 topic, 2 records, 1 committed offset. Broker settings: group.initial.rebalance.delay.ms=0.',
      '+ topic t is created, with 1 partition',
      '+ record 0 of t partition 0: key k, value first',
      '+ record 1 of t partition 0: no key, value second',
      '✓ group g: offset 1 of t partition 0 is committed',
    ],
  });
});

test('exits quietly when the output is closed', async () => {
  const { address, child, end } = await served(['--topic', 't']);
  child.stdout.destroy();
  await once(child.stdout, 'close');
  // The record makes the command print. If it was still printing its greeting, it has already exited.
  await clientOf(address)
    .produce('t', 'a')
    .catch(({ code }) => expect(code).toMatch(/^ECONN/));
  expect(await end).toMatchObject({ code: 0, err: '' });
});

test('an output that cannot be written is an error', { tags: 'linux' }, async () => {
  expect(await shell('inbox-sim serve > /dev/full')).toMatchObject({
    code: 2,
    err: 'inbox-sim: cannot write to standard output: no space is left on the device\n',
  });
});

test('blocked output delays neither clients nor shutdown', { tags: 'posix' }, async () => {
  const { address, child } = await served(['--topic', 't']);
  child.stdout.pause();
  // Each of these logs a 1 KB line, so together they exceed the pipe buffer.
  await new Promise((resolve) => child.stdin.write(`${'x'.repeat(900)}\n`.repeat(900), resolve));
  expect(await clientOf(address).produce('t', 'a')).toBe(null);
  child.kill('SIGINT');
  expect(await once(child, 'exit')).toEqual([130, null]);
});

test('reports a port that is already in use', async () => {
  const port = await listenOn(0);
  expect(await cli(['serve', '--kafka-port', String(port)])).toMatchObject({
    code: 2,
    out: '',
    err: `inbox-sim: cannot use port ${port}: it is in use; choose another with --kafka-port, or omit the option to use a free port\n`,
  });
});

test.each([
  [
    ['--fault', 'produce \u001b[2J: delay'],
    /^inbox-sim: --fault "produce \\u\{1b\}\[2J: delay" is not understood\.\n.*The form is/,
  ],
  [['--topic', 'orders:0'], /Expected NAME or NAME:PARTITIONS/],
  [['--topic', '..:1'], /Expected NAME or NAME:PARTITIONS/],
  [['--topic', 'a', '--topic', 'a:2'], /This topic is given twice/],
  [[small, '--topic', 't'], /the scenario already has the topic t; remove --topic t/],
  [[small, '--branch', '3'], /there is no branch "3"; this scenario has one, two/],
  [['--branch', '1'], /--branch needs a scenario/],
  [['duplicate-90'], /did you mean duplicate-900/],
  [['--kafka', 'localhost'], /Expected HOST:PORT/],
  [['--postgres-port', '1'], /need PostgreSQL; add --postgres local/],
  [['--fault', 'commit: delay'], /need PostgreSQL; add --postgres local/],
  [['--postgres', 'mysql://a'], /postgres:\/\//],
  [['--kafka-port', '65536'], /from 0 to 65535/],
])('serve %j is a usage error', async (args, message) => {
  expect(await cli(['serve', ...args])).toMatchObject({ code: 2, out: '', err: expect.stringMatching(message) });
});

/** Starts a process through `run`, which gets an argument for Node, and returns the scripts of its main thread. */
function loadedBy(run: (nodeArg: string) => Promise<unknown>): Promise<string[]> {
  return inFolder(async (folder) => {
    const log = join(folder, 'loaded');
    writeFileSync(
      join(folder, 'list.cjs'),
      `if (require('node:worker_threads').isMainThread) process.on('exit', () => {
        const [session, urls] = [new (require('node:inspector').Session)(), []];
        session.connect();
        session.on('Debugger.scriptParsed', ({ params }) => urls.push(params.url));
        session.post('Debugger.enable');
        session.disconnect();
        require('node:fs').writeFileSync(${JSON.stringify(log)}, urls.join('\\n'));
      });`,
    );
    await run(`--require=${join(folder, 'list.cjs')}`);
    return readFileSync(log, 'utf8').split('\n').flatMap(sourcesIn);
  });
}

/** Replaces a chunk of the bundle with the source files in it. */
function sourcesIn(url: string): string[] {
  if (!url.startsWith('file:') || !url.includes('/dist/node/')) return [url];
  return JSON.parse(readFileSync(new URL(`${url}.map`), 'utf8')).sources;
}

const matching = (urls: readonly string[], pattern: RegExp) => urls.filter((url) => pattern.test(url));

test('serve does not load PostgreSQL for a lesson, and skips the engine too if there is no lesson', {
  tags: ['slow', 'posix'],
}, async () => {
  const load = (args: readonly string[]) => loadedBy(async (nodeArg) => (await served(args, [nodeArg])).stop());
  const [lesson, empty] = await Promise.all([load(['duplicate-900']), load([])]);
  expect(matching(lesson, /src\/\w+\/(?:wire\/kafka\/port|engine\/recorder)\.ts/)).toHaveLength(2);
  expect(
    matching(lesson, /pglite|postgres-proxy|node_modules\/pg|postgres\/(?:server\/server|sessions)|servers\/engine/),
  ).toEqual([]);
  expect(
    matching(
      empty,
      /src\/\w+\/(?:engine|scenario|postgres\/sql|invariants|wire\/kafka\/forward)\/|yaml|string-width\//,
    ),
  ).toEqual([]);
});

test('run loads no Kafka server code, and only the option definitions from serve', async () => {
  const loaded = await loadedBy((nodeArg) => program(['run', 'duplicate-900'], { env: { NODE_OPTIONS: nodeArg } }));
  expect(matching(loaded, /src\/simulator\/report\/run-report\/run-report\.ts/)).toHaveLength(1);
  expect(
    matching(loaded, /src\/(?:servers\/wire\/kafka\/|(?:cli\/)?serve\/(?!messages\/)|library\/servers\/)/),
  ).toEqual([expect.stringMatching(/serve-flags\.ts$/)]);
});

test('list loads no PGlite, no Kafka, no YAML parser and no Unicode tables', async () => {
  const loaded = await loadedBy((nodeArg) => program(['list'], { env: { NODE_OPTIONS: nodeArg } }));
  expect(matching(loaded, /course\/commands\/list\.ts/)).toHaveLength(1);
  expect(matching(loaded, /pglite|servers\/kafka|node_modules\/(?:yaml|string-width)\//)).toEqual([]);
});
