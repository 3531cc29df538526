import { expect, test } from 'vitest';
import { WorkerPool } from '../../../../../src/library/explore/workers/worker-pool.ts';
import { selectNodeOptions, type WorkerListener } from '../../../../../src/library/explore/workers/worker-process.ts';

const mebibyte = 1024 * 1024;

/** Sizes are in MiB. */
function createPool(size: number, limit: number) {
  const main = { size: 300 };
  const started: { bytes: number; isIdle: boolean; isStopped: boolean; listener: WorkerListener }[] = [];
  const pool = new WorkerPool({
    size,
    start: (listener) => {
      const worker = {
        bytes: 0,
        isIdle: false,
        isStopped: false,
        listener,
        perform: () => {},
        cancel: () => {},
        stop: async () => {
          worker.isStopped = true;
        },
      };
      started.push(worker);
      return worker;
    },
    readOwnBytes: () => main.size * mebibyte,
    findMaxBytes: () => limit * mebibyte,
    onChange: () => {},
  });
  const describe = () => ({ stopped: started.map(({ isStopped }) => isStopped), affordable: pool.affordableCount });
  return { pool, main, started, describe };
}

test.each([
  { size: 7, limit: 8000, subtests: 2, count: 2, affordable: null },
  { size: 3, limit: 8000, subtests: 20, count: 3, affordable: null },
  { size: 7, limit: 1536, subtests: 20, count: 2, affordable: 3 },
  { size: 7, limit: 512, subtests: 20, count: 0, affordable: 1 },
])(
  'starts $count of $size workers for $subtests subtests in $limit MiB',
  ({ size, limit, subtests, count, affordable }) => {
    const { pool, describe } = createPool(size, limit);
    pool.grow(subtests);
    expect(describe()).toEqual({ stopped: Array(count).fill(false), affordable });
  },
);

test('stops workers for good as the main process grows, idle ones first', () => {
  const { pool, main, started, describe } = createPool(2, 1536);
  pool.grow(9);
  for (const [index, worker] of started.entries())
    Object.assign(worker, { bytes: 400 * mebibyte, isIdle: index === 0 });
  const states = [600, 700, 1500, 300].map((size) => {
    main.size = size;
    pool.shrinkToFit();
    pool.grow(9);
    return describe();
  });
  expect(states).toEqual([
    { stopped: [false, false], affordable: null },
    { stopped: [true, false], affordable: 2 },
    { stopped: [true, true], affordable: 1 },
    { stopped: [true, true], affordable: 1 },
  ]);
  expect(() => pool.checkHealth()).not.toThrow();
});

test('a worker that the system refuses is no error, but one that dies is', () => {
  const { pool, started } = createPool(2, 8000);
  pool.grow(9);
  started[0]?.listener.onSpawnFailure();
  pool.grow(9);
  pool.checkHealth();
  expect(started).toHaveLength(2);
  started[1]?.listener.onDeath('SIGABRT', 'noise\nFATAL ERROR: out of memory\n 1: 0xb8');
  expect(() => pool.checkHealth()).toThrow(
    'a worker of the search ended unexpectedly (signal SIGABRT), so there is no verdict.\n  FATAL ERROR: out of memory\n',
  );
});

test("a worker gets Node's options, except those that choose what to run", () => {
  const options = '--import tsx --input-type module -e code --test-reporter=tap --inspect-port 0 --conditions=dev';
  expect(selectNodeOptions(options.split(' '))).toEqual(['--import', 'tsx', '--conditions=dev']);
});
