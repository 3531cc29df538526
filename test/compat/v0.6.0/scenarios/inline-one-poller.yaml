id: inline-one-poller
title: A poller selects its work without a lock
databases:
  shop:
    schema: |
      CREATE TABLE orders (id text PRIMARY KEY, state text NOT NULL);
      CREATE TABLE invoices (order_id text);
      INSERT INTO orders VALUES ('order-1', 'new');
processes:
  invoicer:
    program: poller
    database: shop
    code: |
      SELECT id FROM orders WHERE state = 'new' ORDER BY id
      for each row
        BEGIN
        INSERT INTO invoices VALUES (:id)
        UPDATE orders SET state = 'invoiced' WHERE id = :id
        COMMIT
      end
invariants:
  - name: one-invoice
    sql: SELECT order_id FROM invoices GROUP BY order_id HAVING count(*) > 1
    message: An order has several invoices.
steps:
  - run: invoicer
