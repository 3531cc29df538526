import { setImmediate as tick } from 'node:timers/promises';
import { expect, test } from 'vitest';
import {
  type ConcurrencyLimits,
  type Priority,
  type QueueOptions,
  type RunPermit,
  RunQueue,
} from '../../../../src/verify/run/run-queue.ts';

function turnsWith(limits: Partial<ConcurrencyLimits>) {
  const turns = new RunQueue({ live: 9, working: 9, starting: 9, ...limits });
  const running = new Map<string, { turn: RunPermit; end(): void }>();
  const take = (name: string, priority: Priority = 'usual', wish: QueueOptions = {}) =>
    void turns
      .withPermit(priority, (turn) => new Promise<void>((end) => running.set(name, { turn, end })), wish)
      .then(
        () => running.delete(name),
        () => {},
      );
  return {
    turns,
    take,
    of: (name: string) => running.get(name)!,
    now: () => tick().then(() => [...running.keys()].join(' ')),
  };
}

test('an idle schedule frees its slot, up to the limit on live schedules', async () => {
  const { take, of, now } = turnsWith({ live: 2, working: 1 });
  for (const name of 'abc') take(name);
  expect(await now()).toBe('a');
  of('a').turn.markWaiting();
  expect(await now()).toBe('a b');
  of('b').turn.markWaiting();
  expect(await now()).toBe('a b');
  of('a').end();
  expect(await now()).toBe('b c');
});

test('while this process is busy, a schedule starts only if no other is active', async () => {
  const { take, of, now, turns } = turnsWith({});
  turns.setBusy(true);
  for (const name of 'abcd') take(name);
  expect(await now()).toBe('a');
  of('a').turn.markWaiting();
  expect(await now()).toBe('a b');
  turns.setBusy(false);
  expect(await now()).toBe('a b c d');
});

test('services start a few at a time', async () => {
  const { take, of, now } = turnsWith({ starting: 1 });
  for (const name of 'ab') take(name);
  expect(await now()).toBe('a');
  await of('a').turn.starting(async () => {});
  expect(await now()).toBe('a b');
});

test('an exclusive schedule runs first, once no other is active', async () => {
  const { take, of, now } = turnsWith({ working: 2 });
  for (const name of 'abc') take(name);
  take('alone', 'alone');
  await now();
  of('a').end();
  expect(await now()).toBe('b');
  of('b').turn.markWaiting();
  expect(await now()).toBe('b alone');
  of('alone').turn.markWaiting();
  expect(await now()).toBe('b alone c');
});

test('concurrency grows by one while the CPU is idle, and shrinks when it is saturated', async () => {
  const { take, of, now, turns } = turnsWith({ working: 1 });
  for (const name of 'abcd') take(name);
  turns.setSpareCapacity(true);
  expect(await now()).toBe('a b');
  turns.setSpareCapacity(false);
  of('a').end();
  expect(await now()).toBe('b');
});

test('a low-priority schedule runs last, and a canceled one blocks no others', async () => {
  const { take, of, now } = turnsWith({ working: 2 });
  const end = new AbortController();
  take('a');
  take('alone', 'alone', { signal: end.signal });
  take('again', 'usual', { canBeDeferred: () => true });
  take('b');
  expect(await now()).toBe('a');
  end.abort();
  expect(await now()).toBe('a b');
  of('a').end();
  expect(await now()).toBe('b again');
});
