import type { Command } from 'commander';
import { simulatorMessages } from '../../simulator/messages/simulator-messages.ts';
import { parseMemoryLimit, parseTimeout } from '../../terminal/flag-parsers.ts';
import { cliMessages } from '../../terminal/messages/cli-messages.ts';
import { languageOption, postgresOption } from '../../terminal/shared-options.ts';

/** Defines the `play` command. The caller attaches its action. */
export function definePlay(program: Command): Command {
  const { help } = simulatorMessages();
  return program
    .command('play')
    .description(help.play.about)
    .argument('[scenario]', help.play.scenario)
    .option('--variant <name>', help.play.variant)
    .option('--plain', help.play.plain)
    .addOption(languageOption())
    .addOption(postgresOption())
    .option('--statement-timeout <duration>', cliMessages().help.shared.statementTimeout, parseTimeout)
    .option('--memory-limit <MiB>', cliMessages().help.shared.memoryLimit, parseMemoryLimit);
}
