import { relative } from 'node:path';
import { launchCommand } from '../../common/api/launcher.ts';
import { formatDuration } from '../../common/base/time.ts';
import { quoteArgument, quoteHandlerCommand } from '../../common/text/shell.ts';
import { localServer } from '../../servers/local-postgres/option.ts';
import type { LimitOptions } from '../../servers/postgres/limit-options.ts';

const userVariableName = /^(?!npm_)[a-z]\w*$/i;
const fromFirstQuestionMark = /\?(.*)/s;
const userAndPassword = /(\/\/[^:]*):.*@/s;

interface RepeatedFlags extends LimitOptions {
  readonly program?: readonly string[] | undefined;
  readonly module?: readonly string[] | undefined;
  readonly entry?: readonly (readonly [process: string, path: string])[] | undefined;
  readonly programTimeout?: number | undefined;
  readonly env?: readonly string[] | undefined;
  readonly keepWrites?: readonly string[] | undefined;
  readonly isolate?: boolean | undefined;
  readonly postgres?: string | undefined;
  readonly lang?: string | undefined;
  readonly course?: string | undefined;
}

/**
 * Builds a command to suggest to the user. It starts inbox-sim the same way as the current command, with the same
 * course, programs, server, limits and language. The caller quotes `args`.
 */
export function suggestCommand(args: string, flags: RepeatedFlags, env = process.env): string {
  const { postgres, statementTimeout, scenarioTimeout, memoryLimit, maxRows, lang } = flags;
  // A package script runs in its package's folder, wherever the user started it.
  const folder = env.INIT_CWD ? relative(env.INIT_CWD, process.cwd()) : '';
  const command = [
    launchCommand(env),
    args,
    ...flagArguments({ course: flags.course }),
    ...(flags.program ?? []).flatMap((program) => ['--program', quoteHandlerCommand(program)]),
    ...(flags.env ?? []).flatMap((name) => ['--env', quoteArgument(name)]),
    ...(flags.keepWrites ?? []).flatMap((path) => ['--keep-writes', pathArgument(path)]),
    ...(flags.isolate === false ? ['--no-isolate'] : []),
    ...(flags.module ?? []).flatMap((path) => ['--module', pathArgument(path)]),
    ...(flags.entry ?? []).flatMap((entry) => ['--entry', quoteArgument(entry.join('='))]),
    ...(postgres === undefined ? [] : ['--postgres', serverArgument(postgres, env)]),
    ...flagArguments({
      'program-timeout': flags.programTimeout && formatDuration(flags.programTimeout),
      'statement-timeout': statementTimeout && formatDuration(statementTimeout),
      'scenario-timeout': scenarioTimeout && formatDuration(scenarioTimeout),
      'memory-limit': memoryLimit,
      'max-rows': maxRows,
      lang,
    }),
  ].join(' ');
  return folder === '' ? command : commandInFolder(folder, command);
}

/**
 * Wraps a command so that it runs in `folder`. A subshell keeps the user's working directory unchanged for the next
 * command.
 */
export function commandInFolder(folder: string, command: string): string {
  const path = pathArgument(folder);
  if (process.platform !== 'win32') return `(cd ${path} && ${command})`;
  const line = `cd /d ${path} && ${command}`;
  if (!line.includes('"')) return `cmd /c "${line}"`;
  // cmd and PowerShell nest quotes differently. `start` needs no outer quotes, but its command ignores Ctrl-C.
  // Its first quoted argument is a window title, and PowerShell keeps the quotes only around a space.
  return `cmd /c start "inbox-sim command" /b /wait /d ${path} cmd /c ${command}`;
}

/** `--name value` for each flag that has a value. */
export function flagArguments(flags: Readonly<Record<string, string | number | undefined>>): string[] {
  return Object.entries(flags).flatMap(([name, value]) =>
    value === undefined ? [] : [`--${name}`, quoteArgument(String(value))],
  );
}

/** Quotes a path, and keeps it from looking like an option. */
export function pathArgument(path: string): string {
  return quoteArgument(path.startsWith('-') ? `./${path}` : path);
}

/**
 * Formats the `--postgres` value without leaking a password into logs. Uses the environment variable that holds the
 * URL, or else omits the password.
 */
function serverArgument(url: string, env: NodeJS.ProcessEnv): string {
  if (url === localServer) return url;
  // The variables of a package manager are not set in the user's shell.
  const variable = Object.keys(env)
    .sort()
    .find((name) => env[name] === url && userVariableName.test(name));
  // cmd and PowerShell have no common syntax for a variable.
  if (variable && process.platform !== 'win32') return `"$${variable}"`;
  return quoteArgument(withoutPassword(url));
}

function withoutPassword(url: string): string {
  const [base = '', query = ''] = url.trim().split(fromFirstQuestionMark);
  const isPassword = (parameter: string) =>
    [...new URLSearchParams(parameter).keys()].some((key) => /password/i.test(key));
  const parameters = query.split('&').filter((parameter) => parameter !== '' && !isPassword(parameter));
  const safeBase = base.replace(userAndPassword, '$1@');
  return parameters.length > 0 ? `${safeBase}?${parameters.join('&')}` : safeBase;
}
