import { type Command, Help } from 'commander';
import { UsageError } from '../common/model/errors.ts';
import { LANGUAGES, type Language } from '../common/model/text.ts';
import { cliMessages } from './messages/cli-messages.ts';
import type { Translation } from './messages/usage.en.ts';
import { resolveLanguage } from './terminal.ts';

/**
 * Commander prints help and usage errors while it parses, so their language has to come from the raw arguments.
 * An unknown language is ignored here: help must still work, and the command reports the error later.
 */
export function helpLanguage(args: readonly string[]): Language {
  const options = args.includes('--') ? args.slice(0, args.indexOf('--')) : args;
  const isRequestedAt = (language: Language, index: number) =>
    options[index] === `--lang=${language}` || (options[index] === '--lang' && options[index + 1] === language);
  const requestedLanguages = options.flatMap((_, index) =>
    LANGUAGES.filter((language) => isRequestedAt(language, index)),
  );
  try {
    return resolveLanguage(requestedLanguages.at(-1), process.stdout, process.env);
  } catch (error) {
    if (error instanceof UsageError) return 'en';
    throw error;
  }
}

/** Call this before adding commands: a command copies these settings when it is created. */
export function setUpHelp(program: Command): void {
  const { help, usage } = cliMessages();
  const { headings, optionNotes, errors } = usage.commander;
  const defaultHelp = new Help();
  program
    .helpOption('-h, --help', help.program.helpOption)
    .helpCommand('help [command]', help.program.helpCommand)
    .configureOutput({ outputError: (text, write) => write(translate(text, errors)) })
    .configureHelp({
      styleTitle: (heading) => translate(heading, headings),
      optionDescription: (option) => translate(defaultHelp.optionDescription(option), optionNotes),
      argumentDescription: (argument) => translate(defaultHelp.argumentDescription(argument), optionNotes),
      // With their arguments, the commands leave no room for descriptions at 80 columns.
      subcommandTerm: (command) => command.name(),
    });
}

export function exitCodesHelp(exitCodes: Readonly<Record<number, string>>): string {
  const { exitCodesHeading, commonExitCodes } = cliMessages().help;
  const lines = Object.entries({ ...commonExitCodes, ...exitCodes }).map(
    ([code, meaning]) => `  ${code.padEnd(5)}${meaning}`,
  );
  return ['', exitCodesHeading, ...lines].join('\n');
}

function translate(english: string, translations: readonly Translation[]): string {
  return translations.reduce((text, [pattern, replacement]) => text.replace(pattern, replacement), english);
}
