id: shop
title: A dump of a shop
teaches: Extensions, triggers and views work as on the server that was dumped.
databases: { shop: { schema: ./shop.sql } }
actors: { A: { database: shop }, B: { database: shop } }
steps:
  - A: BEGIN
  - A: INSERT INTO public.customers (email, name) VALUES ('Ann@example.com', 'Ann')
  - B: INSERT INTO customers (email) VALUES ('ANN@example.com') ON CONFLICT DO NOTHING
    expect: { blocked: A }
  - A: INSERT INTO orders (customer_id, total) SELECT id, 900 FROM customers WHERE name % 'Anna'
  - A: COMMIT
  - A: UPDATE orders SET state = 'paid'
  - B: SELECT total FROM revenue WHERE email = 'ann@EXAMPLE.com'
    expect: { rows: [[900]] }
end:
  tables:
    shop.customers: [[c4ca4238-a0b9-4382-8dcc-509a6f75849b, Ann@example.com, Ann]]
    shop.order_log: [[1, 1, new], [2, 1, paid]]
