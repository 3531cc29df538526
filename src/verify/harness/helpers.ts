// The processes that are not under test. They run beside the first copy of the service, and a second one shares them.

import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import type { Addresses } from '../launch/addresses.js';
import { bridge } from '../launch/isolation/bridge.js';
import { readOutput } from '../launch/output-file.js';
import type { ServiceCopy } from '../launch/service-copy.js';
import { CannotVerify } from '../result.js';
import { acceptsConnections } from './http-input.js';
import type { Servers } from './servers.js';

const log = { lines: 12, bytes: 4096 };

/** In order, each when the one before it listens. One that exits later ends the run. @throws CannotVerify */
export async function startHelpers(copy: ServiceCopy, servers: Servers, pause: () => Promise<void>): Promise<void> {
  const { service, clock } = servers.resources;
  for (const helper of service.helpers) {
    const { name } = helper;
    const port = copy.portOf(name);
    const started = copy.runBeside(helper, port, () => undefined);
    const failure = (status: string | null) => {
      const lines = readOutput(started?.output ?? '', 'end', log.bytes).split(/\r?\n/);
      const last = lines.filter((line) => line.trim() !== '').slice(-log.lines);
      return new CannotVerify({ kind: 'helper-failed', process: name, status, port }, last);
    };
    void started?.running.ended.then((status) => status !== null && servers.fail(failure(status)));
    const end = clock.now() + service.startTimeout;
    while (helper.listens && !(await acceptsConnections(copy, name))) {
      if (clock.now() > end) throw failure(null);
      await pause();
    }
  }
}

/** Where a second copy finds the helpers. With isolation they are in the network of the first, so each gets a bridge. */
export async function shareHelpers(first: ServiceCopy, servers: Servers): Promise<NonNullable<Addresses['helpers']>> {
  const { helpers, isolate } = servers.resources.service;
  const bridgeTo = async (name: string) => {
    const listener = createServer();
    servers.onClose(bridge(listener, () => first.connect(name)));
    await once(listener.listen(0, '127.0.0.1'), 'listening');
    return { host: '127.0.0.1', port: (listener.address() as AddressInfo).port };
  };
  const shared = helpers.map(async ({ name }) => [
    name,
    { port: first.portOf(name), outside: isolate ? await bridgeTo(name) : null },
  ]);
  return Object.fromEntries(await Promise.all(shared));
}
