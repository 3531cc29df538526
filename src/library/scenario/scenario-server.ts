import { unlessAborted, withOwnSignal } from '../../common/api/abort.ts';
import { assertDefined } from '../../common/base/assert.ts';
import { openEngine, type PostgresEngine, startPglite } from '../../servers/engine.ts';
import { localServer } from '../../servers/local-postgres/option.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { toEngineLimits } from '../../servers/postgres/limit-options.ts';
import { SharedServer } from '../../servers/postgres/pglite/shared-server.ts';
import type { ScenarioOptions } from './scenario-types.ts';

type Work<T> = (server: DatabaseServer, signal: AbortSignal) => Promise<T>;

const embeddedServer = new SharedServer(startPglite);

/** Runs on real servers are also serialized, because advisory locks and extensions belong to the whole database. */
let lastQueuedRun: Promise<unknown> = Promise.resolve();

/**
 * Gives `work` exclusive use of the PostgreSQL that the options select. An abort closes that server, which interrupts
 * its queries; a call that is still queued rejects at once.
 */
export function withServer<T>(options: ScenarioOptions, work: Work<T>): Promise<T> {
  return withOwnSignal(options.signal, async (signal) => {
    const { postgres } = options;
    let hasStarted = false;
    let queuedRun: Promise<T>;
    if (postgres === undefined) {
      const start = (server: DatabaseServer) => {
        hasStarted = true;
        return runOnEmbedded(server, signal, work);
      };
      queuedRun = embeddedServer.use(toEngineLimits(options), start, signal);
    } else {
      queuedRun = lastQueuedRun.then(async () => {
        signal.throwIfAborted();
        hasStarted = true;
        return runOnServer(await connect({ ...options, postgres }, signal), signal, work);
      });
      lastQueuedRun = queuedRun.catch(() => {});
    }
    await unlessAborted(queuedRun, signal);
    if (!hasStarted) signal.throwIfAborted();
    return queuedRun;
  });
}

async function runOnEmbedded<T>(server: DatabaseServer, signal: AbortSignal, work: Work<T>): Promise<T> {
  const pendingResult = work(server, signal);
  await unlessAborted(Promise.allSettled([pendingResult]), signal);
  if (signal.aborted) await embeddedServer.discard();
  return pendingResult;
}

async function runOnServer<T>(engine: PostgresEngine, signal: AbortSignal, work: Work<T>): Promise<T> {
  const pendingResult = work(engine.server, signal);
  await unlessAborted(Promise.allSettled([pendingResult]), signal);
  await engine.close();
  return pendingResult;
}

async function connect(
  options: ScenarioOptions & { readonly postgres: string },
  signal: AbortSignal,
): Promise<PostgresEngine> {
  if (options.postgres !== localServer) return openEngine(options);
  const { openLocalEngines } = await import('../../servers/local-postgres/local-engines.ts');
  const workers = 1;
  const [engine] = await openLocalEngines(options, workers, signal);
  return assertDefined(engine, 'engine');
}
