import { afterEach, expect, test } from 'vitest';
import { enableYielding, yieldIfDue } from '../../../../src/common/base/event-loop.ts';
import { play, smallWorld } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

afterEach(() => enableYielding(null));

/** A host whose clock advances by `milliseconds` on each read. */
function machine(milliseconds: number) {
  let now = 0;
  const host = {
    turns: 0,
    milliseconds: () => {
      now += milliseconds;
      return now;
    },
    nextTurn: () => {
      host.turns++;
      return new Promise<void>((resolve) => setImmediate(resolve));
    },
  };
  return host;
}

test('the work yields to the event loop after 50 ms, and not before', async () => {
  const host = machine(10);
  enableYielding(host);
  for (let work = 0; work < 50; work++) await yieldIfDue();
  expect(host.turns).toBeGreaterThanOrEqual(8);
  expect(host.turns).toBeLessThanOrEqual(10);
});

test('a run gives the same result if it yields before each operation', async () => {
  const server = openServer();
  const text = smallWorld(
    '  - publisher: {produce: {event: e1, count: 3}}\n  - run: {process: p, until: idle}\n  - advance: 1m',
  );
  const { trace } = await play(server, text);
  const host = machine(1000);
  enableYielding(host);
  expect((await play(server, text)).trace).toEqual(trace);
  expect(host.turns).toBeGreaterThan(10);
  await server.close();
});
