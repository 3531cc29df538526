// Helpers are processes that are not under test, such as Redis. They start with the first service instance, and a
// second instance shares them.

import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import type { Addresses } from '../launch/addresses.ts';
import { bridge } from '../launch/bridge.ts';
import { readOutput } from '../launch/output-file.ts';
import type { ServiceInstance } from '../launch/service-instance.ts';
import { CannotVerify } from '../model/setup-error.ts';
import { acceptsConnections } from './http-input.ts';
import type { Servers } from './servers.ts';

const logLimits = { lines: 12, bytes: 4096 };

/**
 * Starts the helpers in order, waiting for each to listen. If a helper exits later, the run fails.
 * @throws CannotVerify
 */
export async function startHelpers(
  instance: ServiceInstance,
  servers: Servers,
  pause: () => Promise<void>,
): Promise<void> {
  const { service, clock } = servers.resources;
  for (const helper of service.helpers) {
    const { name } = helper;
    const port = instance.portOf(name);
    const command = instance.runAuxiliary(helper, port, () => undefined);
    const toError = (status: string | null) => {
      const lines = readOutput(command?.output ?? '', 'end', logLimits.bytes).split(/\r?\n/);
      const lastLines = lines.filter((line) => line.trim() !== '').slice(-logLimits.lines);
      return new CannotVerify({ kind: 'helper-failed', process: name, status, port }, lastLines);
    };
    void command?.running.ended.then((exit) => exit && servers.fail(toError(exit.status)));
    const deadline = clock.now() + service.startTimeout;
    while (helper.listens && !(await acceptsConnections(instance, name))) {
      if (clock.now() > deadline) throw toError(null);
      await pause();
    }
  }
}

/**
 * Returns the helper addresses for a second instance. With isolation, the helpers are in the first instance's network
 * namespace, so each needs a bridge.
 */
export async function shareHelpers(
  first: ServiceInstance,
  servers: Servers,
): Promise<NonNullable<Addresses['helpers']>> {
  const { helpers, isolate } = servers.resources.service;
  const bridgeTo = async (name: string) => {
    const listener = createServer();
    servers.onClose(bridge(listener, () => first.connect(name)));
    await once(listener.listen(0, '127.0.0.1'), 'listening');
    return { host: '127.0.0.1', port: (listener.address() as AddressInfo).port };
  };
  const addressEntries = helpers.map(async ({ name }) => [
    name,
    { port: first.portOf(name), outside: isolate ? await bridgeTo(name) : null },
  ]);
  return Object.fromEntries(await Promise.all(addressEntries));
}
