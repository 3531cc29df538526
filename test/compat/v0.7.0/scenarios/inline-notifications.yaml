id: inline-notifications
title: A relay waits for notifications
databases:
  shop:
    schema: CREATE TABLE outbox (event_id text PRIMARY KEY, sent_at timestamptz)
    roles: { source: { table: outbox, event: event_id, pending: sent_at } }
topics:
  orders: { partitions: 1 }
processes:
  shop:
    program: endpoint
    database: shop
    code: |
      BEGIN
      INSERT INTO outbox VALUES (:event_id)
      SELECT pg_notify('outbox', :event_id)
      COMMIT
      respond 201
  relay:
    program: poller
    database: shop
    topic: orders
    code: |
      SELECT event_id FROM outbox WHERE sent_at IS NULL ORDER BY event_id
      for each row
        send
        UPDATE outbox SET sent_at = now() WHERE event_id = :event_id
      end
      LISTEN outbox
      wait for notification
invariants: [drained]
steps:
  - run: { process: relay, until: { line: 6 } }
  - run: shop
    request: { event_id: order-1 }
  - run: relay
branches:
  lost-wake-up:
    end: { violates: [drained] }
  next-order:
    steps:
      - run: shop
        request: { event_id: order-2 }
      - run: relay
  timeout:
    processes:
      relay:
        code: |
          SELECT event_id FROM outbox WHERE sent_at IS NULL ORDER BY event_id
          for each row
            send
            UPDATE outbox SET sent_at = now() WHERE event_id = :event_id
          end
          LISTEN outbox
          wait for notification or 5s
    steps:
      - advance: 5s
      - run: relay
