import { expect, test } from 'vitest';
import { countUsableCores, readMemoryLimit } from '../../../../src/common/platform/node/machine.js';

const own = '/proc/self/cgroup';

test.each<[string, Record<string, string>, number]>([
  ['no control groups', {}, 8],
  ['no quota', { [own]: '0::/\n', '/sys/fs/cgroup/cpu.max': 'max 100000\n' }, 8],
  ['a container', { [own]: '0::/\n', '/sys/fs/cgroup/cpu.max': '250000 100000\n' }, 2],
  ['less than a core', { [own]: '0::/\n', '/sys/fs/cgroup/cpu.max': '50000 100000\n' }, 1],
  ['a quota of a parent', { [own]: '0::/ci/job\n', '/sys/fs/cgroup/ci/cpu.max': '300000 100000\n' }, 3],
  [
    'version 1',
    { '/sys/fs/cgroup/cpu/cpu.cfs_quota_us': '400000\n', '/sys/fs/cgroup/cpu/cpu.cfs_period_us': '100000\n' },
    4,
  ],
  [
    'version 1 and a quota of its own group',
    {
      [own]: '5:cpuset:/\n4:cpu,cpuacct:/ci/job\n',
      '/sys/fs/cgroup/cpu/ci/job/cpu.cfs_quota_us': '300000\n',
      '/sys/fs/cgroup/cpu/ci/job/cpu.cfs_period_us': '100000\n',
    },
    3,
  ],
  [
    'version 1 without a quota',
    { '/sys/fs/cgroup/cpu/cpu.cfs_quota_us': '-1\n', '/sys/fs/cgroup/cpu/cpu.cfs_period_us': '100000\n' },
    8,
  ],
])('the usable cores of 8, with %s', (_, files, count) => {
  expect(countUsableCores((path) => files[path] ?? '', 8)).toBe(count);
});

test.each<[string, Record<string, string>, number]>([
  ['no control groups', {}, Number.POSITIVE_INFINITY],
  [
    'only a soft limit',
    { [own]: '0::/\n', '/sys/fs/cgroup/memory.max': 'max\n', '/sys/fs/cgroup/memory.high': '1000\n' },
    Number.POSITIVE_INFINITY,
  ],
  [
    'a lower limit of a parent',
    { [own]: '0::/ci/job\n', '/sys/fs/cgroup/ci/memory.max': '2000\n', '/sys/fs/cgroup/ci/job/memory.max': '3000\n' },
    2000,
  ],
  ['version 1', { [own]: '3:memory:/ci/job\n', '/sys/fs/cgroup/memory/ci/memory.limit_in_bytes': '4000\n' }, 4000],
])('the memory limit, with %s', (_, files, bytes) => {
  expect(readMemoryLimit((path) => files[path] ?? '')).toBe(bytes);
});
