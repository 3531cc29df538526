import { type Command, Option } from 'commander';
import { words } from '../app/words.js';
import { LANGUAGES } from '../model/text.js';
import { mebibytesFlag, rowsFlag, timeoutFlag } from './flag-values.js';

/** Which PostgreSQL, and what it may take. */
export function withLimits(command: Command): Command {
  const { help } = words();
  return command
    .option('--postgres <url>', help.shared.postgres)
    .option('--statement-timeout <duration>', help.shared.statementTimeout, timeoutFlag)
    .option('--scenario-timeout <duration>', help.shared.scenarioTimeout, timeoutFlag)
    .option('--memory-limit <MiB>', help.shared.memoryLimit, mebibytesFlag)
    .option('--max-rows <n>', help.shared.maxRows, rowsFlag);
}

/** The language of everything that is said. */
export const lang = () => new Option('--lang <language>', words().help.shared.lang).choices(LANGUAGES);
