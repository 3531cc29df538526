import { type Command, Option } from 'commander';
import { exitCodesHelp } from '../../../terminal/help.ts';
import { cliMessages } from '../../../terminal/messages/cli-messages.ts';
import { addEngineOptions, forceOption, keepWritesOption, languageOption } from '../../../terminal/shared-options.ts';
import { simulatorMessages } from '../../messages/simulator-messages.ts';
import {
  envOption,
  noIsolateOption,
  programOption,
  programTimeoutOption,
} from '../external-handler/program-options.ts';
import type { CompareFlags } from './compare-flags.ts';

export function addCompare(program: Command, setExitCode: (code: number) => void): void {
  const { help } = simulatorMessages();
  addEngineOptions(
    program
      .command('compare')
      .description(help.compare.about)
      .argument('<scenario>', cliMessages().help.shared.scenario)
      .argument('<variant>', help.compare.variant)
      .argument('[other]', help.compare.other)
      .addOption(programOption())
      .addOption(programTimeoutOption())
      .addOption(envOption())
      .addOption(keepWritesOption())
      .addOption(noIsolateOption())
      .addOption(
        new Option('--format <format>', cliMessages().help.shared.format).choices(['text', 'json']).default('text'),
      )
      .addOption(languageOption())
      .option('--no-pager', cliMessages().help.shared.noPager)
      .option('--out <file>', cliMessages().help.shared.out)
      .addOption(forceOption()),
  )
    .addHelpText('after', exitCodesHelp(help.exitCodes.compare))
    .action(
      async (scenario: string, left: string, right: string | undefined, flags: CompareFlags, command: Command) => {
        if (right === undefined && !flags.program) command.error("error: missing required argument 'other'");
        setExitCode(await (await import('./compare.ts')).compare(scenario, left, right, flags));
      },
    );
}
