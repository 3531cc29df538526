import type { Command } from 'commander';
import { cliMessages } from '../../../app/cli-messages.js';
import { parseMemoryLimit, parseTimeout } from '../../flag-parsers.js';
import { languageOption, postgresOption } from '../../shared-options.js';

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
