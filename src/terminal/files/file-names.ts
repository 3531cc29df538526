import { existsSync, statSync } from 'node:fs';
import { UsageError } from '../../common/model/errors.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { cliMessages } from '../messages/cli-messages.ts';

/**
 * Node decodes a name as UTF-8, replaces its invalid bytes with U+FFFD, and then cannot open the file. Skipping that
 * file would lose a student's work.
 * @throws UsageError
 */
export function checkNameEncoding(path: string): void {
  if (path.includes('\ufffd') && !existsSync(path))
    throw new UsageError(cliMessages().nameNotUtf8(escapeControlChars(path)));
}

export function isFolder(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}
