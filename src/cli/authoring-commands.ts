import { type Command, Option } from 'commander';
import { addSchema, addValidate } from '../simulator/commands/add-file-commands.ts';
import { cliMessages } from './messages/cli-messages.ts';
import type { NewFlags } from './new/new.ts';
import { TEMPLATES } from './new/templates/template.ts';
import { languageOption } from './shared-options.ts';

/** Defines `validate`, `new` and `schema`. */
export function addAuthoringCommands(program: Command, setExitCode: (code: number) => void): void {
  const { help } = cliMessages();
  addValidate(program, setExitCode);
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
      setExitCode(await (await import('./new/new.ts')).newScenario(id, flags)),
    );

  addSchema(program, setExitCode);
}
