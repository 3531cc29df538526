import { CommanderError } from 'commander';
import { setLanguage } from '../common/messages/language.ts';
import { ModuleStopped, SetupAborted, UsageError } from '../common/model/errors.ts';
import { LANGUAGES } from '../common/model/text.ts';
import { setCustomCourse } from '../simulator/catalog/current-course.ts';
import { endCommand } from '../terminal/command-end.ts';
import { exitCodes } from '../terminal/exit-codes.ts';
import { helpLanguage } from '../terminal/help.ts';
import { resetInterrupts } from '../terminal/interrupt.ts';
import { writeStderr } from '../terminal/stderr.ts';
import { bugText } from '../terminal/version.ts';
import { createCommandLine } from './program.ts';

const menuOptionPattern = /^--(?:no-progress|plain|(?:lang|course)(?:=.*)?)$/;

/**
 * Runs a command and returns its exit code, also after an error. One process may run several commands in sequence, but
 * not concurrently: they share the language, the course and the standard streams.
 */
export async function runCommand(args: readonly string[]): Promise<number> {
  setLanguage(helpLanguage(args));
  resetInterrupts();
  let code: number = exitCodes.success;
  const program = createCommandLine((result) => {
    code = result;
  });
  try {
    await program.parseAsync(withDefaultCommand(args), { from: 'user' });
    return code;
  } catch (error) {
    if (error instanceof CommanderError && error.code === 'commander.unknownCommand') {
      const { suggestMissingCommand } = await import('./missing-command.ts');
      writeStderr((await suggestMissingCommand(program.args)) ?? '');
    }
    return reportError(error);
  } finally {
    await endCommand();
    setCustomCourse(null);
  }
}

/** Without a command, inbox-sim opens the menu. But `--lang ru --help` asks for the general help, not the menu's. */
function withDefaultCommand(args: readonly string[]): readonly string[] {
  const [first, language, ...rest] = splitLeadingLangFlag(args);
  const startsWithLanguage = first === '--lang' && LANGUAGES.some((known) => known === language);
  const asksForHelp = rest[0] === 'help' || rest.includes('--help') || rest.includes('-h');
  if (startsWithLanguage && asksForHelp) return rest;
  const optionCount = menuOptionCount(args);
  const command = args[optionCount];
  if (optionCount === 0 && command !== undefined) return args;
  if (command === undefined || command.startsWith('-')) return ['menu', ...args];
  return [command, ...args.slice(0, optionCount), ...args.slice(optionCount + 1)];
}

/** Turns a leading `--lang=ru` into `--lang ru`. */
function splitLeadingLangFlag(args: readonly string[]): readonly string[] {
  const [first, ...rest] = args;
  return first?.startsWith('--lang=') ? ['--lang', first.slice('--lang='.length), ...rest] : args;
}

/**
 * Counts the leading arguments that are menu options. If a command follows, they are passed to that command instead.
 */
function menuOptionCount(args: readonly string[]): number {
  let count = 0;
  while (menuOptionPattern.test(args[count] ?? '')) {
    const hasSeparateValue = args[count] === '--lang' || args[count] === '--course';
    count += hasSeparateValue ? 2 : 1;
  }
  return count;
}

/** Returns the exit code. Commander has already printed its own errors. */
function reportError(error: unknown): number {
  if (error instanceof CommanderError) return error.exitCode === 0 ? exitCodes.success : exitCodes.usage;
  if (error instanceof UsageError || error instanceof SetupAborted) {
    writeStderr(`inbox-sim: ${error.message}\n`);
    if (error instanceof ModuleStopped && error.failure.kind === 'defect') return exitCodes.unexpected;
    return error instanceof UsageError ? exitCodes.usage : exitCodes.inconclusive;
  }
  writeStderr(`inbox-sim: ${bugText(error)}\n`);
  return exitCodes.bug;
}
