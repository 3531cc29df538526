import { assertDefined } from '../common/base/assert.ts';
import { UsageError } from '../common/model/errors.ts';
import { postponeOptimization } from '../common/platform/node/compiler-flags.ts';
import { type EngineOptions, openEngine, type PostgresEngine } from '../servers/engine.ts';
import { localServer } from '../servers/local-postgres/option.ts';
import { onInterrupt } from './interrupt.ts';
import { cliMessages } from './messages/cli-messages.ts';
import { writeStderr } from './stderr.ts';

/** Starts PostgreSQL in the background. The caller must close the engine if it is a server. */
export function startEngine(flags: EngineOptions): Promise<PostgresEngine> {
  return assertDefined(startEngines(flags, 1)[0], 'engine');
}

/** One engine for each worker. @throws UsageError if the workers would have to share a database. */
export function startEngines(flags: EngineOptions, workers: number): Promise<PostgresEngine>[] {
  const isLocal = flags.postgres === localServer;
  if (flags.postgres !== undefined && !isLocal && workers > 1) throw new UsageError(cliMessages().noWorkersOnServer);
  const localEngines = isLocal ? startLocalEngines(flags, workers) : null;
  return Array.from({ length: workers }, (_, worker) => {
    const enginePromise =
      localEngines?.then((engines) => assertDefined(engines[worker], 'engine')) ?? openWithCleanup(flags, worker);
    // It may fail before the caller awaits it; that is not an unhandled rejection.
    enginePromise.catch(() => {});
    return enginePromise;
  });
}

async function startLocalEngines(flags: EngineOptions, workers: number): Promise<PostgresEngine[]> {
  const { openLocalEngines } = await import('../servers/local-postgres/local-engines.ts');
  const { withStartupStatus } = await import('./startup-status.ts');
  return withStartupStatus(localServer, openLocalEngines(flags, workers));
}

/** Prints the engine's warning, and cleans up a server on Ctrl-C. */
async function openWithCleanup(flags: EngineOptions, worker: number): Promise<PostgresEngine> {
  if (flags.postgres === undefined) postponeOptimization();
  const engine = await openEngine(flags, worker);
  if (engine.warning !== null) writeStderr(`${engine.warning}\n`);
  if (flags.postgres !== undefined) onInterrupt(() => engine.close());
  return engine;
}
