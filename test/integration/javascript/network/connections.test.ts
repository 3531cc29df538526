import { once } from 'node:events';
import net from 'node:net';
import { expect, test } from 'vitest';
import { runScenario } from '../../../../src/index.ts';
import { notes, runService, withService } from './service.ts';

test.each([
  { connectionString: 'postgres://admin:secret@db.invalid:6432/production?sslmode=verify-full' },
  { host: 'db.invalid', ssl: { ca: 'no certificate' }, keepAlive: true, connectionTimeoutMillis: 500 },
  { host: 'db.invalid', database: 'postgres', ssl: true, sslnegotiation: 'direct' },
  { host: '/no/such/folder.invalid', statement_timeout: 5000 },
])('node-postgres reaches the simulated database with %j', async (options) => {
  expect(await runService(`await note(1, new pg.Pool(${JSON.stringify(options)}))`)).toEqual([1]);
});

test('a session has the names from the PG* variables', async () => {
  const code = `Object.assign(process.env, { PGUSER: 'anna', PGPASSWORD: 'x', PGDATABASE: 'live', PGSSLMODE: 'require' });
    await note((await notePool.query('SELECT current_user, current_database()')).rows);`;
  expect(await runService(code)).toEqual([[{ current_user: 'anna', current_database: 'live' }]]);
});

test.each(['plain', 'scram-sha-256', 'scram-sha-512', 'oauthbearer', 'aws'])(
  'kafkajs produces with TLS, GZIP and SASL %s',
  async (mechanism) => {
    const code = `const { Kafka, CompressionTypes } = require('kafkajs');
    const sasl = {
      mechanism: '${mechanism}', username: 'a,r=b', password: 'secret', oauthBearerProvider: async () => ({ value: 't' }),
      authorizationIdentity: 'id', accessKeyId: 'key', secretAccessKey: 'secret',
    };
    const producer = new Kafka({ brokers: ['a.invalid:9093', 'b.invalid:9093'], ssl: true, sasl, logLevel: 0 }).producer();
    for (const key of ['first', 'second']) {
      await producer.connect();
      await producer.send({ topic: 'orders', compression: CompressionTypes.GZIP, messages: [{ key, value: '{}' }] });
      await producer.disconnect();
    }`;
    const { trace } = await withService(code, {}, (entries) => runScenario({ yaml: notes }, { entries }));
    expect(trace.final.log.orders?.[0]?.map(({ key }) => key)).toEqual(['first', 'second']);
  },
);

test('a query that has waited for the pool keeps its line', async () => {
  const code = "notePool.query('SELECT 1');\nnotePool.query('SELECT 2');\nnotePool.query('DROP TABLE notes');";
  expect(await runService(`process.env.PGSSLMODE = 'require'; ${code}`)).toContain('(main.cjs:3) sent DROP TABLE');
});

test('two databases are not merged', async () => {
  const write = (address: string) => `await new pg.Client('postgres://${address}').connect();\n`;
  const first = write('anna@a.invalid/one');
  expect(await runService(first + write('boris@a.invalid:5432/one'))).toEqual([]);
  for (const second of ['a.invalid:5432/two', 'b.invalid:5432/one'])
    expect(await runService(first + write(second))).toContain(
      `(main.cjs:2) connects to two databases, but a process has only one: a.invalid:5432/one ${second}`,
    );
  const yaml = notes.replace('databases:', 'databases:\n  one: { schema: CREATE TABLE other (id int) }');
  expect(await runService(first, {}, yaml)).toContain(`connects to the scenario's database "one"`);
});

test('no connection reaches a real server, and no server takes its port', async () => {
  let connections = 0;
  const server = net.createServer((socket) => socket.destroy()).on('connection', () => connections++);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as net.AddressInfo;
  const address = `127.0.0.1:${port}`;
  const target = `{ host: '127.0.0.1', port: ${port} }`;
  const refused = [
    [address, `require('net').connect(${target})`],
    [address, `require('net').createConnection(${port}, '127.0.0.1').end('PING')`],
    [address, `require('tls').connect(${target}).write(Buffer.alloc(40))`],
    [address, `new (require('net').Socket)({}).connect(${target}).write('GET / HTTP/1.1')`],
    ['net.connect', `new (class extends require('net').Socket {})().connect(${target})`],
    ['http.request', `require('https').get(${target})`],
    ['http2.connect', `require('http2').connect('http://${address}')`],
    ['fetch', `await fetch('http://${address}')`],
    ['dns.lookup', "require('dns').lookup('cache.invalid', () => {})"],
  ];
  const listen = `for (const name of ['net', 'http', 'https', 'http2']) {
    const server = require(name).createServer();
    await new Promise((resolve) => server.listen(${target}, resolve).unref());
    const opened = [server.listening, server.address()];
    const error = await new Promise((resolve) => server.close(resolve));
    await note([...opened, error, server.listening, server.address()]);
  }`;
  try {
    for (const [resource, code] of refused)
      expect(await runService(`try {\n${code} } catch {}`)).toMatch(
        new RegExp(`\\(main.cjs:2\\) does real I/O \\(${resource}\\).*inbox-sim verify`),
      );
    const library = { 'node_modules/agent/index.js': `require('net').connect(${target}).write('hello');` };
    expect(await runService("\nrequire('agent')", library)).toContain(`(main.cjs:2) does real I/O (${address})`);
    expect(await runService(`await note(1, new pg.Pool(${target}))`)).toEqual([1]);
    expect(await runService(`const probe = require('net').connect(${target}, () => note(!probe.end()))`)).toEqual([
      false,
    ]);
    const states = [true, { address: '127.0.0.1', family: 'IPv4', port }, null, false, null];
    expect(await runService(listen)).toEqual([states, states, states, states]);
    expect(connections).toBe(0);
  } finally {
    server.close();
  }
});
