// Tests what the diagram shows for a real run: red rows, locks, values and Kafka state.

import { readFileSync } from 'node:fs';
import { Ajv } from 'ajv';
import { afterAll, describe, expect, test } from 'vitest';
import { assertDefined } from '../../../src/common/base/assert.ts';
import { EventIndex } from '../../../src/page/diagram/events.ts';
import { labels } from '../../../src/page/diagram/labels.ts';
import { traceFlow } from '../../../src/page/diagram/layout.ts';
import { listOwners } from '../../../src/page/diagram/owners.ts';
import { createValueSummarizer, prettyPrintValue } from '../../../src/page/diagram/record-value.ts';
import { findReminder } from '../../../src/page/diagram/reminder.ts';
import { measureReservedSpace, topicsIn } from '../../../src/page/diagram/reserved-space.ts';
import { buildTableLines, buildTableNotes } from '../../../src/page/diagram/table-lines.ts';
import type { View } from '../../../src/page/diagram/view.ts';
import { deriveProgramState, splitIntoUnits } from '../../../src/page/diagram/work-units.ts';
import { traceSchema } from '../../../src/simulator/json-trace/document-schema.ts';
import { extractPictures } from '../../../src/simulator/json-trace/pictures.ts';
import { lastDeferredViolation, revealDeferredViolations } from '../../../src/simulator/picture/deferred-violations.ts';
import type { Picture } from '../../../src/simulator/picture/picture.ts';
import { type Scene, sceneAt } from '../../../src/simulator/picture/scene.ts';
import { findViolatingMoments } from '../../../src/simulator/picture/violating-moments.ts';
import { traceDocument } from '../../../src/simulator/report/json-trace.ts';
import { formats } from '../../../src/simulator/report/picture/local-text.ts';
import { finalStateDifferences } from '../../../src/simulator/report/run-report/final-states.ts';
import { layOut } from '../../../src/simulator/report/timeline/layout.ts';
import { runAllBranches } from '../../../src/simulator/suite/run-all-branches.ts';
import { bundledText } from '../../support/bundled.ts';
import { expectPicturesToFit } from '../../support/picture.ts';
import { loadValidScenario } from '../../support/play.ts';
import { openServer } from '../../support/server.ts';

const server = openServer();
afterAll(() => server.close());
const validate = new Ajv().compile(traceSchema);

async function picturesFor(text: string): Promise<[Picture, ...Picture[]]> {
  const scenario = loadValidScenario(text);
  const runs = await runAllBranches(scenario, server, { withPicture: true });
  const document = traceDocument({ scenario, runs, options: { target: scenario.id, variant: null, lang: 'en' } });
  expectPicturesToFit(document);
  validate(document);
  expect(validate.errors).toBeNull();
  const [first, ...others] = extractPictures(document);
  return [assertDefined(first, 'picture'), ...others];
}

/** A line for each moment that changes what `describe` says. */
function transcript(picture: Picture, describe: (scene: Scene) => string[]): string[] {
  const states = [null, ...picture.moments].map((_, at) => describe(sceneAt(picture, at)).join(', '));
  return picture.moments.flatMap(({ step, label }, index) =>
    states[index] === states[index + 1] ? [] : `${step} ${label.en}: ${states[index + 1]}`,
  );
}

function marksOnRows(scene: Scene): string[] {
  return scene.tables.flatMap((table) => [
    ...buildTableLines(scene, table).flatMap(({ values, holder, violation }) =>
      holder || violation ? `${values[0]} ${holder ?? violation?.invariant}` : [],
    ),
    ...buildTableNotes(scene, table).flatMap((note) =>
      note.kind === 'wait' ? `${note.waiter} waits for ${note.holders}` : [],
    ),
  ]);
}

test('the moment that stores a duplicate marks both rows, and they stay marked', async () => {
  const [picture] = await picturesFor(bundledText('kafka-from-zero'));
  expect(transcript(picture, marksOnRows)).toEqual([
    expect.stringMatching(/^\d+ INSERT: order-2 one-row-per-event, order-2 one-row-per-event$/),
  ]);
  expect(
    [...findViolatingMoments(picture.moments)].map(({ breaches }) => breaches?.map(({ text }) => text.en)),
  ).toEqual([['An event is stored more than once.']]);
  const terms = picture.terms?.map(({ term }) => term);
  expect(terms).toEqual(expect.arrayContaining(['offset', 'position', 'committed offset', 'invariant']));
  expect(terms).not.toContain('compaction');
});

describe('a lost event', () => {
  const told = ({ moments }: Picture) =>
    moments.flatMap(({ label, breaches = [] }) => breaches.map(({ evidence }) => `${label.en}: ${evidence[0]?.en}`));
  const lesson = (ask: string) => `id: loss
topics: { t: { partitions: 1 } }
events: { e1: { topic: t, key: k, value: { event_id: e1 } } }
databases: { d: { schema: "CREATE TABLE charges (event_id text)", roles: { effect: charges } } }
groups: { g: { topic: t, reset: earliest } }
actors: { C: { group: g, database: d } }
invariants: [no-lost-event]
steps:
  - publisher: { produce: e1 }
  - C: fetch
  - C: { commit-offset: { partition: 0, offset: 1 } }
  - crash: C
  - restart: C
  - { C: fetch${ask} }`;

  test('is reported immediately if no question follows', async () => {
    const [picture] = await picturesFor(lesson(''));
    expect([told(picture), lastDeferredViolation(picture)]).toEqual([['crash: e1 is lost.'], 0]);
  });

  test('is hidden until the question, and then shown at the moment of the loss', async () => {
    const [picture] = await picturesFor(lesson(', ask: What comes?'));
    expect([told(picture), lastDeferredViolation(picture)]).toEqual([
      ['fetch: Step 4: e1 is lost.'],
      picture.moments.length,
    ]);
    expect(told(revealDeferredViolations(picture))).toEqual(['crash: e1 is lost.']);
  });
});

test('a branch shows neither the topics of other branches nor their size', async () => {
  const text = `id: topics
topics: { a: { partitions: 1 }, b: { partitions: 1 }, b.dlq: { partitions: 1 } }
events: { a1: { topic: a, value: { event_id: a1 } }, b1: { topic: b, value: { event_id: b1 } }, dead: { topic: b.dlq, value: { event_id: dead } } }
groups: { ga: { topic: a, reset: earliest }, gb: { topic: b, reset: earliest } }
actors: { A: { group: ga }, B: { group: gb } }
branches:
  one: { steps: [publisher: { produce: a1 }, A: fetch] }
  two: { steps: [publisher: { produce: b1 }, B: fetch] }
  parked: { steps: [publisher: { produce: b1 }, publisher: { produce: dead }] }
  waiting: { steps: [publisher: { produce: a1 }, B: fetch] }`;
  const pictures = await picturesFor(text);
  expect(pictures.map((picture) => topicsIn(measureReservedSpace(picture)))).toEqual([
    ['a'],
    ['b'],
    ['b', 'b.dlq'],
    ['a', 'b'],
  ]);
  const scenario = loadValidScenario(text);
  const runs = await runAllBranches(scenario, server, {});
  expect(finalStateDifferences(scenario, runs.slice(0, 3), formats.en)).toEqual([
    ['a 1 record'],
    ['b 1 record', 'b.dlq empty'],
    ['b 1 record', 'b.dlq 1 record'],
  ]);
});

test('a locked row shows the lock holder, and its table shows who is waiting', async () => {
  const [picture] = await picturesFor(`id: locks
databases:
  d: { schema: "CREATE TABLE t (id int PRIMARY KEY, kind text); CREATE TABLE u (id int)", rows: { t: [[1, a], [2, a], [3, b]] } }
actors: { A: { database: d }, B: { database: d } }
steps:
  - A: BEGIN
  - A: INSERT INTO u VALUES (1)
  - A: SELECT id FROM t ORDER BY id LIMIT 1 FOR UPDATE
  - B: BEGIN
  - B: SELECT id, kind FROM t ORDER BY id LIMIT 1 FOR UPDATE
    expect: { blocked: A }
  - A: COMMIT
  # These results do not say which rows are locked.
  - B: SELECT kind FROM t WHERE id = 2 FOR UPDATE
  - B: SELECT id + 1 AS id FROM t WHERE id = 2 FOR UPDATE
  - B: COMMIT
  - A: SELECT id FROM t WHERE id = 3 FOR UPDATE`);
  expect(transcript(picture, marksOnRows)).toMatchInlineSnapshot(`
    [
      "3 SELECT: 1 A",
      "5 SELECT: 1 A, B waits for A",
      "6 commit: ",
      "6 SELECT: 1 B",
      "9 commit: ",
    ]
  `);
});

test("the logs show Kafka's transactions, pauses, compaction and replicas", async () => {
  const pictures = await picturesFor(readFileSync('test/unit/page/kafka-parts.yaml', 'utf8'));
  const facts = ({ partitions, paused, fenced }: Scene) => [
    ...partitions.flatMap((log) =>
      [
        ...log.records.flatMap((record) =>
          record.transaction ? `${record.offset} ${log.transactionState(record)}` : [],
        ),
        ...[...log.markers.values()].map(({ offset, outcome }) => `${offset} marker ${outcome}`),
        ...[...log.compacted].map(([offset, { record }]) => `${offset} was ${record?.event}`),
        ...[...log.pending.values()].map(({ offset }) => `pending ${offset}`),
        ...(log.lastStable ? [`stable ${log.lastStable.offset}`] : []),
        ...(log.replicas && log.end > 0
          ? [log.replicas.replicas.map(({ logEnd, inSync }) => `${logEnd}${inSync ? '' : ' out'}`).join('/')]
          : []),
      ].map((fact) => `${log.topic} ${fact}`),
    ),
    ...[...paused].flatMap(([name, topics]) =>
      [...topics].flatMap(([topic, list]) => list.map((partition) => `${name} paused ${topic} ${partition}`)),
    ),
    ...[...fenced].map((name) => `${name} fenced`),
  ];
  expect(pictures.map((picture) => transcript(picture, facts))).toMatchInlineSnapshot(`
    [
      [
        "4 produce: out 0 open, out stable 0",
        "5 send-offsets: in pending 1, out 0 open, out stable 0",
        "6 commit-transaction: out 0 committed, out 1 marker committed, out stable 2",
        "8 produce: out 0 committed, out 2 open, out 1 marker committed, out stable 2",
        "9 init-transactions: out 0 committed, out 2 aborted, out 1 marker committed, out 3 marker aborted, out stable 4, C1 fenced",
      ],
      [
        "2 pause: C1 paused in 0",
        "4 resume: ",
      ],
      [
        "5 compaction: state 0 was k1",
      ],
      [
        "1 produce: safe 1/1/1",
        "3 broker 2 stops: safe 1/1 out/1",
        "4 produce: safe 2/1 out/1",
        "5 in-sync replicas: safe 2/1 out/1 out",
      ],
    ]
  `);
  expect(pictures.slice(0, 2).map((picture) => layOut(picture, 'en').legend.map(({ sign }) => sign))).toEqual([
    ['request', 'reply', 'done', 'transaction', 'fenced'],
    ['request', 'reply', 'done', 'paused'],
  ]);
});

test('a cell starts with the part that distinguishes its value', () => {
  const order = (id: string, amount: number) =>
    JSON.stringify({ id, user: 'u', at: '2026-10-03T08:00:00Z', state: 'new', amount });
  const values = [order('e1', 1), order('e2', 2), '{"id": ', null];
  const brief = createValueSummarizer(values);
  expect(values.map((value, index) => brief({ offset: 0, key: 'u', event: `e${index + 1}`, value }))).toEqual([
    'amount 1, new',
    'amount 2, new',
    '{"id": ',
    'tombstone',
  ]);
});

test.each([
  [{ to_status: 'resolved', from_status: 'open' }, 'open → resolved'],
  [{ to: 'Boris', from: 'Anna', amount: 5 }, 'Anna → Boris, 5'],
  [{ newPrice: 2, oldPrice: 3 }, 'price 3 → 2'],
  [{ to_status: 'open', from_status: null }, 'open'],
  [{ newer: 1, older: 2 }, 'newer 1, older 2'],
])('a record shows the change %j in its direction', (fields, expected) => {
  const value = JSON.stringify(fields);
  expect(createValueSummarizer([value])({ offset: 0, key: 'u', event: 'e1', value })).toBe(expected);
});

test('a value wraps across lines without losing digits', () => {
  expect(prettyPrintValue('{"n":12345678901234567890,"s":"a, {b}: \\"c\\"","o":{"x":[1,2]}}')).toBe(
    '{\n  "n": 12345678901234567890,\n  "s": "a, {b}: \\"c\\"",\n  "o": {"x": [1, 2]}\n}',
  );
});

test('a stopped broker keeps the record that an election removes from the log', async () => {
  const pictures = await picturesFor(bundledText('acks-all-with-one-replica'));
  const copies = ({ partitions }: Scene) =>
    partitions.flatMap((log) =>
      (log.replicas?.replicas ?? []).flatMap((replica) =>
        log.recordsOn(replica).map(({ event }) => `${event} on ${replica.broker}`),
      ),
    );
  expect(pictures.map((picture) => transcript(picture, copies))).toMatchInlineSnapshot(`
    [
      [
        "3 produce: order-7 on 1",
      ],
      [
        "5 produce: payment-7 on 1, payment-7 on 2",
      ],
    ]
  `);
});

test('a partition changes its owner in a rebalance', async () => {
  const [picture] = await picturesFor(bundledText('second-consumer-joins'));
  const owners = (scene: Scene) => scene.partitions.map((log) => listOwners(picture, scene, log).join() || 'nobody');
  expect(transcript(picture, owners)).toMatchInlineSnapshot(`
    [
      "3 rebalance: billing-1, billing-1",
      "7 rebalance: billing-1, nobody",
      "8 rebalance: billing-1, billing-2",
    ]
  `);
});

test('a table is not drawn if it stays empty and no program names it', async () => {
  const [picture] = await picturesFor(`id: tables
databases:
  d:
    schema: CREATE TABLE charges (event_id text); CREATE TABLE asked (id int); CREATE TABLE seeded (id int); CREATE TABLE other (id int)
    rows: { seeded: [[1]] }
    roles: { effect: charges }
actors: { A: { database: d } }
steps: [A: SELECT id FROM Asked]`);
  const { finalScene, unusedTables } = measureReservedSpace(picture);
  expect([...unusedTables].map((index) => finalScene.tables[index]?.name)).toEqual(['other']);
});

describe('a code panel', () => {
  /** The panel's lines at the last violation of a lesson's branch. */
  async function panelAtViolation(lesson: string, branch: number, name: string): Promise<string[]> {
    const picture = assertDefined((await picturesFor(bundledText(lesson)))[branch], 'branch');
    const at = picture.moments.findLastIndex(({ breaches }) => breaches) + 1;
    const flow = traceFlow(picture);
    const events = new EventIndex(picture);
    const view: View = {
      picture,
      flow,
      events,
      cast: picture.cast,
      units: splitIntoUnits(picture, events),
      scene: sceneAt(picture, at),
      reservedSpace: measureReservedSpace(picture),
      moment: picture.moments[at - 1],
      lang: 'en',
      words: labels.en,
    };
    const program = deriveProgramState(
      view,
      assertDefined(
        flow.programs.find(({ id }) => id === name),
        name,
      ),
    );
    const lines = program.lines.map(({ text, isSkipped }) => (isSkipped ? `${text} (skipped)` : text));
    const mark = program.cut ? { ...program.cut, text: 'crash' } : findReminder(view, program);
    return mark ? lines.toSpliced(mark.index, 0, `--- ${mark.text}`) : lines;
  }

  test('without code keeps the requests before a crash', async () => {
    expect(await panelAtViolation('exactly-once-and-a-database', 0, 'billing')).toMatchInlineSnapshot(`
      [
        "produce receipt-7",
        "send-offsets",
        "INSERT INTO charges VALUES ('order-7', '100')",
        "--- crash",
        "commit-transaction",
        "init-transactions",
        "fetch order-7",
        "produce receipt-7",
        "send-offsets",
        "INSERT INTO charges VALUES ('order-7', '100')",
      ]
    `);
  });

  test('recalls the request that failed last time', async () => {
    expect(await panelAtViolation('commit-without-answer', 2, 'billing')).toMatchInlineSnapshot(`
      [
        "BEGIN",
        "INSERT INTO charges VALUES (:event_id, :amount)",
        "COMMIT",
        "--- ↑ last time: reply lost (PostgreSQL: The transaction is committed)",
        "commit offset",
      ]
    `);
  });

  test('recalls a pause between two lines', async () => {
    expect(await panelAtViolation('fencing-token', 0, 'worker-1')).toMatchInlineSnapshot(`
      [
        "UPDATE jobs SET token = token + 1, lease_until = now() + interval '30s'",
        "  WHERE NOT done AND (lease_until IS NULL OR lease_until < now())",
        "  RETURNING order_id, token",
        "for each row",
        "--- ‖ 31 s passed here",
        "  BEGIN",
        "  UPDATE jobs SET done = true WHERE order_id = :order_id",
        "  if row",
        "    INSERT INTO shipments VALUES (:order_id, :token)",
        "  end",
        "  COMMIT",
        "end",
      ]
    `);
  });

  test("does not call another routine's lines skipped", async () => {
    expect(await panelAtViolation('stale-dashboard', 0, 'anna')).toMatchInlineSnapshot(`
      [
        "-- anna.orders: POST /orders",
        "BEGIN",
        "INSERT INTO orders (id, customer_id, status)",
        "  VALUES (:order_id, :customer, 'pending')",
        "INSERT INTO outbox (id, aggregate_type, aggregate_id, event_type, payload)",
        "  VALUES (gen_random_uuid(), 'order', :order_id, 'OrderPlaced', :payload)",
        "COMMIT",
        "",
        "-- anna.dashboard: GET /dashboard",
        "SELECT order_id, status FROM order_list WHERE customer_id = :customer",
      ]
    `);
  });
});
