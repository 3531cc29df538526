import { afterAll, expect, test } from 'vitest';
import { findUnusedSurrogateKeys } from '../../../../src/explore/reply-cache/surrogate-keys.ts';
import { handlerRace } from '../../../support/autocommit.ts';
import { explored } from '../../../support/explore.ts';
import { loadValidScenario } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const insert = 'INSERT INTO payments (event_id) VALUES (:event_id)';
const keyFirst = 'id serial PRIMARY KEY, event_id text';
const scenario = (columns: string, ...code: string[]) => handlerRace(code, `CREATE TABLE payments (${columns})`);

test.each([
  [keyFirst, insert, 0],
  [keyFirst, 'SELECT * FROM payments', 0],
  [keyFirst, 'INSERT INTO payments VALUES (DEFAULT, :event_id)', 0],
  ['event_id text, UNIQUE (event_id), id uuid DEFAULT gen_random_uuid()', 'INSERT INTO payments VALUES (:event_id)', 1],
  ['id bigint GENERATED ALWAYS AS IDENTITY, event_id text', 'SELECT count(*) FROM payments', 0],
  [keyFirst, `${insert} RETURNING id`, null],
  [keyFirst, 'INSERT INTO payments VALUES (:offset, :event_id)', null],
  [keyFirst, 'INSERT INTO payments SELECT 1', null],
  [keyFirst, 'INSERT INTO archive\nSELECT * FROM payments', null],
  [keyFirst, 'SELECT to_jsonb(p) FROM payments p', null],
  [`${keyFirst}, UNIQUE (id, event_id)`, insert, null],
  ['id serial CHECK (id < 2), event_id text', insert, null],
  ['event_id serial', 'SELECT 1', null],
])('with the columns %s and the code %j, the unused key is at %s', (columns, code, index) => {
  const keys = findUnusedSurrogateKeys(loadValidScenario(scenario(columns, code)));
  expect(keys).toEqual(index === null ? [] : [{ table: 'payments', column: 'id', index }]);
});

test.each(['', ' UNIQUE'])('hiding a key merges states, and loses no schedule%s', { tags: 'slow' }, async (unique) => {
  const bound = { faults: ['crash-before'], maxFaults: 1, crashes: 1 } as const;
  const search = (statement: string) =>
    explored(server, scenario(keyFirst + unique, 'BEGIN', `${statement} ON CONFLICT DO NOTHING`, 'COMMIT'), { bound });
  const hidden = await search(insert);
  const visible = await search('INSERT INTO payments (id, event_id) VALUES (DEFAULT, :event_id)');
  expect(hidden.ends).toEqual(visible.ends);
  expect(hidden.states).toBeLessThan(visible.states);
});
