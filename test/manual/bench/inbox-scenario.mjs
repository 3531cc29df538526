/** A handler with an inbox, and two events of one customer. */
export const inboxScenario = `id: bench
survives: []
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
  billing:
    program: handler
    database: shop
    group: billing
    code: |
      BEGIN
      INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
      if row
        UPDATE accounts SET balance = balance + :amount WHERE customer = :customer
      end
      COMMIT
      commit offset
invariants:
  - counter-matches-events: { counter: shop.accounts.balance, topic: orders, add: amount, key: customer }
steps:
  - run: billing`;
