import { afterAll, expect, test } from 'vitest';
import { CachingServer } from '../../../../src/explore/reply-cache/caching-server.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

type Statements = readonly (readonly [session: string, text: string])[];

/** Whether both sequences of statements lead to the same state. Each session is in a transaction. */
async function merges(one: Statements, other: Statements, sharesRows = false): Promise<boolean> {
  const caching = new CachingServer(server);
  caching.setSqlTraits({ observesSessions: false, locksTables: false, sharesRows });
  const states: number[] = [];
  for (const statements of [one, other]) {
    await caching.reset();
    const database = await caching.createDatabase(
      'd',
      'CREATE TABLE t AS SELECT id, 0 AS n FROM (VALUES (1), (2)) v (id)',
    );
    const sessions = new Map(['a', 'b'].map((name) => [name, database.session(name)]));
    for (const session of sessions.values()) await session.begin();
    for (const [name, text] of statements) await sessions.get(name)?.execute(text);
    states.push(caching.state);
  }
  return states[0] === states[1];
}

const update = ['a', 'UPDATE t SET n = n + 1 WHERE id = 1'] as const;

test('the order in which transactions began matters only if a row lock can be shared', async () => {
  const otherUpdate = ['b', 'UPDATE t SET n = n + 1 WHERE id = 2'] as const;
  const orders = [
    [update, otherUpdate],
    [otherUpdate, update],
  ] as const;
  expect([await merges(...orders), await merges(...orders, true)]).toEqual([true, false]);
});

test.each([
  ['updates the row after a commit', 'UPDATE t SET n = n + 1 WHERE id = 1', 'COMMIT', true],
  ['updates the row after a rollback', 'UPDATE t SET n = 7 WHERE id = 1 AND n = 0', 'ROLLBACK', true],
  ['locks the row and skips it', 'UPDATE t SET n = 7 WHERE id = 1 AND n = 0', 'COMMIT', false],
  ['updates one row and skips another', 'UPDATE t SET n = 7 WHERE n = 0', 'COMMIT', false],
])('a wait is forgotten only if it leaves no extra lock: a waiter that %s', async (_, text, end, isForgotten) => {
  const waiter = ['b', text] as const;
  expect(await merges([update, waiter, ['a', end]], [update, ['a', end], waiter])).toBe(isForgotten);
});
