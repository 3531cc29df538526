id: ack-lost
title: The ack of an order is lost
teaches: A relay that has got no ack publishes again, so that one event is in the log twice.

databases:
  shop:
    schema: |
      CREATE TABLE outbox(event_id text PRIMARY KEY, order_id text NOT NULL, published_at timestamptz);
topics:
  orders: { partitions: 1 }
actors:
  service: { database: shop }
  relay: { database: shop }

steps:
  - service: INSERT INTO outbox(event_id, order_id) VALUES ('event-1', 'order-1')
  - relay: SELECT event_id, order_id FROM outbox WHERE published_at IS NULL
    as: pending
  - relay:
      produce: { topic: orders, key: "${pending.first.order_id}", value: { event_id: "${pending.first.event_id}" } }
    fault: { kind: lost-reply, retries: fail }
    expect: { client: no-reply, server: done }
  - relay:
      produce: { topic: orders, key: "${pending.first.order_id}", value: { event_id: "${pending.first.event_id}" } }
  - relay: UPDATE outbox SET published_at = now() WHERE event_id = ${pending.first.event_id}

end:
  tables: { shop.outbox: [[event-1, order-1, "2026-10-03 09:00:00+00"]] }
  log: { orders: { 0: [event-1, event-1] } }
