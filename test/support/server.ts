import { postponeOptimization } from '../../src/common/platform/node/compiler-flags.ts';
import { nodeHost } from '../../src/common/platform/node/host.ts';
import { type PgliteOptions, PgliteServer } from '../../src/servers/postgres/pglite/pglite-server.ts';
import type { EngineLimits } from '../../src/servers/postgres/watchdog.ts';

postponeOptimization();

/** Its thread runs the built code, because a worker cannot load TypeScript. */
const options = { host: nodeHost, worker: new URL('../../out/servers/postgres/pglite/worker.js', import.meta.url) };

/** Closed servers, reset and ready for the next test. */
const idle: PgliteServer[] = [];

/** A server whose thread survives `close`, because starting a thread takes longer than most test files. */
class ReusedServer extends PgliteServer {
  override async close(): Promise<void> {
    await this.reset();
    if (!idle.includes(this)) idle.push(this);
  }
}

/** A PostgreSQL that the test must close. Earlier tests may have used it, but it has been reset. */
export function openServer({ limits = {} }: { readonly limits?: Partial<EngineLimits> } = {}): PgliteServer {
  const server = idle.pop() ?? new ReusedServer(options);
  server.setLimits(limits);
  return server;
}

/** A PostgreSQL with a new thread, which ends when the server is closed. */
export function openNewServer(changed: Omit<PgliteOptions, 'worker'> = {}): PgliteServer {
  return new PgliteServer({ ...options, ...changed });
}
