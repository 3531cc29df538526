import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { splitShellWords } from '../../../common/text/shell-words.ts';

/** Starts the user's browser, and calls `onFailure` if that does not work. */
export function openBrowser(address: string, onFailure: () => void): void {
  const [command, ...args] = browserCommand(address, process.env, process.platform);
  if (command === undefined) return;
  // Detached, so that Ctrl-C stops only the server.
  spawn(command, args, { stdio: 'ignore', detached: true })
    .on('error', onFailure)
    .on('exit', (code) => {
      if (code) onFailure();
    })
    .unref();
}

/** BROWSER is a path, or a command in which `%s` stands for the URL. For `none`, returns an empty command. */
export function browserCommand(address: string, environment: NodeJS.ProcessEnv, system: NodeJS.Platform): string[] {
  const browser = environment.BROWSER?.trim();
  if (browser === 'none') return [];
  if (browser) {
    const parts = existsSync(browser) ? [browser] : splitShellWords(protectBackslashes(browser));
    return browser.includes('%s') ? parts.map((part) => part.replaceAll('%s', address)) : [...parts, address];
  }
  if (system === 'win32' || environment.WSL_DISTRO_NAME)
    return ['rundll32.exe', 'url.dll,FileProtocolHandler', address];
  return [system === 'darwin' ? 'open' : 'xdg-open', address];
}

/** A backslash belongs to a Windows path here, and escapes nothing. In single quotes, it is literal already. */
function protectBackslashes(command: string): string {
  const quotedTextOrBackslash = /"[^"]*"|'[^']*'|\\/g;
  return command.replace(quotedTextOrBackslash, (text) =>
    text.startsWith("'") ? text : text.replaceAll('\\', '\\\\'),
  );
}
