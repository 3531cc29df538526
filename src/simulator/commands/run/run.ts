import { UsageError } from '../../../common/model/errors.js';
import { rememberLanguage } from '../../../course/commands/chosen-language.js';
import { simulatorMessages } from '../../messages/simulator-messages.js';
import { withCommand } from '../scenario-command.js';
import type { RunFlags } from './run-flags.js';

/** Starts PostgreSQL, then loads and runs the rest of the command. Returns the exit code. */
export async function run(target: string, flags: RunFlags): Promise<number> {
  if (flags.step && !(process.stdin.isTTY && process.stdout.isTTY))
    throw new UsageError(simulatorMessages().needsTerminal('--step'));
  rememberLanguage(flags);
  return withCommand(target, flags, async (command) => {
    const { runScenario } = await import('./run-scenario.js');
    return runScenario(command);
  });
}
