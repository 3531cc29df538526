import { Argument, type Command, Option } from 'commander';
import { entryOption, moduleOption, withModuleFlag } from '../javascript/commands/module-option.ts';
import type { ModuleFlags } from '../simulator/commands/module-flags.ts';
import type { ShowFlags } from '../simulator/commands/show.ts';
import { simulatorMessages } from '../simulator/messages/simulator-messages.ts';
import { exitCodesHelp } from '../terminal/help.ts';
import { cliMessages } from '../terminal/messages/cli-messages.ts';
import { languageOption } from '../terminal/shared-options.ts';
import type { ValidateFlags } from './validate.ts';

export function addShow(program: Command, setExitCode: (code: number) => void): void {
  const { help } = simulatorMessages();
  program
    .command('show')
    .description(help.show.about)
    .argument('<scenario>', cliMessages().help.shared.scenario)
    .addOption(languageOption())
    .action(async (scenario: string, flags: ShowFlags) =>
      setExitCode(await (await import('../simulator/commands/show.ts')).show(scenario, flags)),
    );
}

export function addValidate(program: Command, setExitCode: (code: number) => void): void {
  const { help } = simulatorMessages();
  program
    .command('validate')
    .description(help.validate.about)
    .argument('[paths...]', help.validate.paths)
    .addOption(
      new Option('--format <format>', cliMessages().help.shared.format).choices(['text', 'json']).default('text'),
    )
    .addOption(languageOption())
    .option('--strict', help.validate.strict)
    .addOption(moduleOption())
    .addOption(entryOption())
    .addHelpText('after', exitCodesHelp(help.exitCodes.validate))
    .action(async (paths: string[], flags: ValidateFlags & ModuleFlags) => {
      const start = async () => (await import('./validate.ts')).validate(paths, flags);
      setExitCode(await withModuleFlag(flags, { target: null, showsConsole: false }, start));
    });
}

export function addSchema(program: Command, setExitCode: (code: number) => void): void {
  const { help } = simulatorMessages();
  program
    .command('schema')
    .description(help.schema.about)
    .addArgument(
      new Argument('[kind]', help.schema.kind).choices(['scenario', 'service', 'course']).default('scenario'),
    )
    .action(async (kind: 'scenario' | 'service' | 'course') =>
      setExitCode(await (await import('../simulator/commands/schema.ts')).schema(kind)),
    );
}
