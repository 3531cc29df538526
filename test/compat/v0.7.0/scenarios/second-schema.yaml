id: second-schema
title: Two databases have the same second schema
databases:
  shop:
    schema: |
      CREATE SCHEMA messaging;
      CREATE TABLE public.orders (event_id text PRIMARY KEY);
      CREATE TABLE messaging.events (event_id text PRIMARY KEY);
  billing:
    schema: |
      CREATE SCHEMA messaging;
      CREATE TABLE public.events (event_id text);
      CREATE TABLE messaging.events (event_id text PRIMARY KEY);
topics:
  orders: { partitions: 1 }
groups:
  billing: { topic: orders, reset: earliest }
actors:
  reader: { database: billing }
processes:
  shop:
    program: endpoint
    database: shop
    code: |
      BEGIN
      INSERT INTO public.orders VALUES (:event_id)
      INSERT INTO messaging.events VALUES (:event_id)
      COMMIT
  relay:
    program: poller
    database: shop
    topic: orders
    code: |
      SELECT event_id FROM messaging.events ORDER BY event_id
      for each row
        send
        DELETE FROM messaging.events WHERE event_id = :event_id
      end
  billing:
    program: handler
    database: billing
    group: billing
    code: |
      BEGIN
      INSERT INTO messaging.events VALUES (:event_id) ON CONFLICT DO NOTHING
      if row
        INSERT INTO events VALUES (:event_id)
      end
      COMMIT
      commit offset
invariants: [drained]
steps:
  - run: shop
    request: { event_id: order-1 }
  - run: relay
    fault: { produce: lost-reply }
  - run: { process: relay, until: idle }
  - run: { process: billing, until: idle }
  - reader: SELECT event_id FROM public.events JOIN messaging.events AS inbox USING (event_id)
end:
  tables:
    billing.events: [[order-1]]
    billing.messaging.events: [[order-1]]
