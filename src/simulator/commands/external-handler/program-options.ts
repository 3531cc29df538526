// Keep the imports of this file light: help loads it.

import { InvalidArgumentError, Option } from 'commander';
import { limits } from '../../../common/base/limits.ts';
import { formatDuration } from '../../../common/base/time.ts';
import { UsageError } from '../../../common/model/errors.ts';
import { adaptExample } from '../../../common/text/shell.ts';
import { parseTimeout } from '../../../terminal/flag-parsers.ts';
import { simulatorMessages } from '../../messages/simulator-messages.ts';
import type { ModuleFlags } from '../module-flags.ts';

/** How to run an external handler. */
export interface HandlerFlags {
  /** In milliseconds. */
  readonly programTimeout?: number | undefined;
  /** The names of the variables to pass. */
  readonly env?: readonly string[] | undefined;
  readonly keepWrites?: readonly string[] | undefined;
  /** False with `--no-isolate`. */
  readonly isolate?: boolean | undefined;
}

export interface ProgramFlags extends ModuleFlags, HandlerFlags {
  /** Each `[process=]COMMAND` as the user typed it. */
  readonly program?: readonly string[] | undefined;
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

export function envOption(): Option {
  return new Option('--env <name>', simulatorMessages().programFlag.envHelp).argParser(collectVariable);
}

export function noIsolateOption(): Option {
  return new Option('--no-isolate', simulatorMessages().programFlag.noIsolateHelp);
}

function collectCommand(text: string, previous: readonly string[] = []): readonly string[] {
  const isEmpty = /^([\w.-]+=)?\s*$/.test(text);
  if (isEmpty || text.startsWith('-'))
    throw new InvalidArgumentError(adaptExample(simulatorMessages().programFlag.noCommand));
  return [...previous, text];
}

function collectVariable(name: string, previous: readonly string[] = []): readonly string[] {
  const { envTakesName, envNotSet } = simulatorMessages().programFlag;
  // Commander would quote the argument, and with it the value.
  if (name.includes('=')) throw new UsageError(`--env: ${adaptExample(envTakesName)}`);
  if (typeof process.env[name] !== 'string') throw new InvalidArgumentError(envNotSet);
  return [...previous, name];
}
