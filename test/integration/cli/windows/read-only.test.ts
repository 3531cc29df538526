import fs, { readFileSync, statSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { isReadOnly } from '../../../../src/simulator/commands/files/protection.ts';
import { fileOutput } from '../../../../src/terminal/output.ts';
import { inFolder } from '../../../support/cli.ts';
import { usePlatform } from './use-platform.ts';

function rejectReadOnly(path: fs.PathLike): void {
  if ((statSync(path).mode & 0o200) === 0) throw Object.assign(new Error('not permitted'), { code: 'EPERM' });
}

function simulateWindowsErrors(): void {
  usePlatform('win32');
  const { renameSync } = fs;
  vi.spyOn(fs, 'accessSync').mockImplementation(rejectReadOnly);
  vi.spyOn(fs, 'renameSync').mockImplementation((from, to) => {
    rejectReadOnly(to);
    renameSync(from, to);
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    vi.restoreAllMocks();
    syncBuiltinESMExports();
  });
}

test('a read-only file is detected, and stays read-only when it is replaced', () =>
  inFolder(async (folder) => {
    const path = join(folder, 'report.txt');
    writeFileSync(path, 'old', { mode: 0o444 });
    simulateWindowsErrors();
    expect(isReadOnly(path)).toBe(true);
    const output = fileOutput(path);
    output.write('new');
    await output.finish();
    expect([readFileSync(path, 'utf8'), isReadOnly(path)]).toEqual(['new', true]);
  }));
