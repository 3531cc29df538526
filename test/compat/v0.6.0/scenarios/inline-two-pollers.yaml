id: inline-two-pollers
title: Two different pollers share one database
databases:
  shop:
    schema: |
      CREATE TABLE orders (id text PRIMARY KEY, state text NOT NULL);
      CREATE TABLE invoices (order_id text);
      CREATE TABLE parcels (order_id text);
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
  shipper:
    program: poller
    database: shop
    code: |
      SELECT id FROM orders WHERE state = 'invoiced' ORDER BY id
      for each row
        INSERT INTO parcels VALUES (:id)
        UPDATE orders SET state = 'shipped' WHERE id = :id
      end
invariants:
  - name: one-invoice
    sql: SELECT order_id FROM invoices GROUP BY order_id HAVING count(*) > 1
    message: An order has several invoices.
  - name: one-parcel
    sql: SELECT order_id FROM parcels GROUP BY order_id HAVING count(*) > 1
    message: An order was shipped twice.
steps:
  - run: invoicer
  - run: shipper
