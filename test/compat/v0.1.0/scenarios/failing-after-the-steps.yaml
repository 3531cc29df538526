id: failing-after-the-steps
title: An invariant asks for too much
teaches: A run can be stopped after its last step as well.

databases:
  shop: { schema: "CREATE TABLE numbers (n int)" }
actors:
  A: { database: shop }
invariants:
  - name: no-numbers
    database: shop
    sql: SELECT n FROM generate_series(1, 10001) AS n
    message: There is a number.

steps:
  - A: INSERT INTO numbers VALUES (1)
