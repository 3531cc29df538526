import { type EngineOptions, openEngine, type PostgresEngine } from '../app/engine.js';
import { onInterrupt } from './interrupt.js';
import { writeStderr } from './stderr.js';
import { postponeOptimisation } from './wasm-tiering.js';

/** Runs {@link openEngine} in the background, prints its warning, and cleans up a server on Ctrl-C. */
export function startEngine(flags: EngineOptions, worker = 0): Promise<PostgresEngine> {
  if (flags.postgres === undefined) postponeOptimisation();
  const starting = openEngine(flags, worker).then((engine) => {
    if (engine.warning !== null) writeStderr(`${engine.warning}\n`);
    if (flags.postgres !== undefined) onInterrupt(() => engine.close());
    return engine;
  });
  // It may fail before the caller awaits it; that is not an unhandled rejection.
  starting.catch(() => {});
  return starting;
}
