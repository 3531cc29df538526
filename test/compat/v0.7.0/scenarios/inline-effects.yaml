id: inline-effects
title: External calls with and without an idempotency key
databases:
  billing:
    schema: CREATE TABLE inbox (event_id text PRIMARY KEY)
topics:
  orders: { partitions: 1 }
events:
  order-1: { topic: orders, value: { event_id: order-1 } }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  billing:
    program: handler
    database: billing
    group: billing
    code: |
      BEGIN
      INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
      if row
        effect charge
      end
      COMMIT
      commit offset
invariants: [effect-once, drained]
steps:
  - shop: { produce: order-1 }
  - run: billing
    fault: { line: 4, kind: lost-reply }
  - run: billing
branches:
  no-key:
    end: { violates: [effect-once] }
  key:
    processes:
      billing:
        code: |
          BEGIN
          INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
          if row
            effect charge key :event_id
          end
          COMMIT
          commit offset
