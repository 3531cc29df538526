import { afterAll, expect, test } from 'vitest';
import { findListings } from '../../../../src/simulator/engine/listings/find-listings.ts';
import { findCodePosition } from '../../../../src/simulator/engine/listings/trace-code.ts';
import { bundledText } from '../../../support/bundled.ts';
import { loadValidScenario, play } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

/** The line of each operation of `A`: `-` if it has none, `?` if it departs, and `|n` for a crash before line n. */
async function traceLines(listing: string, steps: string): Promise<string> {
  const source = `id: listed
databases: { d: { schema: CREATE TABLE t (n int PRIMARY KEY) } }
topics: { in: { partitions: 1, records: [{ value: { n: 1 } }, { value: { n: 2 } }] }, out: { partitions: 1 } }
groups: { g: { topic: in, reset: earliest } }
actors: { A: { database: d, ${steps.includes('fetch') ? 'group: g,' : ''} listing: "${listing.replaceAll('|', '\\n')}" } }
steps: [${steps}]`;
  const { trace, code } = await play(server, source, { forReport: true });
  return trace
    .flatMap((event) => findCodePosition(code, event) ?? [])
    .map(({ isListed, line = '-', crashedBefore }) =>
      isListed ? `${line}${crashedBefore ? `|${crashedBefore}` : ''}` : '?',
    )
    .join(' ');
}

const handler = 'INSERT INTO t VALUES (:n)|commit offset';
const fetch = 'A: { fetch: 1 }';
const insert = (n: number) => `A: insert into t values(${n})`;
const commit = (offset: number) => `A: { commit-offset: ${offset} }`;
const send = (topic: string, n: number) => `A: { produce: { topic: ${topic}, value: { n: ${n} } } }`;
const service = 'INSERT INTO t VALUES (:n)|send to out';
const routines = `-- write|${service}||-- read|TABLE t`;
const serializable = 'BEGIN ISOLATION LEVEL SERIALIZABLE';

test.each([
  ['the same work', handler, [fetch, insert(1), commit(1)], '- 1 2'],
  ['a batch', handler, ['A: { fetch: 2 }', insert(1), commit(1), insert(2), commit(2)], '- 1 2 1 2'],
  ['another value', handler, [fetch, insert(2), commit(1)], '? ? ?'],
  ['another offset', handler, [fetch, insert(1), commit(2)], '? ? ?'],
  ['another order', handler, [fetch, commit(1), insert(1)], '? ? ?'],
  ['an extra statement', handler, [fetch, insert(1), commit(1), 'A: SELECT 1'], '? ? ? ?'],
  ['an omitted line', handler, [fetch, insert(1), fetch, insert(2), commit(2)], '? ? - 1 2'],
  ['work after an error', handler, [fetch, `{ ${insert(1)}, fault: lost-reply }`, commit(1)], '? ? ?'],
  ['the wrong branch', `TABLE t|if row|${handler}|end`, [fetch, 'A: TABLE t', insert(1)], '? ? ?'],
  [
    'the rollback after an error',
    `BEGIN|${handler}`,
    [fetch, 'A: BEGIN', `{ ${insert(1)}, fault: { error: 40001 } }`, 'A: ROLLBACK'],
    '- 1 2 -',
  ],
  ['one offset commit for a batch', handler, ['A: { fetch: 2 }', insert(1), insert(2), commit(2)], '- 1 1 2'],
  [
    'an omitted offset commit that is not the last line',
    'commit offset|INSERT INTO t VALUES (:n)',
    ['A: { fetch: 2 }', insert(1), commit(2), insert(2)],
    '? ? ? ?',
  ],
  [
    'a retry without a fetch',
    handler,
    [fetch, `{ ${insert(1)}, fault: { error: 40001 } }`, insert(1), commit(1)],
    '- 1 1 2',
  ],
  ['the same isolation level', `${serializable}|COMMIT`, [`A: ${serializable}`, 'A: COMMIT'], '1 2'],
  ['an isolation level that it lacks', 'BEGIN|COMMIT', [`A: ${serializable}`, 'A: COMMIT'], '? ?'],
  ['a lower isolation level', `${serializable}|COMMIT`, ['A: BEGIN', 'A: COMMIT'], '? ?'],
  ['routines in any order', routines, ['A: TABLE t', insert(1), send('out', 1), 'A: TABLE t'], '6 2 3 6'],
  ['half of a routine', routines, [insert(1), 'A: TABLE t'], '? ?'],
  ['a comment inside a transaction', '-- a|BEGIN||-- b|COMMIT', ['A: BEGIN', 'A: COMMIT'], '2 5'],
  ['a crash step', handler, [fetch, insert(1), 'crash: A'], '- 1 -|2'],
  ['a crash after a statement', handler, [fetch, `{ ${insert(1)}, fault: crash-after }`], '- 1|2'],
  ['two requests', service, [insert(1), send('out', 1), insert(2), send('out', 2)], '1 2 1 2'],
  ['another record', service, [insert(1), send('out', 2)], '? ?'],
  ['another topic', service, [insert(1), send('in', 1)], '? ?'],
])('a listing and %s', async (_, listing, steps, expected) => {
  expect(await traceLines(listing, steps.join(', '))).toBe(expected);
});

test.each([
  ['status', ['relay', 'history']],
  ['a--b', ['history']],
])('a built-in listing names the topic %s only if code can spell it', (topic, names) => {
  const scenario = loadValidScenario(bundledText('relay-marks-first').replaceAll('tickets.status.v1', topic));
  expect([...findListings(scenario, undefined, undefined).keys()]).toEqual(names);
});
