import { afterAll, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { applyPartTexts } from '../../../../src/course/challenge/edited-challenge.ts';
import { runWithoutMoves } from '../../../../src/course/challenge/moves.ts';
import { solutionTexts } from '../../../../src/course/challenge/soundness.ts';
import { findUncheckedTables } from '../../../../src/course/challenge/unchecked-tables.ts';
import { type LoadedScenario, loadFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import { bundledChallengeIds } from '../../../support/bundled.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

async function find(loaded: LoadedScenario): Promise<string[]> {
  const { challenge } = loaded.scenario;
  if (challenge?.kind !== 'fix') return [];
  const { run } = await runWithoutMoves(loaded, server);
  return findUncheckedTables(applyPartTexts(loaded, solutionTexts(challenge)).scenario, run.world);
}

const schema = `CREATE TABLE shows (id text PRIMARY KEY, sold int);
  CREATE TABLE tickets (event_id text);
  CREATE TABLE seen (event_id text PRIMARY KEY);
  CREATE TABLE log (event_id text);
  CREATE TABLE outbox (event_id text);
  CREATE VIEW totals AS SELECT sold FROM shows;
  CREATE FUNCTION sell() RETURNS void LANGUAGE sql AS $$ UPDATE shows SET sold = sold + 1 $$;`;

function load(lines: readonly string[], invariants: readonly unknown[] = [], roles?: object): LoadedScenario {
  const text = stringify({
    id: 'seats',
    databases: { cinema: { schema, roles } },
    topics: { bookings: { partitions: 1 } },
    groups: { office: { topic: 'bookings', reset: 'earliest' } },
    processes: { office: { program: 'handler', database: 'cinema', group: 'office', code: 'commit offset' } },
    invariants: [{ 'once-per-fact': { table: 'cinema.tickets', fact: 'event_id' } }, 'drained', ...invariants],
    steps: [{ run: 'office' }],
    challenge: { goal: 'Fix it.', solution: { code: { office: [...lines, 'commit offset'].join('\n') } } },
  });
  return loadFile({ target: '', path: '', name: '', text }, 'en');
}

const ticket = 'INSERT INTO tickets VALUES (:event_id)';
const mark = 'INSERT INTO seen VALUES (:event_id)';
const log = 'INSERT INTO log VALUES (:event_id)';
const count = 'UPDATE shows SET sold = sold + 1 WHERE id = :id';

test.each<[string, string[], string[]]>([
  ['a counter behind an inbox', [`${mark} ON CONFLICT DO NOTHING`, 'if row', ticket, count, 'end'], ['shows']],
  [
    'a counter that reads itself',
    ['SELECT sold FROM shows FOR UPDATE', 'UPDATE shows SET sold = :sold + 1', ticket],
    ['shows'],
  ],
  [
    'a counter that creates itself',
    [count, 'if no row', 'INSERT INTO shows VALUES (:id, 1)', 'end', ticket],
    ['shows'],
  ],
  ['a counter in a function', ['SELECT sell()', ticket], ['shows']],
  ['a log beside an inbox that raises an error', [mark, log, ticket, 'on duplicate'], ['log']],
  ['an inbox that is queried', ['SELECT 1 FROM log WHERE event_id = :event_id', 'if no row', log, ticket, 'end'], []],
  [
    'an inbox that is counted',
    ['SELECT count(*) AS n FROM log', 'SELECT 1 WHERE :n = 0', 'if row', log, ticket, 'end'],
    [],
  ],
  ['an inbox in a CTE', [`WITH new AS (${mark} RETURNING *) INSERT INTO tickets SELECT * FROM new`], []],
  ['an outbox', [log, 'SELECT event_id FROM log', 'for each row', 'send to bookings', 'end'], []],
  ['an outbox without a relay', ['INSERT INTO outbox VALUES (:event_id)'], []],
  ['a table that is only read', ['SELECT 1 FROM shows FOR UPDATE', ticket], []],
])('%s', async (_, code, tables) => {
  expect(await find(load(code))).toEqual(tables.map((table) => `cinema.${table}`));
});

test('an invariant can read a table through a view or a role', async () => {
  const query = { name: 'positive', sql: 'SELECT 1 FROM totals WHERE sold < 0', message: 'Negative.' };
  expect(await find(load([count, log], [query], { effect: 'log' }))).toEqual(['cinema.log']);
  expect(await find(load([count, log], ['one-row-per-event'], { effect: 'log' }))).toEqual(['cinema.shows']);
});

test.each(bundledChallengeIds())('%s checks every table', async (id) => {
  expect(await find(loadFile(readScenario(id), 'en'))).toEqual([]);
});
