import { once } from 'node:events';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ProcessTree } from '../../../../src/common/processes/process-tree.ts';
import { ProcessGroup } from '../../../../src/simulator/commands/external-handler/process-group.ts';
import { usePlatform } from './use-platform.ts';

async function startProgram(): Promise<ProcessGroup> {
  const command = `"${process.execPath}" -e "console.log(1); process.stdin.resume()"`;
  const group = new ProcessGroup(command, process.env, undefined);
  onTestFinished(() => {
    vi.useRealTimers();
    vi.restoreAllMocks();
    vi.unstubAllEnvs();
    group.child.stdin.destroy();
  });
  await once(group.child.stdout, 'data');
  return group;
}

test('the shell of a handler is killed directly if taskkill fails', { timeout: 20_000 }, async () => {
  const group = await startProgram();
  usePlatform('win32');
  vi.stubEnv('PATH', '');
  group.kill();
  await group.ended;
  expect({ hasExited: (group.child.exitCode ?? group.child.signalCode) !== null }).toEqual({ hasExited: true });
});

test('the wait for a handler that cannot be killed times out', { timeout: 20_000 }, async () => {
  const group = await startProgram();
  vi.spyOn(ProcessTree.prototype, 'signal').mockImplementation(() => {});
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  group.kill();
  vi.runAllTimers();
  expect(await group.ended).toEqual({ code: null, signal: 'SIGKILL' });
});
