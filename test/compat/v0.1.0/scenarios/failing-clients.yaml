id: failing-clients
title: A client reads what it has not expected
teaches: What a client has written or seen is gone when it looks again.

databases:
  shop: { schema: "CREATE TABLE orders (id text PRIMARY KEY, status text)" }
  far: { replica-of: shop, lag: manual }
actors:
  U: { sessions: { write: shop, near: shop, far: far } }
invariants: [read-your-writes, monotonic-reads]

steps:
  - U.write: INSERT INTO orders VALUES ('order-1', 'pending')
    writes: { item: order-1, value: pending }
  - U.near: SELECT id, status FROM orders
    reads: { item: order-1, key: id, value: status }
  - U.far: SELECT id, status FROM orders
    reads: { item: order-1, key: id, value: status }
  - U.near: SELECT id FROM orders
    reads: { item: order-1, key: id }
  - U.far: SELECT id FROM orders
    reads: { item: order-1, key: id }
  - replay: { replica: far, commits: 1 }
  - U.write: UPDATE orders SET status = 'paid'
    writes: { item: order-1, value: paid }
  - U.near: SELECT status FROM orders
    reads: { item: order-1, value: status }
  - U.far: SELECT status FROM orders
    reads: { item: order-1, value: status }
  - U.write: INSERT INTO orders VALUES ('order-2', 'pending')
    writes: order-2
  - U.near: SELECT id FROM orders WHERE id = 'order-2'
    reads: order-2
  - U.far: SELECT id FROM orders WHERE id = 'order-2'
    reads: order-2
  - replay: far
  - U.write: DELETE FROM orders WHERE id = 'order-1'
    writes: { item: order-1, value: ~ }
  - U.near: SELECT id FROM orders WHERE id = 'order-1'
    reads: order-1
  - U.far: SELECT id FROM orders WHERE id = 'order-1'
    reads: order-1
