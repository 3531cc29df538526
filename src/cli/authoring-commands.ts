import { type Command, Option } from 'commander';
import { cliMessages } from '../terminal/messages/cli-messages.ts';
import { languageOption } from '../terminal/shared-options.ts';
import { addSchema, addValidate } from './add-file-commands.ts';
import type { NewFlags } from './new/new.ts';
import { TEMPLATES } from './new/templates/template.ts';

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
