// The syntax that cmd, Windows PowerShell 5.1 and PowerShell 7 share. A process cannot reliably tell which one started it.

/**
 * Quotes one argument, if necessary. `$name` and a backtick have no escape that both shells accept. They are escaped for
 * PowerShell, which could otherwise execute part of a file name.
 */
export function quoteForWindows(text: string): string {
  if (/^[\p{L}\p{N}_./\\:+=-]+$/u.test(text)) return text;
  const backslashesBeforeQuote = /\\+(?="|$)/g;
  const specialInPowerShell = /[`“”„]|\$(?=[\p{L}\p{N}_?^$:{(])/gu;
  const escaped = text
    .replace(backslashesBeforeQuote, '$&$&')
    .replaceAll('"', '""')
    .replace(specialInPowerShell, '`$&');
  return `"${escaped}"`;
}

/** Rewrites the single quotes and `/dev/null` arguments of a simple POSIX command. */
export function toWindowsExample(text: string): string {
  return toDoubleQuotes(text).replace(/(?<=[^>] )\/dev\/null(?!\S)/g, 'NUL');
}

/** Prepares a handler command for cmd, which accepts neither single quotes nor `./` before the program name. */
export function toCmdSyntax(command: string): string {
  return toDoubleQuotes(command).replace(/^\.\.?\/\S+/, (program) => program.replaceAll('/', '\\'));
}

/**
 * Windows PowerShell 5.1 drops double quotes inside an argument, so we print a handler command with single quotes,
 * provided that {@link toCmdSyntax} restores it.
 */
export function toSingleQuotes(command: string): string {
  const rewritten = command.replaceAll('"', "'");
  return toDoubleQuotes(rewritten) === command ? rewritten : command;
}

/** Skips apostrophes inside a word or inside double quotes. */
function toDoubleQuotes(text: string): string {
  const quotedArgument = /"[^"]*"|(?<=^|[\s=])'([^'"]*)'(?![\p{L}\p{N}])/gu;
  return text.replace(quotedArgument, (match, quoted?: string) => (quoted === undefined ? match : `"${quoted}"`));
}
