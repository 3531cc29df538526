import type { Command } from 'commander';
import { parseMemoryLimit, parseTimeout } from '../../../cli/flag-parsers.js';
import { cliMessages } from '../../../cli/messages/cli-messages.js';
import { languageOption, postgresOption } from '../../../cli/shared-options.js';

/** Defines the `play` command. The caller attaches its action. */
export function definePlay(program: Command): Command {
  const { help } = cliMessages();
  return program
    .command('play')
    .description(help.play.about)
    .argument('[scenario]', help.play.scenario)
    .option('--variant <name>', help.play.variant)
    .option('--plain', help.play.plain)
    .addOption(languageOption())
    .addOption(postgresOption())
    .option('--statement-timeout <duration>', help.shared.statementTimeout, parseTimeout)
    .option('--memory-limit <MiB>', help.shared.memoryLimit, parseMemoryLimit);
}
