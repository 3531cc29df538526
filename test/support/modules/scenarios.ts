import { type ExploreOptions, exploreScenario, type Programs, runScenario } from '../../../src/index.ts';
import { withListedConditions } from '../explore-file.ts';

/** Two payments for one account, in different partitions. */
export const charges = `
id: charges
databases:
  shop:
    schema: |
      CREATE TABLE inbox (event_id text PRIMARY KEY);
      CREATE TABLE accounts (customer text PRIMARY KEY, balance int);
      INSERT INTO accounts VALUES ('anna', 0);
topics:
  orders:
    partitions: 2
    records:
      - { partition: 0, value: { event_id: e1, customer: anna, amount: 5 } }
      - { partition: 1, value: { event_id: e2, customer: anna, amount: 7 } }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  billing: { program: handler, database: shop, group: billing }
invariants:
  - counter-matches-events: { counter: shop.accounts.balance, topic: orders, add: amount, key: customer }
  - drained
steps:
  - run: { process: billing, until: idle }
`;

/** One job, which a worker claims with a lease. */
export const jobs = `
id: jobs
databases:
  app:
    schema: |
      CREATE TABLE jobs (id int PRIMARY KEY, owner text, locked_until timestamptz, done boolean DEFAULT false);
      CREATE TABLE reports (job int);
      INSERT INTO jobs (id) VALUES (1);
processes:
  worker: { program: poller, database: app }
invariants:
  - { name: one-report, database: app, when: always, message: wrong rows, sql: SELECT job FROM reports GROUP BY job HAVING count(*) > 1 }
  - { name: all-done, database: app, when: eventually, message: wrong rows, sql: SELECT id FROM jobs WHERE NOT done }
steps:
  - run: { process: worker, until: idle }
`;

/** An endpoint that stores an order and its event, and a relay that publishes the event. */
export const outbox = `
id: outbox
databases:
  shop:
    schema: |
      CREATE TABLE orders (id text PRIMARY KEY);
      CREATE TABLE outbox (event_id text PRIMARY KEY, sent boolean NOT NULL DEFAULT false);
topics:
  orders: { partitions: 1 }
processes:
  order-api: { program: endpoint, database: shop }
  relay: { program: poller, database: shop, topic: orders }
invariants:
  - { name: has-event, database: shop, when: eventually, message: wrong rows, sql: SELECT id FROM orders EXCEPT SELECT event_id FROM outbox WHERE sent }
steps:
  - run: { process: order-api, request: { id: o1 } }
  - run: { process: relay, until: idle }
`;

/**
 * Returns the result of a search. A counterexample must also repeat its violation when its token is replayed.
 */
export async function search(yaml: string, programs: Programs, options: ExploreOptions = {}) {
  const { verdict, violated, counterexample } = await exploreScenario(
    { yaml },
    withListedConditions(yaml, { programs, ...options }),
  );
  if (!counterexample) return { verdict, violated };
  const { trace } = await runScenario({ yaml }, { programs, entries: options.entries, replay: counterexample.token });
  const invariants = trace.invariants;
  const replayed = invariants.filter((invariant) => invariant.verdict === 'violated').map(({ name }) => name);
  return { verdict, faults: counterexample.faults, replayed };
}

export const held = { verdict: 'held', violated: [] };

export function violated(faults: number, ...replayed: string[]) {
  return { verdict: 'violated', faults, replayed };
}
