id: xid8-relay
databases:
  shop:
    schema: |
      CREATE TABLE orders (event_id text PRIMARY KEY);
      CREATE TABLE outbox (id bigserial, tx xid8 NOT NULL DEFAULT pg_current_xact_id(), event_id text);
      CREATE TABLE bookmark AS SELECT '0'::xid8 AS last_tx, 0::bigint AS last_id;
    roles: { source: outbox }
topics:
  orders: { partitions: 1 }
processes:
  api:
    program: endpoint
    database: shop
    instances: 2
    code: |
      BEGIN
      INSERT INTO orders VALUES (:event_id)
      INSERT INTO outbox (event_id) VALUES (:event_id)
      COMMIT
  relay:
    program: poller
    database: shop
    topic: orders
    code: |
      SELECT id, tx, event_id FROM outbox, bookmark
        WHERE (tx, id) > (last_tx, last_id) AND tx < pg_snapshot_xmin(pg_current_snapshot()) ORDER BY tx, id
      for each row
        send
        UPDATE bookmark SET last_tx = :tx, last_id = :id
      end
invariants: [no-lost-event, drained]
steps:
  - { run: api-1, request: { event_id: e1 } }
  - { run: api-2, request: { event_id: e2 } }
  - run: relay
branches:
  correct: {}
  by-id:
    processes:
      relay:
        code: |
          SELECT id, event_id FROM outbox, bookmark WHERE id > last_id AND tx < pg_snapshot_xmin(pg_current_snapshot()) ORDER BY id
          for each row
            send
            UPDATE bookmark SET last_id = :id
          end
  number:
    processes:
      relay:
        code: |
          SELECT tx::text::bigint AS number, event_id FROM outbox, bookmark WHERE tx::text::bigint > last_id ORDER BY tx
          for each row
            send
            UPDATE bookmark SET last_id = :number
          end
