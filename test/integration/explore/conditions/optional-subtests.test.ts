import { afterAll, describe, expect, test } from 'vitest';
import { CONDITIONS, type Condition } from '../../../../src/common/model/survives.ts';
import { fieldsOf, readWorkload } from '../../../../src/explore/conditions/inputs.ts';
import { listPairs } from '../../../../src/explore/conditions/pairs.ts';
import { planConditions } from '../../../../src/explore/conditions/plan.ts';
import { encodeReplayToken } from '../../../../src/explore/replay.ts';
import { runScenario } from '../../../../src/index.ts';
import { check, toBase } from '../../../support/conditions/check.ts';
import { openServer } from '../../../support/server.ts';
import { check as checkRuns, consumerScenario, lines, produce, workerScenario } from './runs/check.ts';

const server = openServer();
afterAll(() => server.close());

const toSource = (definition: object) => JSON.stringify({ id: 'test', ...definition }, null, 1);
const withSteps = (...steps: object[]) => consumerScenario('commit offset', { steps });
const withTopic = (orders: object, code = 'commit offset', changes: object = {}) =>
  consumerScenario(code, { topics: { orders }, steps: [{ run: 'billing' }], ...changes });
const record = (id: string, key: string) => ({ key, value: { event_id: id } });
const twoKeys = { partitions: 2, records: [record('e1', 'ann'), record('e2', 'bob')] };

describe('planning', () => {
  test.each<[string, object, string[][]]>([
    ['a copy', withSteps(produce({ event_id: 'e1' })), [['e1', 'e1-copy1']]],
    ['a copy, and no duplicate', withSteps(...Array(2).fill(produce({ event_id: 'e1' }))), [['e1', 'e1-copy1']]],
    [
      'an input of the same kind, or else another one',
      withSteps(produce({ event_id: 'e1' }), produce({ event_id: 'e2', gift: true }), produce({ event_id: 'e3' })),
      [
        ['e1', 'e3'],
        ['e1', 'e2'],
      ],
    ],
    ['nothing if the topic begins with two', withTopic(twoKeys), []],
    ['nothing if it has no identity', withSteps(produce({ amount: 1 })), []],
  ])('an input is paired with %s', (_, definition, expected) => {
    const pairs = listPairs(readWorkload(toBase(toSource(definition))));
    expect(pairs.map(({ inputs }) => inputs.map((input) => fieldsOf(input).event_id))).toEqual(expected);
  });

  test.each<[string, object, string[]]>([
    ['an endpoint', workerScenario('SELECT 1'), ['duplicates/pair 0', 'outages/fallbacks', 'pauses/pair 0']],
    ['two partitions', withTopic(twoKeys), ['outages/fallbacks', 'races/partitions']],
    ['one partition', withTopic({ ...twoKeys, partitions: 1 }), ['outages/fallbacks']],
    [
      'explicit partitions',
      withTopic({ ...twoKeys, records: twoKeys.records.map((initial) => ({ ...initial, partition: 0 })) }),
      ['outages/fallbacks'],
    ],
  ])('the optional subtests for %s', (_, definition, expected) => {
    const names = [...planConditions(toBase(toSource(definition)), CONDITIONS)].flatMap(([condition, plan]) =>
      plan.kind === 'subtests'
        ? plan.subtests.flatMap(({ id, isOptional }) => (isOptional ? `${condition}/${id}` : []))
        : [],
    );
    expect(names).toEqual(expected);
  });
});

/** The token of a failure must repeat it. */
async function summarize(definition: object, condition: Condition): Promise<string[]> {
  const yaml = toSource(definition);
  const { status, failure, notes } = (await check(server, yaml, condition))[0]!;
  if (failure) {
    const { trace } = await runScenario({ yaml }, { replay: encodeReplayToken(failure.base, failure.counterexample!) });
    const violated = trace.invariants.flatMap(({ name, verdict }) => (verdict === 'violated' ? name : []));
    expect(violated).toEqual(failure.counterexample?.violated);
  }
  return [status, ...(failure?.situation ?? notes).map(({ en }) => en)];
}

const pay = `WITH new AS (INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING RETURNING id)
INSERT INTO payments SELECT id FROM new`;

describe('declared partitions', { tags: 'slow' }, () => {
  const withOneInstance = (code: string, changes: object = {}) =>
    withTopic(twoKeys, code, {
      processes: { billing: { program: 'handler', database: 'shop', group: 'billing', instances: 1, code } },
      steps: [{ run: 'billing-1' }],
      ...changes,
    });

  test('an inbox that ignores the partition of an offset fails', async () => {
    const code = lines(
      'INSERT INTO inbox VALUES (:offset) ON CONFLICT DO NOTHING',
      'if row',
      'INSERT INTO payments VALUES (:event_id)',
      'end',
      'commit offset',
    );
    expect(await summarize(withOneInstance(code), 'races')).toEqual([
      'failed',
      'Records without a common key went to different partitions of orders.',
    ]);
  });

  test('correct code passes', async () => {
    expect(await summarize(withOneInstance(lines(pay, 'commit offset')), 'races')).toEqual([
      'held',
      'Only one instance: billing.',
    ]);
  });
});

describe('a second input', { tags: 'slow' }, () => {
  const remembersLast = lines(
    'BEGIN',
    'SELECT FROM tries WHERE id = :event_id',
    'if no row',
    'DELETE FROM tries',
    'INSERT INTO tries VALUES (:event_id)',
    'INSERT INTO payments VALUES (:event_id)',
    'end',
    'COMMIT',
    'respond 201',
  );
  const withEndpoint = (code: string, ...invariants: object[]) =>
    consumerScenario(undefined, {
      groups: undefined,
      processes: { api: { program: 'endpoint', database: 'shop', code } },
      invariants: [{ 'once-per-fact': { table: 'shop.payments', fact: 'event_id', endpoint: 'api' } }, ...invariants],
      steps: [{ run: 'api', request: { event_id: 'e1' } }],
    });

  test('a retry may follow another request', async () => {
    expect(await summarize(withEndpoint(remembersLast), 'duplicates')).toEqual([
      'failed',
      'The second input is a copy of the first, with a new identity.',
      'The client sent its request e1 twice.',
    ]);
  });

  test('a copy that fails without a fault is not blamed on the code', async () => {
    const onlyOne = { name: 'only-one', sql: 'SELECT FROM payments OFFSET 1', message: 'Two payments.' };
    expect(await summarize(withEndpoint(lines(pay, 'respond 201'), onlyOne), 'duplicates')).toEqual([
      'held',
      expect.stringContaining('A copy of an input with a new event_id violates only-one'),
    ]);
  });
});

describe('a target that is written only after a failure', { tags: 'slow' }, () => {
  const park = 'send to orders.dlq';
  const count = 'INSERT INTO tries VALUES (:event_id)';
  const checkHandler = (...onError: string[]) => {
    const code = lines(
      'INSERT INTO payments VALUES (:event_id)',
      'commit offset',
      'on any error',
      ...onError,
      'commit offset',
    );
    const changes = {
      topics: { orders: { partitions: 1 }, 'orders.dlq': { partitions: 1 } },
      groups: { billing: { topic: 'orders', reset: 'earliest', 'dead-letter': 'orders.dlq' } },
      steps: [produce({ event_id: 'e1' })],
    };
    return checkRuns(server, 'outages', consumerScenario(code, changes));
  };

  test('code that waits for it passes', async () => {
    expect(await checkHandler(count, park)).toMatchInlineSnapshot(
      `"held; an hour without shop.payments; also without shop.tries, orders.dlq"`,
    );
  });

  test('code that gives up on a topic fails', async () => {
    expect(
      await checkHandler(count, 'SELECT FROM tries HAVING count(*) < 3', 'if row', park, 'end'),
    ).toMatchInlineSnapshot(
      `"failed [once-per-fact] in 8 steps: Every write to payments failed for a while. The code then tried to write to orders.dlq, which failed too."`,
    );
  });

  test('code that gives up on a second table fails', async () => {
    expect(
      await checkHandler(
        count,
        'SELECT FROM tries HAVING count(*) < 3',
        'if row',
        'INSERT INTO inbox VALUES (:event_id)',
        park,
        'end',
      ),
    ).toMatchInlineSnapshot(
      `"failed [once-per-fact] in 6 steps: Every write to payments failed for a while. The code then tried to write to shop.inbox, which failed too."`,
    );
  });
});
