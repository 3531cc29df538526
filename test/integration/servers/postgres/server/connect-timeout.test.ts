import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { afterEach, expect, test, vi } from 'vitest';
import { readAddress, type ServerAddress } from '../../../../../src/servers/postgres/server/address.ts';
import { ServerConnection } from '../../../../../src/servers/postgres/server/connection.ts';
import { startupMessage } from '../../../../../src/servers/wire/postgres-proxy/messages.ts';
import { openRawSession } from '../../../../../src/servers/wire/postgres-proxy/raw-session.ts';
import { sharedServer } from '../../../../support/embedded-server.ts';

const relays: { close(): unknown }[] = [];
afterEach(() => {
  vi.useRealTimers();
  for (const relay of relays.splice(0)) relay.close();
});

const openers = {
  'our own connection': async (address: ServerAddress) => (await ServerConnection.open(address, 'test', {})).close(),
  'the connection of a service': async (address: ServerAddress) =>
    void (await openRawSession(address, (user) => startupMessage([['user', user]]))).socket.destroy(),
};

/** Returns a function that connects to a server that responds after the given number of seconds on a fake clock. */
async function slowServer() {
  const { url, port } = await sharedServer();
  const relay = createServer().listen(0, '127.0.0.1');
  relays.push(relay);
  await once(relay, 'listening');
  const address = readAddress(url.replace(`:${port}/`, `:${(relay.address() as AddressInfo).port}/`));
  return async (open: (address: ServerAddress) => Promise<void>, seconds: number) => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const opened = open(address).then(
      () => 'open',
      ({ message }) => message,
    );
    const [client] = (await once(relay, 'connection')) as [Socket];
    vi.advanceTimersByTime(seconds * 1000);
    vi.useRealTimers();
    const server = connect(port, '127.0.0.1').on('error', () => {});
    client
      .on('error', () => server.destroy())
      .pipe(server)
      .pipe(client);
    return opened;
  };
}

test.each(Object.entries(openers))('%s waits minutes for a server that has answered before', async (_name, open) => {
  const connectAfter = await slowServer();
  expect(await connectAfter(open, 11)).toContain('timeout');
  expect(await connectAfter(openers['our own connection'], 0)).toBe('open');
  expect(await connectAfter(open, 120)).toBe('open');
  expect(await connectAfter(open, 301)).toContain('timeout');
});
