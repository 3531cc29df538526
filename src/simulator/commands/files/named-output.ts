import { type BigIntStats, existsSync, mkdirSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { UsageError } from '../../../common/model/errors.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { cliMessages } from '../../../terminal/messages/cli-messages.ts';
import { fileOutput, type Output, resolveDestination, withWriteError } from '../../../terminal/output.ts';
import { detectProtection, type Protection } from './protection.ts';

export interface ForceFlag {
  readonly force?: boolean | undefined;
}

export interface OutputRules extends ForceFlag {
  /** The files that the command reads. Not even `force` replaces them. */
  readonly inputs: readonly string[];
  /** A protection to bypass, because the caller checked that replacing this file loses nothing. */
  readonly replaces?: Protection | undefined;
  /** Whether to create the file's missing folders, as `--reporter` always does. */
  readonly createsFolders?: boolean;
}

/**
 * Opens the output file given for `flag`.
 * @throws UsageError immediately if the file cannot be written or must not be replaced.
 */
export function openNamedOutput(
  flag: '--out' | '--save' | '--answers' | '--reporter',
  path: string,
  { inputs, force, replaces, createsFolders = flag === '--reporter' }: OutputRules,
): Output {
  const name = escapeControlChars(path);
  withWriteError(path, () => {
    const stats = statSync(path, { throwIfNoEntry: false, bigint: true });
    const looksLikeFolder = path === '' || /[/\\]$/.test(path);
    if (stats?.isDirectory() || looksLikeFolder) throw new UsageError(cliMessages().outIsFolder(name || '.', flag));
    const { names, file } = resolveDestination(path);
    if (file === null) return;
    if (stats && inputs.some((input) => isSameFile(input, stats))) throw new UsageError(cliMessages().outIsInput(name));
    const protection = force ? null : detectProtection(names, file);
    if (protection && protection !== replaces)
      throw new UsageError(cliMessages().needsForce(name, cliMessages().protections[protection]));
    if (createsFolders) mkdirSync(dirname(path), { recursive: true });
  });
  return fileOutput(path);
}

/** Compares inodes rather than paths, because the file system may be case-insensitive. */
function isSameFile(path: string, { dev, ino }: BigIntStats): boolean {
  const stats = existsSync(path) ? statSync(path, { bigint: true }) : null;
  return stats?.dev === dev && stats.ino === ino;
}
