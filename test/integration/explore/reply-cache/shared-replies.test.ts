import { readFileSync } from 'node:fs';
import { afterAll, expect, test, vi } from 'vitest';
import { BackingServer } from '../../../../src/explore/reply-cache/backing-server.ts';
import { SharedReplies } from '../../../../src/explore/reply-cache/shared-replies.ts';
import { resolveBound } from '../../../../src/explore/search-scenario.ts';
import { explored, type Wanted } from '../../../support/explore.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const readDesign = (name: string) => readFileSync(`test/support/conditions/textbook/${name}.yaml`, 'utf8');

/** Returns the result of a search, and the number of queries that reached PostgreSQL. */
async function search(source: string, wanted: Partial<Wanted>) {
  using run = vi.spyOn(BackingServer.prototype, 'run');
  const exploration = await explored(server, source, { bound: resolveBound({}), maxDepth: 1, ...wanted });
  const { ends, cells, states, executedSchedules, queries, counterexample } = exploration;
  const result = { ends, cells, states, executedSchedules, queries, example: counterexample?.text };
  return { result, sent: run.mock.calls.length };
}

test.each(['check-then-insert.wrong', 'lost-update.wrong', 'lease.right'])(
  'the search of %s has the same result after another one, and sends fewer queries',
  async (name) => {
    const source = readDesign(name);
    const sharedReplies = new SharedReplies();
    const alone = await search(source, { processes: 2 });
    await search(source, { sharedReplies });
    const second = await search(source, { processes: 2, sharedReplies });
    const repeated = await search(source, { processes: 2, sharedReplies });
    expect([second.result, repeated.result]).toEqual([alone.result, alone.result]);
    expect([second.sent < alone.sent, repeated.sent < second.sent]).toEqual([true, true]);
  },
);

test('a search gets no reply from one with another schema', async () => {
  const source = readDesign('check-then-insert.wrong');
  const withKey = source.replace('payments (event_id text', '$& PRIMARY KEY');
  const sharedReplies = new SharedReplies();
  expect(withKey).not.toBe(source);
  await search(source, { processes: 2, sharedReplies });
  expect(await search(withKey, { processes: 2, sharedReplies })).toEqual(await search(withKey, { processes: 2 }));
});
