// @module-tag posix

import { once } from 'node:events';
import type pg from 'pg';
import { beforeAll, expect, it } from 'vitest';
import type { CommitRule } from '../../../../../src/servers/wire/postgres-proxy/commit-rule.ts';
import type { Session } from '../../../../../src/servers/wire/postgres-proxy/session.ts';
import { loadCertificates } from '../../../../../src/servers/wire/tls/authority.ts';
import { query, until, useProxy } from '../../../../support/proxied.ts';

const bench = useProxy('CREATE TABLE payments (id int)', 'DELETE FROM payments');
const insert = 'INSERT INTO payments VALUES (1)';
const noSessions = () => until(() => expect(bench.proxy.sessions()).toBe(0));

let ca: string;
beforeAll(async () => {
  ({ ca } = await loadCertificates());
});

it.each(['postgres', 'direct'])('a client logs in with sslnegotiation=%s', async (sslnegotiation) => {
  const client = await bench.client({ ssl: { ca }, sslnegotiation } as pg.ClientConfig);
  await client.query(insert);
  expect([client.connection.stream, bench.story()]).toMatchObject([{ authorized: true }, ['committed']]);
});

it.each<CommitRule['fault']>([
  { kind: 'lost-request' },
  { kind: 'lost-reply' },
  { kind: 'error', code: '40001' },
  { kind: 'delay', milliseconds: 1 },
  { kind: 'late-reply', milliseconds: 1 },
])('the fault $kind is the same as in plaintext', async (fault) => {
  async function run(ssl: false | { ca: string }) {
    const client = await bench.client({ ssl });
    bench.events.length = 0;
    bench.proxy.faults.arm({ operation: 'commit', fault });
    const result = await client.query(insert).then(
      ({ command }) => command,
      ({ message }: Error) => message,
    );
    await client.end();
    await noSessions();
    return { result, story: bench.story() };
  }
  expect(await run({ ca })).toEqual(await run(false));
});

it('a dead server host resets the connection', async () => {
  let session: Session | undefined;
  bench.watcher.statement = (_statement, current) => {
    session = current as Session;
    return null;
  };
  const client = await bench.raw({}, ca);
  await client.send(query('SELECT 1')).take();
  session?.goSilent();
  await noSessions();
  const [error] = await once(client.send(query('SELECT 2')).socket, 'error');
  expect([error.code, bench.story()]).toEqual(['ECONNRESET', []]);
});

it('an outage sends its error through TLS', async () => {
  const client = await bench.raw({}, ca);
  bench.proxy.startOutage();
  await client.closed;
  expect(client.lines).toEqual(['E 57P01']);
});

it('a client that does not trust the certificate is reported', async () => {
  await expect(bench.client({ ssl: true })).rejects.toThrow('unable to verify');
  await until(() => expect(bench.story()).toEqual(['refused tls-abandoned']));
});
