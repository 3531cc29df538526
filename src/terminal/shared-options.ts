import { existsSync } from 'node:fs';
import { type Command, InvalidArgumentError, Option } from 'commander';
import { isolationMessages } from '../common/messages/isolation-messages.ts';
import { currentLanguage } from '../common/messages/language.ts';
import { LANGUAGES } from '../common/model/text.ts';
import { parseMaxRows, parseMemoryLimit, parseTimeout } from './flag-parsers.ts';
import { cliMessages } from './messages/cli-messages.ts';

export function addEngineOptions(command: Command): Command {
  const { help } = cliMessages();
  return command
    .addOption(postgresOption())
    .option('--statement-timeout <duration>', help.shared.statementTimeout, parseTimeout)
    .option('--scenario-timeout <duration>', help.shared.scenarioTimeout, parseTimeout)
    .option('--memory-limit <MiB>', help.shared.memoryLimit, parseMemoryLimit)
    .option('--max-rows <n>', help.shared.maxRows, parseMaxRows);
}

export const postgresOption = () => new Option('--postgres <local|url>', cliMessages().help.shared.postgres);

export const forceOption = () => new Option('--force', cliMessages().help.shared.force);

export const languageOption = () => new Option('--lang <language>', cliMessages().help.shared.lang).choices(LANGUAGES);

export function keepWritesOption(): Option {
  const { keepWritesHelp, missingKeptPath } = isolationMessages[currentLanguage()];
  return new Option('--keep-writes <path>', keepWritesHelp).argParser((path, previous: readonly string[] = []) => {
    if (!existsSync(path)) throw new InvalidArgumentError(missingKeptPath);
    return [...previous, path];
  });
}
