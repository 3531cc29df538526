import { UsageError } from '../../common/model/errors.ts';
import { expandTargets } from '../../simulator/commands/scenario-paths.ts';
import type { TestFlags } from '../../simulator/commands/suite/test-flags.ts';
import { simulatorMessages } from '../../simulator/messages/simulator-messages.ts';
import { startEngines } from '../../terminal/engine.ts';
import { resolveLanguage } from '../../terminal/terminal.ts';

/** Runs scenarios as a test suite; by default, those in the current folder. Returns the exit code. */
export async function test(givenFlags: TestFlags): Promise<number> {
  // Snapshots describe the built-in programs.
  const flags =
    givenFlags.program || givenFlags.module || givenFlags.entry ? { ...givenFlags, snapshots: false } : givenFlags;
  const { paths = [] } = flags;
  const lang = resolveLanguage(flags.lang, process.stdout, process.env);
  if (flags.watch && !(process.stdout.isTTY && process.stdin.isTTY)) {
    throw new UsageError(simulatorMessages().needsTerminal('--watch'));
  }
  if (flags.list) {
    const { listCases } = await import('./test-list.ts');
    return listCases(expandTargets(paths), flags, lang);
  }
  // PostgreSQL is slow to start, so start it before reading the scenarios.
  const engines = startEngines(flags, flags.workers);
  try {
    if (flags.watch) {
      const { watchSuite } = await import('./test-watch.ts');
      return await watchSuite(paths, flags, lang, engines);
    }
    const { runSuite } = await import('./test-suite.ts');
    return await runSuite(expandTargets(paths), flags, lang, engines);
  } finally {
    await Promise.allSettled(engines.map(async (engine) => (await engine).close()));
  }
}
