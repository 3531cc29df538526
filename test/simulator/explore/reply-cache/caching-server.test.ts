import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { DatabaseServer } from '../../../../src/servers/postgres/database.js';
import { CachingServer } from '../../../../src/simulator/explore/reply-cache/caching-server.js';
import type { Schedule } from '../../../conformance/differential/schedule.js';
import { schema } from '../../../conformance/differential/schema.js';
import { openServer } from '../../../support/server.js';
import { definitionOf, repliesTo } from './replies.js';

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
