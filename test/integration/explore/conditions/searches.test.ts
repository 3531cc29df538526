import { afterAll, describe, expect, test } from 'vitest';
import type { SurvivesItem } from '../../../../src/common/model/survives.ts';
import { check, readTextbook } from '../../../support/conditions/check.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

async function summarize(source: string, ...survives: SurvivesItem[]): Promise<string[]> {
  const results = await check(server, source, ...survives);
  return results.flatMap(({ status, failure, notes }) => [
    status,
    ...(failure?.situation ?? notes).map(({ en }) => en),
  ]);
}

const lostUpdate = readTextbook('lost-update.wrong');
const event = (id: number, keys = '') => `{ value: { event_id: e${id}, customer: anna, amount: ${id} }, ${keys} }`;
const withRecords = (source: string, ...records: string[]) =>
  source.replace('partitions: 1', `$&\n    records: [${records}]`).replace(/steps:[\s\S]*/, 'steps: [run: billing]');
const withQuery = (source: string, sql: string) =>
  source.replace('invariants:', `$&\n  - { name: custom, message: wrong, sql: "${sql}" }`);
const race = 'Two instances of billing worked at the same time.';
const addedPartition = expect.stringContaining('This needed a second partition of orders');

describe('races of a consumer', () => {
  test('initial records race', async () => {
    const source = withRecords(lostUpdate, event(1), event(2));
    expect(await summarize(source, 'races')).toEqual(['failed', race, addedPartition]);
  });

  test('a single record races with its copy', async () => {
    const copied = expect.stringContaining('is a copy');
    expect(await summarize(withRecords(lostUpdate, event(1)), 'races')).toEqual([
      'failed',
      race,
      addedPartition,
      copied,
    ]);
  });

  test('a copy that fails without a race is not blamed on the code', async () => {
    const source = withQuery(withRecords(lostUpdate, event(1)), 'SELECT 1 FROM accounts WHERE balance <> 1');
    expect(await summarize(source, 'races')).toEqual(['held', expect.stringContaining('Add a second input.')]);
  });

  test('records with a common key stay in order', async () => {
    const source = withRecords(lostUpdate, event(1, 'key: anna'), event(2, 'key: anna'));
    expect(await summarize(source, 'races')).toEqual(['held']);
  });

  test('explicit partitions stay', async () => {
    const source = withRecords(lostUpdate, event(1, 'partition: 0'), event(2, 'partition: 0'));
    expect(await summarize(source, 'races')).toEqual(['held', expect.stringContaining('sets its partitions')]);
  });

  test('declared partitions are dealt to the instances', async () => {
    const source = withRecords(lostUpdate, event(1, 'partition: 0'), event(2, 'partition: 1'));
    expect(await summarize(source.replace('partitions: 1', 'partitions: 2'), 'races')).toEqual(['failed', race]);
  });

  test('a topic is not spread if a query depends on its order', async () => {
    const lastWins = lostUpdate.replace(':balance + :amount', ':amount').replace(/ {2}- counter[\s\S]*(?=steps:)/, '');
    const source = withQuery(lastWins, 'SELECT 1 FROM accounts WHERE balance <> 7');
    expect(await summarize(source, 'races')).toEqual([
      'held',
      expect.stringContaining('custom depends on their order'),
    ]);
  });

  test('"instances: 1" keeps a program out', async () => {
    const source = lostUpdate.replace('program: handler', '$&\n    instances: 1').replace('process: billing', '$&-1');
    expect(await summarize(source, 'races')).toEqual(['not-applicable', 'Every program runs as one instance.']);
  });
});

const endpoint = (lines: string[], invariant: string, ...requests: string[]) => `
id: endpoint
databases: { shop: { schema: "CREATE TABLE seen (id text PRIMARY KEY); CREATE TABLE seats (seat text)" } }
processes: { api: { program: endpoint, database: shop, code: ${JSON.stringify([...lines, 'respond 201'].join('\n'))} } }
invariants: [${invariant}]
steps: [${requests.map((request) => `{ run: api, request: { ${request} } }`)}]
`;

describe('an endpoint', () => {
  const insert = 'INSERT INTO seats VALUES (:seat)';
  const oneEach = '{ name: one, message: wrong, sql: SELECT seat FROM seats GROUP BY seat HAVING count(*) > 1 }';

  test('an exact repeat is never tolerated', async () => {
    const source = endpoint([insert], oneEach, 'event_id: e1, seat: a');
    expect(await summarize(source, 'duplicates')).toEqual(['failed', 'The client sent its request e1 twice.']);
  });

  test('the example leaves out the inputs that it does not need', async () => {
    const source = endpoint([insert], oneEach, 'event_id: e1, seat: a', 'event_id: e2, seat: b');
    const [result] = await check(server, source, 'duplicates');
    const step = { run: 'api', request: { event_id: 'e1', seat: 'a' } };
    expect(result?.failure?.counterexample?.schedule.steps).toMatchObject([step, step]);
  });

  test('a repeat is not blamed on races if duplicates are excluded', async () => {
    const source = endpoint([insert], oneEach, 'event_id: e1, seat: a', 'event_id: e2, seat: b');
    expect(await summarize(source, 'races')).toEqual(['held', expect.stringContaining('a repeat fails even without')]);
  });

  test('a request without an identity is not repeated', async () => {
    const source = endpoint([insert], oneEach, 'seat: a');
    expect(await summarize(source, 'duplicates')).toEqual(['untested', expect.stringContaining('Add an event_id')]);
  });

  test('a retry after a fault finds a key that is stored before the work', async () => {
    const lines = ['INSERT INTO seen VALUES (:seat) ON CONFLICT DO NOTHING', 'if row', insert, 'end'];
    const source = endpoint(lines, 'once-per-fact: { table: shop.seats, fact: seat, endpoint: api }', 'seat: a');
    expect(await summarize(source, 'duplicates')).toEqual(['failed', 'The client sent its request a twice.']);
  });

  test('requests race even if another one is between them', async () => {
    const claim = 'INSERT INTO seen VALUES (:event_id) ON CONFLICT DO NOTHING';
    const lines = [claim, 'if row', 'SELECT 1 FROM seats WHERE seat = :seat', 'if no row', insert, 'end', 'end'];
    const source = endpoint(lines, oneEach, 'event_id: e1, seat: a', 'event_id: e2, seat: b', 'event_id: e3, seat: a');
    expect(await summarize(source, 'races')).toEqual(['failed', 'Two instances of api worked at the same time.']);
  });
});

describe('pauses', () => {
  test.each([
    ['current_date', '25 hours'],
    ['extract(hour FROM now())', '25 hours'],
    ['extract(second FROM now())', '61 s'],
  ])('a key with %s changes before a retry', async (unit, pause) => {
    const source = readTextbook('key-with-time.wrong').replace('now()', unit);
    expect(await summarize(source, 'pauses')).toEqual(['failed', `There was a pause of ${pause}.`]);
  });

  test('an invariant that needs all inputs gets them', { tags: 'slow' }, async () => {
    const source = withQuery(readTextbook('inbox.right'), 'SELECT 1 FROM payments HAVING count(*) <> 2');
    expect(await summarize(source, 'pauses')).toEqual(['held']);
  });
});
