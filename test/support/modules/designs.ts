// Correct programs, with the invariants that their mutants can violate.

import type { CodeRole } from '../../../src/simulator/programs/inline/commands.ts';

export interface Design {
  readonly role: CodeRole;
  readonly code: string;
  /** The scenario, with `CODE` in place of the code of the process `app`. */
  readonly yaml: string;
}

const consumer = (database: string, invariants: string, amount = 5) => `
id: consumer
recovery: 1s
databases:
  shop: { ${database} }
topics:
  orders:
    partitions: 1
    records:
      - { key: anna, value: { event_id: e1, customer: anna, amount: ${amount} } }
      - { key: anna, value: { event_id: e2, customer: anna, amount: 7 } }
  dead: { partitions: 1 }
groups:
  app: { topic: orders, reset: earliest, dead-letter: dead }
processes:
  app: { program: handler, database: shop, group: app, code: CODE }
invariants: [contiguous-checkpoint, key-order, drained, ${invariants}]
steps:
  - run: { process: app, until: idle }
`;

const inboxTable = 'CREATE TABLE inbox (event_id text PRIMARY KEY)';
const onceInTable = '{ once-per-fact: { table: shop.charges, fact: event_id, topic: orders } }';

const withInbox = (write: string) => `BEGIN
INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
if row
${write}
end
COMMIT
commit offset`;

export const designs: Readonly<Record<string, Design>> = {
  inbox: {
    role: 'handler',
    code: withInbox('INSERT INTO charges VALUES (:event_id)'),
    yaml: consumer(
      `schema: "${inboxTable}; CREATE TABLE charges (event_id text)", roles: { marker: inbox, effect: charges }`,
      `one-row-per-event, marker-with-row, no-lost-event, honest-outcome, ${onceInTable}`,
    ),
  },
  counter: {
    role: 'handler',
    code: withInbox('UPDATE accounts SET balance = balance + :amount WHERE customer = :customer'),
    yaml: consumer(
      `schema: "${inboxTable}; CREATE TABLE accounts (customer text PRIMARY KEY, balance int)", rows: { accounts: [[anna, 0]] }`,
      '{ counter-matches-events: { counter: shop.accounts.balance, topic: orders, add: amount, key: customer } }',
    ),
  },
  payments: {
    role: 'handler',
    code: `INSERT INTO charges VALUES (:event_id, :amount) ON CONFLICT DO NOTHING
effect charge key :event_id
commit offset
on bad data
send to dead
commit offset`,
    yaml: consumer(
      'schema: "CREATE TABLE charges (event_id text PRIMARY KEY, amount int CHECK (amount > 0))", roles: { effect: charges }',
      `effect-once, no-lost-event, honest-outcome, ${onceInTable}`,
      -1,
    ),
  },
  relay: {
    role: 'poller',
    code: `BEGIN
SELECT id, event_id, customer FROM outbox ORDER BY id FOR UPDATE
for each row
send key :customer
DELETE FROM outbox WHERE id = :id
end
COMMIT`,
    yaml: `
id: relay
recovery: 1s
databases:
  shop:
    schema: CREATE TABLE outbox (id int PRIMARY KEY, event_id text, customer text)
    roles: { source: outbox }
    rows: { outbox: [[1, e1, anna], [2, e2, anna]] }
topics:
  orders: { partitions: 1 }
processes:
  app: { program: poller, database: shop, topic: orders, code: CODE }
invariants: [no-lost-event, no-phantom-event, key-order, drained]
steps:
  - run: { process: app, until: idle }
`,
  },
  orders: {
    role: 'endpoint',
    code: `BEGIN
INSERT INTO orders VALUES (:id, :item) ON CONFLICT DO NOTHING
if row
INSERT INTO copies VALUES (:id, :item)
end
COMMIT`,
    yaml: `
id: orders
recovery: 1s
databases:
  shop:
    schema: CREATE TABLE orders (id text PRIMARY KEY, item text); CREATE TABLE copies (id text, item text)
processes:
  app: { program: endpoint, database: shop, code: CODE }
invariants:
  - copy-matches-source: { source: shop.orders, copy: shop.copies, key: id }
  - { name: has-copy, when: always, message: no copy, sql: TABLE orders EXCEPT TABLE copies }
steps:
  - run: { process: app, request: { id: o1, item: tea } }
  - run: { process: app, request: { id: o1, item: tea } }
`,
  },
};
