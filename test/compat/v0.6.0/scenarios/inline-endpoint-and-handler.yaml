id: inline-endpoint-and-handler
title: An endpoint sends orders to a handler that checks before it inserts
databases:
  shop:
    schema: CREATE TABLE orders (event_id text PRIMARY KEY, amount integer)
  billing:
    schema: CREATE TABLE payments (event_id text, amount integer)
    roles: { effect: payments }
topics:
  orders: { partitions: 1 }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  api:
    program: endpoint
    database: shop
    topic: orders
    code: |
      INSERT INTO orders VALUES (:event_id, :amount) RETURNING event_id
      send key :event_id
      respond 201
      on duplicate
        respond 409
  billing:
    program: handler
    database: billing
    group: billing
    code: |
      SELECT 1 FROM payments WHERE event_id = :event_id
      if no row
        INSERT INTO payments VALUES (:event_id, :amount)
      end
      commit offset
invariants: [one-row-per-event, drained]
steps:
  - run: api
    request: { event_id: order-1, amount: 500 }
    expect: { response: { status: 201, body: { event_id: order-1 } } }
  - run: api
    request: { event_id: order-1, amount: 500 }
    expect: { response: { status: 409 } }
  - run: billing
