// The invariants that depend on when a record counts as processed, and the order of concurrent Kafka requests.

import { describe, expect, test } from 'vitest';
import {
  type ExploreOptions,
  exploreScenario,
  type Handler,
  type IncomingRecord,
  type Poller,
  type ProgramContext,
  runScenario,
} from '../../../src/index.ts';
import { held, search, violated } from '../../support/modules/scenarios.ts';

const createScenario = (invariants: string) => `
id: sink
databases:
  shop:
    schema: |
      CREATE TABLE stored (event_id text PRIMARY KEY);
      CREATE TABLE inbox (event_id text PRIMARY KEY);
      CREATE TABLE counter (n int);
      INSERT INTO counter VALUES (0);
    roles: { effect: stored }
topics:
  orders: { partitions: 1, records: [{ key: a, value: { event_id: e1 } }, { key: a, value: { event_id: e2 } }] }
  dead: { partitions: 1 }
groups:
  sink: { topic: orders, reset: earliest, dead-letter: dead }
processes:
  sink: { program: handler, database: shop, group: sink }
invariants: [${invariants}]
steps:
  - run: { process: sink, until: idle }
`;

const checkpoint = createScenario('contiguous-checkpoint');
const noFaults: ExploreOptions = { faults: [] };

type Work = (context: ProgramContext, records: readonly IncomingRecord[]) => Promise<unknown>;

const insertInto =
  (table: string): Work =>
  ({ pool }, records) =>
    pool.query(`INSERT INTO ${table} SELECT unnest($1::text[]) ON CONFLICT DO NOTHING`, [
      records.map(({ value }) => value.event_id),
    ]);
const store = insertInto('stored');
const count: Work = ({ pool }) => pool.query('UPDATE counter SET n = n + 1');
const read: Work = ({ pool }) => pool.query('SELECT 1');
const charge: Work = ({ effect }, records) => Promise.all(records.map(({ value }) => effect('charge', value.event_id)));
const deadLetter: Work = ({ send }, [record]) => send({ topic: 'dead', key: 'a', value: record?.text });
const commit: Work = async (_, records) => records.at(-1)?.commitOffset();
const later =
  (work: Work): Work =>
  async (context, records) =>
    setTimeout(() => work(context, records), 1000);
const only =
  (offset: number, work: Work): Work =>
  async (context, records) => {
    const chosen = records.filter((record) => record.offset === offset);
    if (chosen.length > 0) await work(context, chosen);
  };

const oneByOne =
  (...steps: Work[]): Handler =>
  (context) =>
  async (record) => {
    for (const step of steps) await step(context, [record]);
  };

const inBackground: Handler = (context) => (record) => void store(context, [record]).then(record.commitOffset);

const inBatches =
  (...steps: Work[]): Handler =>
  (context) => {
    const buffer: IncomingRecord[] = [];
    let flushing = Promise.resolve();
    const flush = () => {
      const batch = buffer.splice(0);
      flushing = flushing.then(async () => {
        for (const step of steps) await step(context, batch);
      });
    };
    return (record) => buffer.push(record) === 1 && setTimeout(flush, 1000);
  };

describe('a handler', { tags: 'slow' }, () => {
  test.each<[string, Handler]>([
    ['stores after its commit', oneByOne(commit, store)],
    ['counts after its commit', oneByOne(store, commit, count)],
    ['stores in a timer', oneByOne(read, later(store), commit)],
    ['charges in a timer', oneByOne(later(charge), commit)],
    ['handles records concurrently', inBackground],
    ['commits a batch first', inBatches(commit, store)],
  ])('that %s violates contiguous-checkpoint', async (_, sink) => {
    expect(await search(checkpoint, { sink }, noFaults)).toEqual(violated(0, 'contiguous-checkpoint'));
  });

  test.each<[string, Handler]>([
    ['skips a record', oneByOne(only(1, store), commit)],
    ['reads after its commit', oneByOne(count, commit, read)],
    ['stores a batch', inBatches((context, records) => store(context, records.toReversed()), commit)],
    ['counts a batch', inBatches(count, commit)],
    ['keeps only the newest record of a batch', inBatches(only(1, store), commit)],
    ['dead-letters the first record of a batch', inBatches(only(0, deadLetter), only(1, store), commit)],
    [
      'finishes its work from an inbox',
      inBatches(insertInto('inbox'), commit, ({ pool }) =>
        pool.query('INSERT INTO stored TABLE inbox ON CONFLICT DO NOTHING'),
      ),
    ],
  ])('that %s passes', async (_, sink) => {
    const yaml = createScenario('contiguous-checkpoint, key-order');
    expect(await search(yaml, { sink }, { faults: ['crash-after'] })).toEqual(held);
  });

  test.each<[string, Handler]>([
    ['stores', inBackground],
    ['charges', inBatches(store, charge, commit)],
  ])('that %s concurrently violates key-order', async (_, sink) => {
    expect(await search(createScenario('key-order'), { sink }, noFaults)).toEqual(violated(0, 'key-order'));
  });

  test('whose late write has no event id is undecided', async () => {
    const programs = { sink: oneByOne(later(count), commit) };
    const { verdict, text } = await exploreScenario(
      { yaml: createScenario('contiguous-checkpoint, drained') },
      { programs, ...noFaults, quick: true },
    );
    const { problems } = await runScenario({ yaml: checkpoint }, { programs });
    expect([verdict, text, problems]).toEqual([
      'inconclusive',
      expect.stringContaining('contiguous-checkpoint cannot be decided: sink writes after an offset commit'),
      [expect.stringContaining('sink writes after an offset commit')],
    ]);
  });

  test('that never commits is told so', async () => {
    const { text } = await exploreScenario(
      { yaml: checkpoint },
      { programs: { sink: oneByOne(store) }, ...noFaults, quick: true },
    );
    expect(text.replace(/\s+/g, ' ')).toContain('sink receives it, but never commits its offset');
  });

  test('commits concurrent offsets in order', async () => {
    const sink = inBatches(charge, (_, records) => Promise.all(records.map((record) => record.commitOffset())));
    expect(await search(createScenario('effect-once'), { sink }, noFaults)).toEqual(held);
  });
});

test('inline code may commit at the end of each branch', async () => {
  const code = 'INSERT INTO stored VALUES (:event_id)\\nif row\\ncommit offset\\nelse\\ncommit offset\\nend';
  const { problems } = await runScenario({ yaml: checkpoint.replace('program: handler', `$&, code: "${code}"`) });
  expect(problems).toEqual([]);
});

describe('concurrent sends', { tags: 'slow' }, () => {
  const createRelay = (producer: string) => `
id: relay
databases:
  shop: { schema: CREATE TABLE unused (id int) }
topics:
  orders: { partitions: 2 }
processes:
  relay: { program: poller, database: shop, topic: orders, producer: { ${producer} } }
invariants: [key-order]
steps: [{ run: relay }]
`;
  const sendTo =
    (partitions: readonly number[]): Poller =>
    async ({ send }) => {
      await Promise.all(
        partitions.map((partition, index) => send({ partition, key: 'a', value: { event_id: `e${index}` } })),
      );
    };
  const window = 'enable.idempotence: false, max.in.flight.requests.per.connection';

  test.each([
    ['', [0, 0, 0], 1],
    ['', [0, 0, 1], 3],
    [`${window}: 1`, [0, 0, 0], 1],
    [`${window}: 2`, [0, 0, 0], 4],
  ])('with { %s } to the partitions %j have %i orders', async (producer, partitions, orders) => {
    const programs = { relay: sendTo(partitions) };
    expect(
      (await exploreScenario({ yaml: createRelay(producer) }, { programs, ...noFaults, quick: true })).schedules,
    ).toBe(orders);
  });

  test('wait for a delayed one', async () => {
    expect(await search(createRelay(''), { relay: sendTo([0, 0]) }, { faults: ['delay', 'late-reply'] })).toEqual(held);
  });
});
