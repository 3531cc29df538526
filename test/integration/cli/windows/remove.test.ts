import fs, { readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { globSync } from 'tinyglobby';
import { expect, test, vi } from 'vitest';
import { fileOutput } from '../../../../src/cli/output.js';
import { removeFolder } from '../../../../src/common/processes/process-reaper.js';
import { inFolder } from '../../../support/cli.js';
import { writeFiles } from '../../../support/write-files.js';
import { usePlatform } from './use-platform.js';

/** Simulates https://github.com/nodejs/node/issues/61067. */
function withBrokenRmSync(use: (folder: string) => Promise<void>): Promise<void> {
  return inFolder(async (folder) => {
    usePlatform('win32');
    const rmSync = vi.spyOn(fs, 'rmSync').mockImplementation(() => {});
    syncBuiltinESMExports();
    try {
      await use(folder);
    } finally {
      rmSync.mockRestore();
      syncBuiltinESMExports();
    }
  });
}

test('an output file is written when rmSync does nothing', () =>
  withBrokenRmSync(async (folder) => {
    const output = fileOutput(join(folder, 'отчёт.txt'));
    output.write('text');
    await output.finish();
    output.abandon();
    expect({ files: readdirSync(folder) }).toEqual({ files: ['отчёт.txt'] });
  }));

test('a folder is removed when rmSync does nothing, and its links are not followed', () =>
  withBrokenRmSync(async (folder) => {
    writeFiles(folder, { 'папка/a/b.txt': '', 'kept/c.txt': '' });
    symlinkSync(join(folder, 'kept'), join(folder, 'папка/link'), 'junction');
    removeFolder(join(folder, 'папка'));
    expect({ left: readdirSync(folder, { recursive: true }) }).toEqual({ left: ['kept', join('kept', 'c.txt')] });
  }));

test('no other shipped file calls rmSync, or cpSync, which has the same bug', () => {
  const cwd = fileURLToPath(new URL('../../../../src', import.meta.url));
  const files = globSync('**/*.ts', { cwd, ignore: ['build.ts', 'build'] });
  const callers = files.filter((file) => /\b(?:rm|cp)Sync\(/.test(readFileSync(join(cwd, file), 'utf8')));
  expect({ callers }).toEqual({ callers: ['common/platform/node/remove.ts'] });
});
