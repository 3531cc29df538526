import { afterAll, expect, test } from 'vitest';
import { withoutUnreadTimestamps } from '../../../../src/explore/free-run/unread-timestamps.ts';
import { handlerRace } from '../../../support/autocommit.ts';
import { explored } from '../../../support/explore.ts';
import { loadValidScenario } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const column = 'seen_at timestamptz DEFAULT now()';
const table = (definition: string) => `CREATE TABLE payments (event_id text, ${definition})`;
const insert = 'INSERT INTO payments VALUES (:event_id)';

function isRemoved(text: string): boolean {
  const scenario = loadValidScenario(text);
  return !withoutUnreadTimestamps(text, scenario, scenario.branches[0]!).includes('seen_at');
}

test.each([
  [table(column), insert],
  [table('seen_at timestamp with time zone NOT NULL DEFAULT CURRENT_TIMESTAMP'), insert],
  [table(column), 'SELECT count(*) FROM payments p WHERE p.event_id = :event_id'],
  [`${table(column)}; CREATE UNIQUE INDEX ON payments (event_id)`, `${insert} ON CONFLICT DO NOTHING`],
])('nothing reads the timestamp of %s in %s', (schema, code) => {
  expect(isRemoved(handlerRace([code], schema))).toBe(true);
});

test.each([
  [table(column), 'SELECT event_id FROM payments ORDER BY SEEN_AT'],
  [table(column), `${insert} RETURNING *`],
  [table(column), 'SELECT payments::text FROM payments'],
  [table(column), 'SELECT count(DISTINCT p) FROM payments AS p'],
  [table(column), 'SELECT b FROM payments p (a, b)'],
  [table(column), 'SELECT 1 FROM payments a NATURAL JOIN payments b'],
  [table(column), 'WITH p (a, b) AS (TABLE payments) SELECT b FROM p'],
  [
    table(column),
    `${insert} ON CONFLICT (event_id) DO UPDATE SET event_id = 'a' WHERE excluded IS DISTINCT FROM payments`,
  ],
  [table(`${column} UNIQUE`), insert],
  [table(`${column}, UNIQUE (event_id, seen_at)`), insert],
  [`${table(column)}; CREATE FUNCTION f() RETURNS text AS 'SELECT p::text FROM payments p' LANGUAGE sql`, 'SELECT f()'],
])('the timestamp of %s may matter in %s', (schema, code) => {
  expect(isRemoved(handlerRace([code], schema))).toBe(false);
});

test('a copy that is compared in all its columns keeps its timestamp', () => {
  const text = handlerRace([insert], table(column)).replace(
    'one-row-per-event, honest-outcome',
    '{copy-matches-source: {copy: d.payments, source: d.payments, key: event_id}}',
  );
  expect(isRemoved(text)).toBe(false);
});

test('ignoring a timestamp merges states, and loses no violation', async () => {
  const bound = { faults: [], maxFaults: 0, crashes: 0 };
  const steps = ['run: a', 'advance: 1s', 'run: b'];
  const search = (statement: string) => explored(server, handlerRace([statement], table(column), steps), { bound });
  const ignored = await search(insert);
  const kept = await search('INSERT INTO payments (event_id, seen_at) VALUES (:event_id, DEFAULT)');
  expect(ignored.ends.map(({ violated }) => violated)).toEqual(kept.ends.map(({ violated }) => violated));
  expect(ignored.states).toBeLessThan(kept.states);
});
