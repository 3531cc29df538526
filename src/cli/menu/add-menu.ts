import type { Command } from 'commander';
import { courseCommandMessages } from '../../course/messages/course-command-messages.ts';
import { languageOption } from '../../terminal/shared-options.ts';
import type { MenuFlags } from './menu.ts';

/** The default command. Without a terminal it prints the help. */
export function addMenu(program: Command, setExitCode: (code: number) => void): void {
  const { help } = courseCommandMessages();
  program
    .command('menu')
    .description(help.menu.about)
    .option('--no-progress', help.menu.noProgress)
    .option('--plain', help.menu.plain)
    .addOption(languageOption())
    .action(async (flags: MenuFlags) => {
      if (process.stdin.isTTY && process.stdout.isTTY) setExitCode(await (await import('./menu.ts')).menu(flags));
      else program.outputHelp();
    });
}
