id: bonus
# You can write a text in both languages: {en: ..., ru: ...}
title: Bonus points, exactly once
# Shown after any win.
teaches: Kafka can deliver a record again, so a consumer must be idempotent.

# Besides crashes and lost replies: duplicates, races, pauses, outages, a replay and a backlog.
survives: all

# The starter schema and code, with the bug.
databases:
  loyalty:
    schema: |
      CREATE TABLE bonuses (event_id text, customer text, points integer);
      CREATE TABLE inbox (event_id text PRIMARY KEY);
      CREATE TABLE accounts (customer text PRIMARY KEY, balance integer);
      INSERT INTO accounts VALUES ('Anna', 100), ('Vera', 100);
topics:
  purchases: { partitions: 1, event-id: value.event_id }
groups:
  loyalty: { topic: purchases, reset: earliest }
processes:
  loyalty:
    program: handler
    database: loyalty
    group: loyalty
    code: |
      INSERT INTO bonuses VALUES (:event_id, :customer, :points)
      UPDATE accounts SET balance = balance + :points WHERE customer = :customer
      commit offset

# A solution wins if these invariants hold in every run.
invariants:
  - once-per-fact:
      name: one-bonus-per-purchase
      table: loyalty.bonuses
      fact: [event_id, customer, points]
      topic: purchases
  - counter-matches-events:
      name: correct-balance
      counter: loyalty.accounts.balance
      key: customer
      topic: purchases
      add: points
  - drained
  # Your own rule: a query that must return no rows.
  - name: one-account-per-customer
    sql: SELECT customer FROM accounts GROUP BY customer HAVING count(*) > 1
    message: A customer has more than one account.

# Each branch is one input. The later ones rule out shortcuts.
events:
  anna: { topic: purchases, value: { event_id: purchase-1, customer: Anna, points: 50 } }
  vera-7: { topic: purchases, value: { event_id: purchase-7, customer: Vera, points: 20 } }
  vera-1: { topic: purchases, value: { event_id: purchase-1, customer: Vera, points: 20 } }
branches:
  main:
    steps:
      - shop: { produce: anna }
      - run: loyalty
  similar-purchases:
    steps:
      - shop: { produce: [vera-7, vera-1] }
      - { run: loyalty, times: 2 }
  two-customers:
    steps:
      - shop: { produce: [anna, vera-7] }
      - { run: loyalty, times: 2 }

challenge:
  goal: >-
    Store one bonus for each purchase, and add its points to the balance exactly once.
    Keep one account for each customer.
    Purchase ids can arrive out of order.
  hints:
    - What happens if loyalty crashes right after the INSERT?
    - Store the event id in inbox, in the same transaction as the bonus and the balance.
  max-faults: 1
  # The task lists these inputs, and the grader runs sequences of them, with duplicates.
  inputs:
    purchase:
      ids: event_id
      fields: { customer: [Anna, Vera], points: [1, 20, 2000000] }
  # The first sentence of a loss. inbox-sim adds the reason.
  losses:
    one-bonus-per-purchase:
      duplicated: ${customer} got the points for ${event_id} ${times}.
      missing: ${customer} never got the points for ${event_id}.
    correct-balance:
      wrong: The balance is wrong for ${customer}.
  # Students can edit only the parts listed here. An empty value keeps the starter text.
  solution:
    schema:
      loyalty:
    code:
      loyalty: |
        BEGIN
        INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
        if row
          INSERT INTO bonuses VALUES (:event_id, :customer, :points)
          UPDATE accounts SET balance = balance + :points WHERE customer = :customer
        end
        COMMIT
        commit offset
