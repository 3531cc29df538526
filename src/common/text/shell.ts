// Commands for the user's shell. They differ between platforms, so they must not reach stored output.

import { platform } from '#platform';
import { escapeControlChars, quoteForPosix } from './visible.ts';
import { quoteForWindows, toSingleQuotes, toWindowsExample } from './windows-shell.ts';

export function quoteArgument(text: string): string {
  return platform.isWindows() ? quoteForWindows(escapeControlChars(text)) : quoteForPosix(text);
}

/** Quotes a whole handler command as the argument of `check` or `--program`. */
export function quoteHandlerCommand(command: string): string {
  return quoteArgument(platform.isWindows() ? toSingleQuotes(command) : command);
}

/** Adapts an example in the help, a message or a course file, which is written for a POSIX shell. */
export function adaptExample(text: string): string {
  return platform.isWindows() ? toWindowsExample(text) : text;
}
