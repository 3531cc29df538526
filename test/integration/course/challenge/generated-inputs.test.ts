import { afterAll, describe, expect, test } from 'vitest';
import { assertDefined } from '../../../../src/common/base/assert.ts';
import type { PartTexts } from '../../../../src/course/challenge/edited-challenge.ts';
import { gradeCode } from '../../../../src/course/challenge/grade-code.ts';
import { withoutSolutions } from '../../../../src/course/challenge/public-source.ts';
import { checkSubtests } from '../../../../src/course/challenge/skipped-subtests.ts';
import { solutionTexts, validateChallenge } from '../../../../src/course/challenge/soundness.ts';
import { hasFailed } from '../../../../src/explore/conditions/single-run.ts';
import { type LoadedScenario, loadFile } from '../../../../src/simulator/load/load.ts';
import { bundledScenario, bundledText } from '../../../support/bundled.ts';
import { play } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const load = (text: string) => loadFile({ target: 'a', path: 'a', name: 'a', text }, 'en');

const store = 'INSERT INTO payments VALUES (:event_id, :amount) ON CONFLICT DO NOTHING';
const schema = 'CREATE TABLE payments (event_id text PRIMARY KEY, amount integer)';
const toTexts = (sql: string, tables = schema) => ({ 'code:billing': `${sql}\ncommit offset`, 'schema:app': tables });

const writeChallenge = (keys: string, solution = `${store}\ncommit offset`) => `id: pay
databases: { app: { schema: "${schema}" } }
topics: { orders: { partitions: 1 } }
groups: { billing: { topic: orders, reset: earliest } }
processes: { billing: { program: handler, database: app, group: billing, code: commit offset } }
invariants: [once-per-fact: { table: app.payments, fact: event_id, topic: orders }, drained]
steps: [shop: { produce: { topic: orders, value: { event_id: order-1, amount: 5 } } }, run: billing]
challenge:
  goal: Store each order.
  max-faults: 0
  solution: { schema: { app: null }, code: { billing: ${JSON.stringify(solution)} } }
  ${keys}
`;

const inputs = 'sequences: 2\n  inputs: { order: { ids: event_id, fields: { amount: [0, 5] } } }';
const compared = `${inputs}\n  compare: { table: app.payments, columns: [event_id, amount] }`;

/** Also checks that the scenario of a loss fails when it runs by itself. */
async function grade(loaded: LoadedScenario, texts: PartTexts): Promise<string> {
  const result = await gradeCode(loaded, texts, server);
  if (result.kind === 'won') return 'won';
  if (result.kind !== 'lost') return `${result.kind}: ${result.why.en}`;
  expect(hasFailed(await play(server, result.source))).toBe(true);
  return `${result.what.en} ${result.why.en}`;
}

test('code that keeps part of an id wins without a declaration, and loses with one', async () => {
  const texts = toTexts(store, `${schema}; CREATE UNIQUE INDEX ON payments (lower(event_id))`);
  expect(await grade(load(writeChallenge('')), texts)).toBe('won');
  expect(await grade(load(writeChallenge(inputs)), texts)).toMatchInlineSnapshot(
    `"order-1 is missing from the table app.payments. The code fails on these generated inputs: order {event_id: Order-1, amount: 0}; order {event_id: order-1, amount: 0}. For order-1, line 1 inserted nothing."`,
  );
});

test('"test" fails a challenge whose solution does not pass its inputs', async () => {
  const solution = 'INSERT INTO payments VALUES (:event_id, 10 / :amount) ON CONFLICT DO NOTHING\ncommit offset';
  const problems = await validateChallenge(load(writeChallenge(inputs, solution)), server);
  expect(problems.map(({ en }) => en)).toMatchInlineSnapshot(`
    [
      "The author's solution does not win.
    The consumer never gets past order-2. The code fails on these generated inputs: order {event_id: order-2, amount: 0}. Line 1 in billing fails again on every retry. PostgreSQL says: division by zero",
    ]
  `);
});

test('a missing field is bad data, not a mistake in the code', async () => {
  const handled = `${store}\ncommit offset\non bad data\nINSERT INTO payments VALUES (:event_id) ON CONFLICT DO NOTHING`;
  const loaded = load(writeChallenge(inputs.replace('] }', '] }, optional: amount'), `${handled}\ncommit offset`));
  expect(await grade(loaded, toTexts(handled))).toBe('won');
  expect(await grade(loaded, toTexts(store))).toMatchInlineSnapshot(
    `"The consumer never gets past order-2. The code fails on these generated inputs: order {event_id: order-2}. Line 1 in billing fails again on every retry. The input has no field "amount", so :amount has no value"`,
  );
  expect(await grade(loaded, toTexts(store.replace(':amount', ':amont')))).toMatch(/^mistake: :amont/);
});

describe('compare', () => {
  const zeroIsLost = toTexts(store.replace(':amount', 'NULLIF(:amount::integer, 0)'));
  const otherType = toTexts(store, 'CREATE TABLE payments (event_id text UNIQUE, amount numeric(9,2), id serial)');

  test('finds a wrong value that the invariants allow', async () => {
    expect(await grade(load(writeChallenge(inputs)), zeroIsLost)).toBe('won');
    expect(await grade(load(writeChallenge(compared)), zeroIsLost)).toMatchInlineSnapshot(
      `"app.payments should have the row {event_id: order-2, amount: 0}. app.payments has an unexpected row {event_id: order-2, amount: NULL}. The code fails on these generated inputs: order {event_id: order-2, amount: 0}. Line 1 wrote (order-2, NULL) to payments."`,
    );
  });

  test('allows another type and more columns, but needs the listed ones', async () => {
    const loaded = load(writeChallenge(compared));
    expect(await grade(loaded, otherType)).toBe('won');
    expect(await grade(loaded, toTexts(store, schema.replace('amount', 'total')))).toMatchInlineSnapshot(
      `"mistake: keep the tables that the challenge checks: app.payments has no column "amount""`,
    );
  });

  test('"absent-if-null" allows a row with NULL instead of no row', async () => {
    const texts = toTexts(`${store}\nINSERT INTO payments VALUES ('deleted') ON CONFLICT DO NOTHING`);
    expect(await grade(load(writeChallenge(compared)), texts)).toMatchInlineSnapshot(
      `"app.payments has an unexpected row {event_id: deleted, amount: NULL}. The code fails on these generated inputs: order {event_id: order-2, amount: 0}. Line 2 wrote (deleted, NULL) to payments."`,
    );
    expect(await grade(load(writeChallenge(compared.replace(/ }$/, ', absent-if-null: amount }'))), texts)).toBe('won');
  });

  test('finds a missing and an unexpected call', async () => {
    const callIf = (condition: string) =>
      `${store}\nSELECT 1 WHERE ${condition}\nif row\neffect charge key :event_id\nend`;
    const loaded = load(
      writeChallenge(`${inputs}\n  compare: { effect: charge }`, `${callIf(':amount > 0')}\ncommit offset`),
    );
    const results = [];
    for (const condition of [':amount <> 0', 'true', 'false'])
      results.push(await grade(loaded, toTexts(callIf(condition))));
    expect(results).toMatchInlineSnapshot(`
      [
        "won",
        "There is an unexpected call "charge" for order-2. The code fails on these generated inputs: order {event_id: order-2, amount: 0}. Follow the steps of the run to find the cause.",
        "The call "charge" for order-2 is missing. The code fails on these generated inputs: order {event_id: order-2, amount: 5}. Follow the steps of the run to find the cause.",
      ]
    `);
  });

  test('a copy without the solution gives the same grades', async () => {
    const loaded = load(writeChallenge(compared));
    const challenge = assertDefined(loaded.scenario.challenge, 'challenge');
    const text = withoutSolutions(loaded.file.text, challenge, await checkSubtests(loaded, server));
    expect(text).not.toContain('ON CONFLICT');
    expect(await grade(load(text), otherType)).toBe('won');
    expect(await grade(load(text), zeroIsLost)).toMatch(
      /^app.payments should have the row \{event_id: \S+, amount: 0\}/,
    );
    // The stored results belong to other sequences now, so they must not count.
    expect(await grade(load(text.replace('[ 0, 5 ]', '[ 1, 5 ]')), otherType)).toBe('won');
  });
});

const marker = 'INSERT INTO inbox VALUES (:event_id)';

test.each([
  ['save-boris', marker, 'INSERT INTO inbox VALUES (left(:event_id, 20))'],
  ['save-boris', marker, 'INSERT INTO inbox VALUES (hashtext(:event_id)::text)'],
  ['the-order-sent-twice', marker, 'INSERT INTO inbox VALUES (:customer || right(:event_id, 12))'],
  ['charge-the-card-once', 'charge key :order_id', 'charge key :customer'],
  ['get-past-the-bad-order', ':customer, :amount)', ':customer, round(:amount::numeric))'],
  ['release-the-reservation', 'WHERE order_id = :order_id', "WHERE order_id LIKE :order_id || '%'"],
  ['keep-every-order', 'outbox VALUES (:event_id', 'outbox VALUES (lower(:event_id)'],
  ['mend-the-relay', 'SELECT event_id,', 'SELECT left(event_id, 30) AS event_id,'],
  ['keep-the-newest-price', 'VALUES (:item,', 'VALUES (lower(:item),'],
  ['keep-the-newest-price', 'SET price = :price,', 'SET price = NULLIF(:price::integer, 0),'],
])('%s loses if %s becomes %s', { tags: 'slow' }, async (id, right, wrong) => {
  const { challenge } = bundledScenario(`challenges/${id}`);
  const entries = Object.entries(solutionTexts(assertDefined(challenge, id)));
  const texts = Object.fromEntries(entries.map(([part, text]) => [part, text.replace(right, wrong)]));
  expect((await gradeCode(load(bundledText(`challenges/${id}`)), texts, server)).kind).toBe('lost');
});
