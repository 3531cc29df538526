import { UsageError } from '../../../app/errors.js';
import { words } from '../../../app/words.js';
import { startCommand } from '../scenario-command.js';
import type { RunFlags } from './run-flags.js';

/** Runs a scenario and writes its report. Returns the exit code. */
export async function run(wanted: string, flags: RunFlags): Promise<number> {
  if (flags.step && !(process.stdin.isTTY && process.stdout.isTTY))
    throw new UsageError(words().needsTerminal('--step'));
  const command = startCommand(wanted, flags);
  const { runScenario } = await import('./run-scenario.js');
  return runScenario(command);
}
