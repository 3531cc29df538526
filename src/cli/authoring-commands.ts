import { Argument, type Command, Option } from 'commander';
import { entryOption, type ModuleFlags, moduleOption, withModuleFlag } from '../javascript/commands/module-option.js';
import type { ValidateFlags } from '../simulator/commands/validate.js';
import { exitCodesHelp } from './help.js';
import { cliMessages } from './messages/cli-messages.js';
import type { NewFlags } from './new/new.js';
import { TEMPLATES } from './new/templates/template.js';
import { languageOption } from './shared-options.js';

/** Defines `validate`, `new` and `schema`. */
export function addAuthoringCommands(program: Command, setExitCode: (code: number) => void): void {
  const { help } = cliMessages();
  program
    .command('validate')
    .description(help.validate.about)
    .argument('[paths...]', help.validate.paths)
    .addOption(new Option('--format <format>', help.shared.format).choices(['text', 'json']).default('text'))
    .addOption(languageOption())
    .option('--strict', help.validate.strict)
    .addOption(moduleOption())
    .addOption(entryOption())
    .addHelpText('after', exitCodesHelp('validate'))
    .action(async (paths: string[], flags: ValidateFlags & ModuleFlags) => {
      const start = async () => (await import('../simulator/commands/validate.js')).validate(paths, flags);
      setExitCode(await withModuleFlag(flags, { target: null, showsConsole: false }, start));
    });

  program
    .command('new')
    .description(help.new.about)
    .argument('[id]', help.new.id)
    .addOption(new Option('--template <what>', help.new.template).choices(TEMPLATES))
    .option('--from <file>', help.new.from)
    .option('--dir <folder>', help.new.dir, '.')
    .addOption(languageOption())
    .option('--no-input', help.new.noInput)
    .action(async (id: string | undefined, flags: NewFlags) =>
      setExitCode(await (await import('./new/new.js')).newScenario(id, flags)),
    );

  program
    .command('schema')
    .description(help.schema.about)
    .addArgument(
      new Argument('[kind]', help.schema.kind).choices(['scenario', 'service', 'course']).default('scenario'),
    )
    .action(async (kind: 'scenario' | 'service' | 'course') =>
      setExitCode(await (await import('../simulator/commands/schema.js')).schema(kind)),
    );
}
