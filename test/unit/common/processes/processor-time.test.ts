import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ProcessTree, sumCpuTime } from '../../../../src/common/processes/process-tree.ts';
import { inFolder } from '../../../support/cli.ts';

test('the ps time formats of macOS and Linux are summed for one process group', () => {
  expect({
    macOs: sumCpuTime('   70   0:01.25\n  170   9:00.00\n   70 100:00.50\n', 70),
    linux: sumCpuTime('70 00:01:02\n70 1-01:00:00\n', 70),
    none: sumCpuTime('', 70),
  }).toEqual({ macOs: 6_001_750, linux: 90_062_000, none: 0 });
});

/** For a Linux container without `ps`. Prints the process group and the user CPU time of one process. */
const fallbackPs = (pid: number) => `#!/bin/sh\nset -- $(cat /proc/${pid}/stat)\necho $5 0:$((\${14} / 100))\n`;

test('measures the CPU time of a busy process without /proc', { tags: 'posix' }, () =>
  inFolder(async (folder) => {
    const child = spawn(process.execPath, ['-e', 'while (process.uptime() < 30);'], {
      detached: true,
      stdio: 'ignore',
    });
    onTestFinished(() => void child.kill('SIGKILL'));
    writeFileSync(join(folder, 'ps'), fallbackPs(child.pid!), { mode: 0o755 });
    vi.stubEnv('PATH', `${process.env.PATH}:${folder}`);
    onTestFinished(() => void vi.unstubAllEnvs());
    // This root has no start time, like every root on a system without /proc.
    const tree = new ProcessTree({ pid: child.pid!, mark: 'mark', started: null });
    await expect.poll(() => tree.cpuTime(), { timeout: 20_000, interval: 250 }).toBeGreaterThan(0);
  }),
);
