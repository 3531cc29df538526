import fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { present } from '../../../../src/common/base/assert.js';
import {
  type DatabaseServer,
  EngineRefusal,
  type Session,
  type SessionResult,
} from '../../../../src/servers/postgres/database.js';
import { CachingServer } from '../../../../src/simulator/explore/reply-cache/caching-server.js';
import { type Schedule, schedules } from '../../../conformance/differential/schedule.js';
import { begin, schema } from '../../../conformance/differential/schema.js';
import { openServer } from '../../../support/server.js';

/** The tables of the schedules, with their initial rows. */
const definition = [schema, ...begin(schema).slice(1)].join(';\n').replace(/;\s*;/g, ';');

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

/** The replies to a schedule, one per line, until the engine refuses to continue. */
async function repliesTo(server: DatabaseServer, schedule: Schedule): Promise<string[]> {
  await server.reset();
  const database = await server.createDatabase('d', definition);
  const sessions = ['S0', 'S1', 'S2'].map((name) => database.session(name));
  const blocked = new Set<Session>();
  const lines: string[] = [];
  const note = (session: Session, { answer, transaction, changes, resumed }: SessionResult) => {
    if (answer.kind === 'blocked') blocked.add(session);
    for (const each of resumed) blocked.delete(each.session);
    const told = [{ session, answer, transaction, changes }, ...resumed].map(({ session: { name }, ...rest }) => [
      name,
      rest,
    ]);
    lines.push(JSON.stringify(told, (key, value) => (key === 'message' || key === 'position' ? undefined : value)));
  };
  try {
    for (const { session: index, text } of schedule) {
      const session = present(sessions[index], 'session');
      if (!blocked.has(session)) note(session, await session.execute(text));
    }
    for (const session of sessions) {
      if (!blocked.has(session)) note(session, await session.execute('COMMIT'));
    }
  } catch (error) {
    if (!(error instanceof EngineRefusal)) throw error;
    lines.push(error.reason);
  }
  return lines;
}

describe('the reply cache', () => {
  it('answers random schedules as PostgreSQL does, and from the cache the second time', {
    tags: 'slow',
    timeout: 300_000,
  }, async () => {
    let answers = 0;
    const property = fc.asyncProperty(schedules, async (schedule) => {
      const wanted = await repliesTo(plain, schedule);
      expect(await repliesTo(remembered, schedule)).toEqual(wanted);
      const before = remembered.queries;
      expect(await repliesTo(remembered, schedule)).toEqual(wanted);
      expect(remembered.queries).toBe(before);
      answers += wanted.length;
    });
    await fc.assert(property, { numRuns: 30, seed: 20261217 });
    // Different schedules share many of their queries.
    expect(remembered.queries).toBeLessThan(answers);
  });

  it('resumes the longest waiter first, even if the same sessions wait in another order', async () => {
    const insert = "INSERT INTO inbox VALUES ('new') ON CONFLICT DO NOTHING";
    for (const order of [
      [0, 1, 2],
      [0, 2, 1],
    ]) {
      const steps = order.flatMap((session) => ['BEGIN', insert].map((text) => ({ session, text })));
      const schedule: Schedule = [...steps, { session: 0, text: 'ROLLBACK' }];
      expect(await repliesTo(remembered, schedule)).toEqual(await repliesTo(plain, schedule));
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
    const wanted = await repliesTo(plain, schedule);
    remembered.release();
    await asked.reset();
    expect(await repliesTo(remembered, schedule)).toEqual(wanted);
  });
});
