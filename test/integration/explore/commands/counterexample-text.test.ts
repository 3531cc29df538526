import { expect, test } from 'vitest';
import { exploreJson, exploreText } from '../../../support/explore-file.ts';
import { charges } from '../../../support/modules/scenarios.ts';

const subscribers = `id: one-owner
databases: { app: { schema: CREATE TABLE unused (x int) } }
topics: { alerts: { partitions: 2, records: [{ partition: 0, value: { event_id: a1 } }] } }
groups: { notifier: { topic: alerts, reset: earliest } }
processes:
  notifier: &notifier
    program: handler
    database: app
    group: notifier
    code: |
      effect chat-post
      commit offset
    subscribe: true
    instances: 2
invariants: [effect-once]
steps: [{ run: notifier-1 }]
`;

/** Both actors insert the same key, so one may wait for the other's implicit transaction. */
const members = `id: members
databases: { wh: { schema: CREATE TABLE shipments (event_id text PRIMARY KEY) } }
topics: { orders: { partitions: 1, records: [{ value: { event_id: o1 } }, { value: { event_id: o2 } }] } }
groups: { export: { topic: orders, reset: earliest } }
actors: { A: { database: wh }, B: { database: wh, group: export, subscribe: true } }
invariants: [{ once-per-fact: { table: wh.shipments, fact: event_id, topic: orders } }]
steps:
  - A: INSERT INTO shipments VALUES ('o1') ON CONFLICT DO NOTHING
  - B: join
  - advance: 3s
  - { B: { fetch: 10 }, as: batch }
  - { B: "INSERT INTO shipments VALUES (\${each.event}) ON CONFLICT DO NOTHING", each: batch }
  - B: { commit-offset: { partition: 0, offset: 2 } }
  - restart: B
`;

const racingActors = `id: racing
databases: { shop: { schema: CREATE TABLE seats (event_id text) } }
actors: { A: { database: shop }, B: { database: shop } }
invariants: [{ once-per-fact: { table: shop.seats, fact: event_id } }]
steps:
  - A: INSERT INTO seats SELECT 's1' WHERE NOT EXISTS (SELECT FROM seats)
  - B: INSERT INTO seats SELECT 's1' WHERE NOT EXISTS (SELECT FROM seats)
`;

const reorderingRelay = `id: reordering
databases:
  shop:
    schema: CREATE TABLE outbox (id serial, event_id text, account text); INSERT INTO outbox VALUES (1, 'e1', 'a'), (2, 'e2', 'a')
    roles: { source: outbox }
topics: { changes: { partitions: 1 } }
processes:
  relay:
    program: poller
    database: shop
    code: |
      SELECT event_id, account FROM outbox ORDER BY id DESC LIMIT 1
      for each row
        send to changes key :account
        DELETE FROM outbox WHERE event_id = :event_id
      end
invariants: [key-order]
steps: [{ run: relay }]
`;

const head = (text: string) => text.split('\nStatistics')[0];

test('names a missed rebalance, and shows the operation after the last step', async () => {
  expect(head(await exploreText(subscribers, '--faults', 'none'))).toMatchSnapshot();
});

test('both ways to test without a missed rebalance work', async () => {
  const oneInstance = subscribers.replace('    instances: 2\n', '').replace('notifier-1', 'notifier');
  const ownPartitions = oneInstance.replace(
    'subscribe: true',
    'partitions: [0]\n  other: { <<: *notifier, partitions: [1] }',
  );
  for (const source of [oneInstance, ownPartitions])
    expect((await exploreJson(source, '--faults', 'none')).code).toBe(0);
});

test('explains an implicit transaction, and the exit code of a scenario with only actors', async () => {
  expect(head(await exploreText(racingActors, '--faults', 'none'))).toMatchSnapshot();
});

test('shows a reordered send after the last step', async () => {
  const text = await exploreText(reorderingRelay, '--faults', 'none');
  expect(head(text)).toMatchSnapshot();
});

test('an actor does not continue past its blocked statement', async () => {
  const { complete, ends } = await exploreJson(members, '--faults', 'none');
  expect([complete, ends.map(({ violated }) => violated)]).toEqual([true, [[]]]);
});

test('does not blame a missed rebalance for a race between different records', async () => {
  const lostUpdate = `${charges.replace(/^processes:\n.*\n/m, '')}processes:
  billing:
    program: handler
    database: shop
    group: billing
    code: |
      INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
      if row
        SELECT balance FROM accounts
        UPDATE accounts SET balance = :balance + :amount
      end
      commit offset
`;
  const text = await exploreText(lostUpdate, '--faults', 'none', '--processes', '2');
  expect(text).toContain('This happens without any fault.');
  expect(text).not.toContain('rebalance');
});
