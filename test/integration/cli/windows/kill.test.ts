import { once } from 'node:events';
import { expect, onTestFinished, test, vi } from 'vitest';
import { RunningCommand } from '../../../../src/common/launch/running-command.ts';
import { ProcessReaper } from '../../../../src/common/processes/process-reaper.ts';
import { ProcessTree } from '../../../../src/common/processes/process-tree.ts';
import { stateOf } from '../../../support/processes.ts';
import { usePlatform } from './use-platform.ts';

async function startProgram() {
  const command = `exec "${process.execPath}" -e "console.log(String(process.pid)); process.stdin.resume()"`;
  const reaper = new ProcessReaper();
  const running = new RunningCommand({ command, cwd: '/', env: {}, commandPrefix: [] }, reaper);
  onTestFinished(() => {
    vi.restoreAllMocks();
    vi.unstubAllEnvs();
    return reaper.close();
  });
  return { running, pid: String(await once(running.pipes!.stdout, 'data')).trim() };
}

test('the shell of a handler is killed directly if taskkill fails', { timeout: 20_000, tags: 'posix' }, async () => {
  const { running, pid } = await startProgram();
  usePlatform('win32');
  vi.stubEnv('PATH', '');
  await running.kill();
  vi.unstubAllEnvs();
  expect(stateOf(pid)).toBe('gone');
});

test('the wait for a handler that cannot be killed times out', { timeout: 20_000, tags: 'posix' }, async () => {
  const { running } = await startProgram();
  vi.spyOn(ProcessTree.prototype, 'signal').mockImplementation(() => {});
  await running.kill();
  expect(await running.ended).toBe(null);
});
