import { existsSync, mkdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { UsageError } from '../../../app/errors.js';
import { fileErrorText, words } from '../../../app/words.js';
import { visible } from '../../../report/text/visible.js';
import { fileOutput, type Output } from '../../output.js';
import { isYaml } from '../../scenario-paths.js';
import { isSnapshotPath } from './snapshot-files.js';

/** How the output of each reporter begins. */
const reportStart = /^(?:$|[✓✗○] |<\?xml |TAP version |::(?:error|warning)|\{\s*"format": "inbox-sim\/test")/;

/**
 * Opens the file of a reporter, and creates its folder.
 * @throws UsageError if the file is not writable, or if the report would replace a snapshot, a scenario or SQL.
 */
export function openReportFile(file: string, inputs: readonly string[]): Output {
  const name = visible(file);
  try {
    const stats = statSync(file, { throwIfNoEntry: false });
    if (stats?.isDirectory() || /[/\\]$/.test(file)) throw new UsageError(words().reportIsFolder(name));
    const paths = [resolve(file), ...(stats?.isFile() ? [realpathSync(file)] : [])];
    if (paths.some(isSnapshotPath)) throw new UsageError(words().reportIsSnapshot(name));
    if (!existsSync(dirname(file))) mkdirSync(dirname(file), { recursive: true });
    const output = fileOutput(file, inputs);
    // `inputs` lacks the scenarios that were not named, and the SQL files of invalid ones.
    const mayBeSource = stats?.isFile() && paths.some((path) => isYaml(path) || /\.sql$/i.test(path));
    if (mayBeSource && !reportStart.test(readFileSync(file, 'utf8')))
      throw new UsageError(words().reportIsSource(name));
    return output;
  } catch (error) {
    throw error instanceof UsageError ? error : new UsageError(words().cannotWrite(name, fileErrorText(error)));
  }
}
