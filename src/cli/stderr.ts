import { escapeCiCommands, escapeMultiline } from '../common/text/visible.js';
import { withLauncher } from '../library/launcher.js';

/**
 * Use this for every message to stderr. Messages may quote user input, so it escapes control characters and CI workflow
 * commands.
 */
export function writeStderr(text: string): void {
  process.stderr.write(escapeCiCommands(escapeMultiline(withLauncher(text))));
}
