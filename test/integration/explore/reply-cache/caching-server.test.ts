import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { CachingServer } from '../../../../src/explore/reply-cache/caching-server.ts';
import type { DatabaseServer } from '../../../../src/servers/postgres/database.ts';
import type { Schedule } from '../../../support/random-schedules/schedule.ts';
import { schema } from '../../../support/random-schedules/schema.ts';
import { openServer } from '../../../support/server.ts';
import { definitionOf, repliesTo } from './replies.ts';

const definition = definitionOf(schema);

let plain: DatabaseServer;
let asked: DatabaseServer;
let remembered: CachingServer;
beforeAll(() => {
  const limits = { scenarioMilliseconds: 3_600_000 };
  plain = openServer({ limits });
  asked = openServer({ limits });
  remembered = new CachingServer(asked);
});
afterAll(async () => {
  await plain.close();
  await asked.close();
});

describe('the reply cache', () => {
  it('resumes the longest waiter first, even if the same sessions wait in another order', async () => {
    const insert = "INSERT INTO inbox VALUES ('new') ON CONFLICT DO NOTHING";
    for (const order of [
      [0, 1, 2],
      [0, 2, 1],
    ]) {
      const steps = order.flatMap((session) => ['BEGIN', insert].map((text) => ({ session, text })));
      const schedule: Schedule = [...steps, { session: 0, text: 'ROLLBACK' }];
      expect(await repliesTo(remembered, definition, schedule)).toEqual(await repliesTo(plain, definition, schedule));
    }
  });

  it.each(['LOCK TABLE inbox', 'SELECT pg_advisory_xact_lock(1)'])(
    'forgets %s and an injected error at ROLLBACK',
    async (lock) => {
      await remembered.reset();
      const session = (await remembered.createDatabase('d', definition)).session('S0');
      const initial = remembered.state;
      await session.begin();
      await session.execute(lock);
      await session.raise('53200');
      await session.rollback();
      expect(remembered.state).toBe(initial);
    },
  );

  it('merges states with the same sequence values, whichever statements led to them', async () => {
    const caching = new CachingServer(asked);
    const stateAfter = async (steps: readonly (readonly [session: number, text: string])[]) => {
      await caching.reset();
      const database = await caching.createDatabase('d', 'CREATE TABLE a (n int); CREATE TABLE b (id serial)');
      const sessions = [database.session('S0'), database.session('S1')];
      for (const [index, text] of steps) await sessions[index]!.execute(text);
      return caching.state;
    };
    const open = [
      [0, 'BEGIN'],
      [0, 'INSERT INTO a VALUES (1)'],
    ] as const;
    const commit = [1, 'INSERT INTO b DEFAULT VALUES'] as const;
    const skipValue = [1, "SELECT nextval('b_id_seq')"] as const;
    const commitFirst = await stateAfter([commit, ...open]);
    const others = [await stateAfter([...open, commit]), await stateAfter([...open, commit, skipValue])];
    remembered.release();
    expect(others.map((state) => state === commitFirst)).toEqual([true, false]);
  });

  it('still works after other code has used the server', async () => {
    const schedule: Schedule = [
      { session: 0, text: 'BEGIN' },
      { session: 0, text: "INSERT INTO inbox VALUES ('new')" },
    ];
    const wanted = await repliesTo(plain, definition, schedule);
    remembered.release();
    await asked.reset();
    expect(await repliesTo(remembered, definition, schedule)).toEqual(wanted);
  });
});
