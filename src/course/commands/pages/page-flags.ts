import type { Command } from 'commander';
import type { EngineOptions } from '../../../servers/engine.ts';
import type { ForceFlag } from '../../../simulator/commands/files/named-output.ts';
import { parseInteger } from '../../../terminal/flag-parsers.ts';
import { addEngineOptions, languageOption } from '../../../terminal/shared-options.ts';
import { courseCommandMessages } from '../../messages/course-command-messages.ts';

export interface OpenFlags extends EngineOptions {
  readonly lang?: string;
  readonly variant?: readonly string[];
  readonly port?: number;
  /** False with `--no-open`. */
  readonly open: boolean;
}

export interface SiteFlags extends ForceFlag {
  readonly lang?: string;
  /** False with `--no-solutions`, which is also the default. */
  readonly solutions?: boolean;
}

/** Whether the user chose the language of the pages, so that they must not follow the browser's. */
export function hasExplicitLanguage(flags: { readonly lang?: string | undefined }): boolean {
  return Boolean(flags.lang ?? process.env.INBOX_SIM_LANG);
}

/** Defines the `open` command. The caller attaches its action. */
export function defineOpen(program: Command): Command {
  const { help } = courseCommandMessages().pages;
  return addEngineOptions(
    program
      .command('open')
      .description(help.open)
      .argument('[scenario]', help.target)
      .option('--variant <name>', help.variant, (name, earlier: string[] = []) => [...earlier, name])
      .option('--port <n>', help.port, (text) => parseInteger(text, [0, 65_535]))
      .option('--no-open', help.noOpen)
      .addOption(languageOption()),
  );
}

/** Defines the `site` command. The caller attaches its action. */
export function defineSite(program: Command): Command {
  const { help } = courseCommandMessages().pages;
  return program
    .command('site')
    .description(help.site)
    .argument('<folder>', help.folder)
    .option('--solutions', help.solutions)
    .option('--no-solutions', help.noSolutions)
    .option('--force', help.force)
    .addOption(languageOption());
}
