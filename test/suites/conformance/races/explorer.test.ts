import { readFileSync } from 'node:fs';
import { afterAll, describe, expect, it } from 'vitest';
import { withBlockingLocks } from '../../../../src/servers/postgres/sql/nonblocking-locks.ts';
import { explored } from '../../../support/explore.ts';
import { type Handler, handlers, logRunSql, stateSql } from '../../../support/racing-handlers.ts';
import { openServer } from '../../../support/server.ts';

/** For each handler, how many rounds ended in each state on a real server. `npm run generate:races` writes it. */
const recorded: Record<string, Record<string, number>> = JSON.parse(
  readFileSync(new URL('recorded.json', import.meta.url), 'utf8'),
).states;

const paidTwice = 'payments (1)(1) totals (1,0) runs (done)(done)';
const incrementFailed = 'payments totals (1,1) runs (done)(error)';
const mixedReads = 'payments (0)(0)(1)(3) totals (1,0) runs (done)(done)';

/**
 * What the explorer reports, and the states that it misses. An undecided search is a miss, whatever it reaches.
 * docs/reference/simulation/postgresql.md describes these for users.
 */
const misses: Readonly<Record<string, readonly string[]>> = {
  'try-lock in the statement, no key, autocommit': ['inner races', paidTwice],
  'try-lock in the statement, no key, transaction': ['inner races', paidTwice],
  'SKIP LOCKED in the statement, no key, autocommit': ['inner races', paidTwice],
  'SKIP LOCKED in the statement, no key, transaction': ['inner races', paidTwice],
  'lock upgrade in a function, no key, autocommit': ['inner races', incrementFailed],
  'lock upgrade in a function, no key, transaction': ['inner races', incrementFailed],
  'two reads in a function, no key, autocommit': ['inner races', mixedReads],
  'two reads in a function, no key, transaction': ['inner races', mixedReads],
};

const server = openServer();
afterAll(() => server.close());

/** Each state gets an invariant that only this state violates, so the violations show which states were reached. */
function buildScenario({ schema, lines }: Handler, states: readonly string[]): string {
  const code = [...lines, logRunSql('done'), 'commit offset', 'on any error', logRunSql('error'), 'commit offset'];
  return JSON.stringify({
    id: 'race',
    databases: { billing: { schema } },
    topics: { orders: { partitions: 1, records: [{ value: { event_id: 'e1' } }] } },
    groups: { billing: { topic: 'orders', reset: 'earliest' } },
    processes: { billing: { program: 'handler', database: 'billing', group: 'billing', code: code.join('\n') } },
    invariants: states.map((state, index) => ({
      name: `state-${index}`,
      sql: `SELECT 1 WHERE ${stateSql} = '${state}'`,
      message: state,
    })),
    steps: [{ run: 'billing' }],
  });
}

async function findMisses(handler: Handler): Promise<string[]> {
  const states = Object.keys(recorded[handler.name] ?? {});
  await server.reset();
  const { ends, complete, refused, skipsInnerRaces } = await explored(server, buildScenario(handler, states), {
    bound: { faults: [], maxFaults: 0, crashes: 0 },
    processes: 2,
    // Do not shorten the counterexample.
    signal: AbortSignal.abort(),
  });
  const reached = ends.flatMap(({ violated }) => violated);
  const missing = states.filter((_, index) => !reached.includes(`state-${index}`));
  if (!complete) return [`undecided: ${[...refused.keys()]}`];
  if (missing.length === 0) return [];
  return [skipsInnerRaces ? 'inner races' : 'not reported', ...missing];
}

it('the recording covers every handler', () => {
  expect(Object.keys(recorded)).toEqual(handlers.map(({ name }) => name));
});

describe('the explorer reaches the states of a real server', { tags: 'slow' }, () => {
  for (const handler of handlers)
    it(handler.name, async () => expect(await findMisses(handler)).toEqual(misses[handler.name] ?? []));

  for (const handler of handlers.filter(({ name }) => /^(?:try-lock|SKIP LOCKED) in the statement/.test(name)))
    it(`${handler.name}, with blocking locks`, async () =>
      expect(await findMisses({ ...handler, lines: handler.lines.map(withBlockingLocks) })).toEqual([]));
});
