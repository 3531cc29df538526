id: failing-lost-replies
title: Replies get lost at every operation
teaches: The client cannot tell what the server has done, and the report says what the server has.

databases:
  shop: { schema: "CREATE TABLE payments (event_id text)", roles: { effect: payments } }
  history: { schema: history }
  orders: { schema: orders }
  inventory: { schema: inventory }
topics:
  tickets: { partitions: 1 }
  orders: { partitions: 1, config: { retention.bytes: 100, segment.bytes: 200 } }
events:
  e1:
    topic: tickets
    key: ticket-42
    value: { event_id: e1, ticket_id: ticket-42, from_status: open, to_status: resolved, changed_at: "2026-10-03T08:00:00Z" }
  order-1: { topic: orders, key: anna, value: { event_id: order-1, product_id: tea, quantity: 1 } }
  order-2: { topic: orders, key: bert, value: { event_id: order-2, product_id: tea, quantity: 1 } }
groups:
  history: { topic: tickets, reset: earliest }
  inventory: { topic: orders, reset: earliest }
  readers: { topic: tickets, reset: earliest }
processes:
  history: { program: history, group: history, database: history }
  inventory: { program: inventory, group: inventory, database: inventory }
  service: { program: order-service, database: orders, topic: orders }
actors:
  A: { database: shop }
  M: { group: readers, subscribe: true, consumer: { enable.auto.commit: true } }
  N: { group: readers, subscribe: true }

steps:
  - publisher: { produce: e1 }
  - publisher: { produce: order-1 }
  - publisher: { produce: order-2 }
  - run: history
    fault: { tryInbox: lost-reply }
  - restart: history
  - run: history
    fault: { saveHistory: crash-after }
  - run: inventory
    fault: { reserve: lost-reply }
  - run: { process: service, request: { order_id: order-7, customer_id: anna } }
    fault: { saveOrder: lost-reply }
  - run: { process: service, request: { order_id: order-7, customer_id: anna } }
    fault: { saveOutbox: crash-after }
  - A: { effect: mail }
    fault: lost-reply
  - M: join
    fault: lost-reply
  - advance: 3s
  - M: join
  - advance: 3s
  - M: fetch
  - freeze: M
  - advance: 1m
  - N: join
  - thaw: M
  - M: fetch
  - N: leave
    fault: lost-reply
  - A: BEGIN
  - A: INSERT INTO payments VALUES ('e1')
    fault: { error: 40P01 }
  - A: COMMIT
  - A: INSERT INTO payments VALUES ('e1')
    fault: { delay: later }
  - advance: 10m
end:
  tables: { shop.payments: [] }
