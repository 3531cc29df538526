import { postponeOptimization } from '../../src/common/platform/node/compiler-flags.ts';
import { nodeHost } from '../../src/common/platform/node/host.ts';
import { type PgliteOptions, PgliteServer } from '../../src/servers/postgres/pglite/pglite-server.ts';
import type { EngineLimits } from '../../src/servers/postgres/watchdog.ts';
import { requireBuild } from './build.ts';

postponeOptimization();

const options = { host: nodeHost };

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
  requireBuild(['postgres']);
  const server = idle.pop() ?? new ReusedServer(options);
  server.setLimits(limits);
  return server;
}

/** A PostgreSQL with a new thread, which ends when the server is closed. */
export function openNewServer(changed: Omit<PgliteOptions, 'worker'> = {}): PgliteServer {
  requireBuild(['postgres']);
  return new PgliteServer({ ...options, ...changed });
}
