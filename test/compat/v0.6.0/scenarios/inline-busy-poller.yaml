id: inline-busy-poller
title: A poller stops if it is still busy after twenty passes
databases:
  shop:
    schema: |
      CREATE TABLE counter (id integer PRIMARY KEY, passes integer);
      CREATE TABLE heartbeats (pass integer);
      INSERT INTO counter VALUES (1, 0);
processes:
  counter:
    program: poller
    database: shop
    code: |
      UPDATE counter SET passes = passes + 1 RETURNING passes
      INSERT INTO heartbeats VALUES (:passes)
steps:
  - run: { process: counter, until: idle }
end:
  tables:
    shop.counter: [{ passes: 21 }]
