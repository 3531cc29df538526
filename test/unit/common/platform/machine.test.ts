import { expect, test } from 'vitest';
import { readMemoryLimit } from '../../../../src/common/platform/node/machine.ts';

const own = '/proc/self/cgroup';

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
