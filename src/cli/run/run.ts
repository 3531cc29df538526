import { UsageError } from '../../common/model/errors.ts';
import { rememberLanguage } from '../../course/commands/chosen-language.ts';
import type { RunFlags } from '../../simulator/commands/run-flags.ts';
import { withCommand } from '../../simulator/commands/scenario-command.ts';
import { simulatorMessages } from '../../simulator/messages/simulator-messages.ts';

/** Starts PostgreSQL, then loads and runs the rest of the command. Returns the exit code. */
export async function run(target: string, flags: RunFlags): Promise<number> {
  if (flags.step && !(process.stdin.isTTY && process.stdout.isTTY))
    throw new UsageError(simulatorMessages().needsTerminal('--step'));
  rememberLanguage(flags);
  return withCommand(target, flags, async (command) => {
    const { runScenario } = await import('./run-scenario.ts');
    return runScenario(command);
  });
}
