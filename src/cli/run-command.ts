import { CommanderError } from 'commander';
import { NothingPlayed, UsageError } from '../app/errors.js';
import { setLanguage } from '../app/words.js';
import { LANGUAGES } from '../model/text.js';
import { exitCodes } from './exit.js';
import { helpLanguage } from './help.js';
import { forgetInterrupts } from './interrupt.js';
import { commandLine } from './program.js';
import { writeStderr } from './stderr.js';
import { bugText } from './version.js';

/**
 * Runs the command that `args` name and returns its exit code, whatever goes wrong. One process may run several commands
 * one after another, but not at the same time: they share the language and the standard streams.
 */
export async function runCommand(args: readonly string[]): Promise<number> {
  setLanguage(helpLanguage(args));
  forgetInterrupts();
  let code: number = exitCodes.asAnnounced;
  const program = commandLine((result) => {
    code = result;
  });
  try {
    await program.parseAsync(withDefaultCommand(args), { from: 'user' });
    return code;
  } catch (error) {
    return explain(error);
  }
}

/** Without a command, inbox-sim opens the menu. But `--lang ru --help` asks for the general help, not the menu's. */
function withDefaultCommand(args: readonly string[]): readonly string[] {
  const [first, language, ...rest] = args;
  const startsWithLanguage = first === '--lang' && LANGUAGES.some((known) => known === language);
  if (startsWithLanguage && (rest[0] === 'help' || rest.includes('--help') || rest.includes('-h'))) return rest;
  return first === undefined || ['--no-progress', '--plain', '--lang'].includes(first) ? ['menu', ...args] : args;
}

/** Tells the user what went wrong; returns the exit code. */
function explain(error: unknown): number {
  if (error instanceof CommanderError) return error.exitCode === 0 ? exitCodes.asAnnounced : exitCodes.usage;
  if (error instanceof UsageError || error instanceof NothingPlayed) {
    writeStderr(`inbox-sim: ${error.message}\n`);
    return error instanceof UsageError ? exitCodes.usage : exitCodes.inconclusive;
  }
  writeStderr(`inbox-sim: ${bugText(error)}\n`);
  return exitCodes.bug;
}
