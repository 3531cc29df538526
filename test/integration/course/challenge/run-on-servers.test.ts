import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { platform } from '#platform';
import { runOnServers, type Task } from '../../../../src/course/challenge/run-on-servers.ts';
import type { DatabaseServer } from '../../../../src/servers/postgres/database.ts';

beforeEach(() => {
  vi.useFakeTimers();
  vi.spyOn(platform.host, 'setTimer').mockImplementation((milliseconds, callback) => {
    const timer = setTimeout(callback, milliseconds);
    return () => clearTimeout(timer);
  });
});
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

/** Each task is its result and its duration in seconds. Returns what happened, in order. */
async function run(plan: readonly (readonly [string, number])[], serverCount: number, brokenServer = 0) {
  const log: string[] = [];
  const servers: DatabaseServer[] = [];
  const createServer = () => {
    const number = servers.length + 1;
    const reset = async () => {
      if (number === brokenServer) throw new Error('cannot start');
    };
    const server = { reset, close: async () => void log.push(`close ${number}`) } as DatabaseServer;
    servers.push(server);
    return server;
  };
  const tasks = plan.map(
    ([name, seconds]): Task<string> =>
      async (server, signal) => {
        log.push(`${name} on ${servers.indexOf(server) + 1}`);
        await new Promise((resolve) => {
          setTimeout(resolve, seconds * 1000);
          signal.addEventListener('abort', resolve);
        });
        if (signal.aborted) log.push(`${name} aborted`);
        if (name === 'error') throw new Error(name);
        return name;
      },
  );
  const results = runOnServers(tasks, createServer(), {
    isFinal: (name) => name.startsWith('lost'),
    openServer: () => (servers.length < serverCount ? createServer() : null),
  }).catch((error: Error) => `thrown: ${error.message}`);
  await vi.advanceTimersByTimeAsync(60_000);
  return { results: await results, log };
}

const rest = [
  ['x', 9],
  ['y', 9],
  ['z', 9],
] as const;

test('the first final result in order wins, even if a later one arrives earlier', async () => {
  const plan = [['lost-a', 5], ['lost-b', 1], ...rest] as const;
  expect([await run(plan, 1), await run(plan, 2)]).toEqual([
    { results: ['lost-a'], log: ['lost-a on 1'] },
    { results: ['lost-a'], log: ['lost-a on 1', 'lost-b on 2', 'close 2'] },
  ]);
});

test('a final result aborts the later tasks, and their errors do not matter', async () => {
  expect(await run([['lost', 5], ['error', 9], ...rest], 2)).toEqual({
    results: ['lost'],
    log: ['lost on 1', 'error on 2', 'error aborted', 'close 2'],
  });
});

test('an error is thrown once the earlier tasks have passed', async () => {
  expect(await run([['a', 5], ['error', 1], ...rest], 2)).toEqual({
    results: 'thrown: error',
    log: ['a on 1', 'error on 2', 'close 2'],
  });
});

test('short work, few tasks and a server that cannot start all stay on the first server', async () => {
  const quick = ['a', 'b', 'c', 'd'].map((name) => [name, 0.1] as const);
  const logs = [await run(quick, 2), await run(rest, 2), await run([['a', 5], ...rest], 2, 2)].map(({ log }) => log);
  expect(logs).toEqual([
    ['a on 1', 'b on 1', 'c on 1', 'd on 1'],
    ['x on 1', 'y on 1', 'z on 1'],
    ['a on 1', 'x on 1', 'y on 1', 'z on 1', 'close 2'],
  ]);
});
