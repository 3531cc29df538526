// Fails the build if the installed PGlite breaks an assumption of src/servers/postgres/backends. The probes run in a
// thread, so that one that hangs can be stopped.

import { Worker } from 'node:worker_threads';
import { falseAssumptionMessage } from '../servers/postgres/backends/assumptions.ts';

const probeTimeoutMilliseconds = 60_000;

/** `probes` is a module that posts each assumption before it checks it, and null at the end. */
export async function checkPglite(
  probes = new URL('./pglite-probes.ts', import.meta.url),
  timeout = probeTimeoutMilliseconds,
): Promise<void> {
  await using worker = new Worker(probes);
  let assumption = 'it can be loaded';
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  const fail = (cause: string) => reject(new Error(`${falseAssumptionMessage(assumption)}\n${cause}`));
  using timer = setTimeout(() => fail(`The check did not end within ${timeout / 1000} s.`), timeout);
  worker.on('error', (error) => fail(Object(error).message));
  worker.on('exit', () => fail('The thread exited.'));
  worker.on('message', (nextAssumption: string | null) => {
    if (nextAssumption === null) resolve();
    else assumption = nextAssumption;
    timer.refresh();
  });
  await promise;
}
