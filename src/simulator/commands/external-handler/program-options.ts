// Keep the imports of this file light: help loads it.

import { InvalidArgumentError, Option } from 'commander';
import { parseTimeout } from '../../../cli/flag-parsers.ts';
import { limits } from '../../../common/base/limits.ts';
import { formatDuration } from '../../../common/base/time.ts';
import { adaptExample } from '../../../common/text/shell.ts';
import type { ModuleFlags } from '../../../javascript/commands/module-option.ts';
import { simulatorMessages } from '../../messages/simulator-messages.ts';

export interface ProgramFlags extends ModuleFlags {
  /** Each `[process=]COMMAND` as the user typed it. */
  readonly program?: readonly string[] | undefined;
  /** In milliseconds. */
  readonly programTimeout?: number | undefined;
}

export function programOption(): Option {
  return new Option('--program <command>', simulatorMessages().programFlag.help).argParser(collectCommand);
}

export function programTimeoutOption(): Option {
  const { startMilliseconds, answerMilliseconds } = limits.externalHandler;
  const help = simulatorMessages().programFlag.timeoutHelp(
    formatDuration(startMilliseconds),
    formatDuration(answerMilliseconds),
  );
  return new Option('--program-timeout <duration>', help).argParser(parseTimeout);
}

function collectCommand(text: string, previous: readonly string[] = []): readonly string[] {
  const isEmpty = /^([\w.-]+=)?\s*$/.test(text);
  if (isEmpty || text.startsWith('-'))
    throw new InvalidArgumentError(adaptExample(simulatorMessages().programFlag.noCommand));
  return [...previous, text];
}
